package belt.operations.applications.stack.image;

import belt.client.ClusterClient;
import belt.client.ImageDistribution;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.model.ServiceSpec;
import belt.model.image.AdoptedTag;
import belt.model.image.ClusterImage;
import belt.model.image.ImageName;
import belt.operations.applications.image.ImageProblem;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.PullPolicy;
import belt.operations.applications.stack.StackSpec;
import belt.operations.workspace.cluster.HelloSource;
import belt.operations.workspace.invocation.Reporter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Resolves the images of a stack's services to the registries' current digests, so that all nodes run the same. A
/// service gets one of the {@link KnownImages} where no registry is asked or none answers.
public final class Images {
    /// When a registry is asked for the services that have the default {@link PullPolicy}.
    public enum Resolve {
        ALWAYS,
        CHANGED,
        NEVER
    }

    /// The images for which the cluster stores the operator's login.
    public enum LoginScope {
        ALL,
        PRIVATE,
        /// Only those for which it already has a login of the same user.
        STORED
    }

    private final Reporter out;
    private final ServiceLogins logins;
    private final InstantSource clock;

    public Images(Reporter out, ImageLogins logins, InstantSource clock) {
        this.out = out;
        this.logins = new ServiceLogins(out, logins.byImage(), logins.scope());
        this.clock = clock;
    }

    public ServiceLogins logins() {
        return logins;
    }

    /// The images that their pull policies require a registry to deliver now.
    public Set<String> demanded(StackSpec stack, KnownImages known) {
        return stack.services().values().stream()
                .filter(spec ->
                        switch (stack.source().pull(spec.name())) {
                            case PullPolicy.Periodic(Duration interval) ->
                                    known.tags()
                                            .entry(stack.name(), spec.image())
                                            .isDue(interval, clock.instant());
                            case PullPolicy.Fixed policy -> policy == PullPolicy.Fixed.ALWAYS;
                        })
                .map(ServiceSpec::image)
                .collect(Collectors.toSet());
    }

    public void recordTags(ClusterClient manager, List<ServiceSpec> specs, Set<String> pulled) {
        var tags = new TagRecorder(manager);
        tags.pulled(
                specs.stream().filter(spec -> pulled.contains(KnownImages.tag(spec))).toList(),
                clock.instant());
        tags.remember(
                specs.stream().filter(spec -> !pulled.contains(KnownImages.tag(spec))).toList());
    }

    /// The stack with its images resolved, except those that it builds. Changes nothing.
    public StackSpec resolve(
            ClusterClient manager,
            StackSpec stack,
            KnownImages present,
            Resolve when,
            Set<String> demanded)
            throws InterruptedException {
        Map<String, PinnedImage> found = lookUp(manager, stack, present, when, demanded);
        return stack.mapServices(spec -> {
            PinnedImage image = found.get(spec.image());
            if (image != null) {
                return present.resolve(spec)
                        .filter(before -> AdoptedTag.isCopyOf(before.image(), image.digest()))
                        .orElseGet(() -> image.applyTo(spec));
            }
            return isBuilt(stack, spec) ? spec : present.resolve(spec).orElse(spec);
        });
    }

    /// @return the images whose digests were found, by name
    /// @throws BeltException.OperationFailed if a registry does not deliver an image whose policy demands a pull
    public Map<String, PinnedImage> lookUp(
            ClusterClient manager,
            StackSpec stack,
            KnownImages present,
            Resolve when,
            Set<String> demanded)
            throws InterruptedException {
        var requested = new TreeSet<String>();
        var unknown = new TreeSet<String>();
        var pinnedBefore = new HashSet<String>();
        for (ServiceSpec spec : stack.services().values()) {
            String image = spec.image();
            PullPolicy policy = stack.source().pull(spec.name());
            if (policy == PullPolicy.Fixed.NEVER
                    || stack.isPartial()
                    || ImageName.pinned(image)
                    || !(isFromRegistry(stack, spec) || isFromCluster(stack, spec))) {
                continue;
            }
            Optional<ServiceSpec> before = present.resolve(spec);
            // the cluster responds immediately for its own images
            if (demanded.contains(image)
                    || when == Resolve.ALWAYS
                    || (when == Resolve.CHANGED
                            && (before.isEmpty() || isFromCluster(stack, spec)))) {
                requested.add(image);
                if (before.isEmpty()) {
                    unknown.add(image);
                } else if (ImageName.pinned(before.get().image())) {
                    pinnedBefore.add(image);
                }
            }
        }
        var failures = new TreeMap<String, BeltException>();
        Map<String, PinnedImage> known = request(manager, requested, failures);
        unknown.removeAll(known.keySet());
        var unavailable = new LinkedHashMap<String, List<String>>();
        failures.forEach((image, problem) -> {
            String reason = String.valueOf(problem.getMessage());
            if (unknown.contains(image) && ClusterImage.find(image).isPresent()) {
                throw new BeltException.NotFound(
                                ImageProblem.UNKNOWN, "the cluster has no image " + image)
                        .withRemedy("belt image ls");
            }
            if (demanded.contains(image)) {
                throw new BeltException.OperationFailed(
                        ImageProblem.NOT_PULLED, "cannot pull " + image + ": " + reason, problem);
            }
            if (pinnedBefore.contains(image)) {
                out.warnOnce(
                        "cannot check for a newer "
                                + image
                                + ", so its services keep their current image: "
                                + reason);
            } else if (problem instanceof BeltException.NotFound) {
                out.detail(
                        image + ": " + reason); // usual for an image that was loaded on the nodes
            } else {
                unavailable.computeIfAbsent(reason, _ -> new ArrayList<>()).add(image);
            }
        });
        unavailable.forEach((reason, names) ->
                out.warnOnce("cannot look up " + String.join(", ", names) + ": " + reason));
        if (!unknown.isEmpty()) {
            out.say(
                    "cannot resolve the digest of "
                            + String.join(", ", unknown)
                            + " from a registry: nodes may run different versions of the image");
        }
        return known;
    }

    public static boolean needsNewImage(StackSpec stack, LiveStack live, ServiceSpec spec) {
        return isFromRegistry(stack, spec)
                && (!spec.replicated() || spec.replicas() > 0)
                && live.service(spec.name())
                        .filter(before -> before.spec().image().equals(spec.image()))
                        .isEmpty()
                && !startsRegistry(stack, live, ImageName.registry(spec.image()));
    }

    /// Whether the registry may be a service of the stack that is not running yet. Tasks retry their pulls until it is.
    private static boolean startsRegistry(StackSpec stack, LiveStack live, String registry) {
        return stack.services().values().stream()
                .filter(spec -> mayServe(spec, registry))
                .anyMatch(spec ->
                        live.service(spec.name()).filter(each -> each.running() > 0).isEmpty());
    }

    private static boolean mayServe(ServiceSpec spec, String registry) {
        return spec.routes().stream().anyMatch(route -> route.host().equals(registry))
                || spec.ports().stream().anyMatch(port -> registry.endsWith(":" + port.published()))
                || spec.privatePorts().stream()
                        .anyMatch(port -> registry.endsWith(":" + port.published()));
    }

    public static Set<String> names(StackSpec stack, Predicate<ServiceSpec> test) {
        return stack.services().values().stream()
                .filter(test)
                .map(ServiceSpec::name)
                .collect(Collectors.toSet());
    }

    public static boolean forbidsPull(StackSpec stack, ServiceSpec spec) {
        return stack.source().pull(spec.name()) == PullPolicy.Fixed.NEVER
                && isFromRegistry(stack, spec);
    }

    public static boolean isFromRegistry(StackSpec stack, ServiceSpec spec) {
        return !spec.image().isEmpty()
                && !HelloSource.makes(spec.image())
                && !isBuilt(stack, spec)
                && !isFromCluster(stack, spec);
    }

    private static boolean isFromCluster(StackSpec stack, ServiceSpec spec) {
        return ClusterImage.find(spec.image()).isPresent() && !isBuilt(stack, spec);
    }

    private static boolean isBuilt(StackSpec stack, ServiceSpec spec) {
        return stack.source().builds().containsKey(spec.name());
    }

    private Map<String, PinnedImage> request(
            ClusterClient manager, Set<String> images, Map<String, BeltException> failures)
            throws InterruptedException {
        List<Fanout.Job<ImageDistribution>> jobs =
                images.stream()
                        .map(image ->
                                new Fanout.Job<>(
                                        image,
                                        () ->
                                                manager.images()
                                                        .distribution(
                                                                image, logins.forLookup(image))))
                        .toList();
        var found = new HashMap<String, PinnedImage>();
        for (Outcome<ImageDistribution> outcome :
                new Fanout(ClusterClient.MAX_CONCURRENT_REQUESTS).run(jobs)) {
            switch (outcome) {
                case Outcome.Done<ImageDistribution>(var image, var descriptor) -> {
                    if (!descriptor.digest().isEmpty()) {
                        found.put(
                                image,
                                new PinnedImage(
                                        image, descriptor.digest(), descriptor.platforms()));
                    }
                }
                case Outcome.Failed<ImageDistribution>(var image, BeltException problem) ->
                        failures.put(image, problem);
            }
        }
        return found;
    }
}
