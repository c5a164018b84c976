package belt.operations.applications.image;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Secret;
import belt.core.StopRequest;
import belt.model.image.BuildOptions;
import belt.model.image.ClusterImage;
import belt.model.image.ImageName;
import belt.operations.access.api.Apis;
import belt.operations.applications.image.BuiltImages.Built;
import belt.operations.workspace.invocation.Reporter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Checks and runs the builds of one deployment. Equal builds run once. Not thread-safe.
public final class ImageBuilds {
    /// The tag says what an image was built from.
    private record Key(String tag, String architecture) {}

    /// The cluster's images and builders. It is reused for a moment, because reading it takes three round trips.
    private record Survey(BuiltImages images, BuilderChoice choice, Deadline stale) {}

    private static final Duration SURVEY_LIFETIME = Duration.ofSeconds(5);

    private final Apis apis;
    private final ImageDelivery delivery;
    private final BuildRunner runner;
    private final Reporter out;
    private final Map<String, Secret> logins;

    /// The digests of the builds that have run.
    private final Map<Key, String> results = new HashMap<>();

    /// The tags that are built even if the cluster has them, with the changes to their options.
    private final Map<String, UnaryOperator<BuildOptions>> forced = new HashMap<>();

    private @Nullable Survey survey;

    /// @param logins registry credentials, by image
    public ImageBuilds(
            Apis apis,
            ImageDelivery delivery,
            Reporter out,
            StopRequest stop,
            Map<String, Secret> logins) {
        this.apis = apis;
        this.delivery = delivery;
        this.runner = new BuildRunner(out, new Cancellation(stop));
        this.out = out;
        this.logins = Map.copyOf(logins);
    }

    /// Checks that builds can start on the present nodes, and warns about files that they will not see. Changes nothing.
    ///
    /// @throws BeltException with all reasons if they need BuildKit and no node has it
    public void check(List<ServiceBuild> builds) throws InterruptedException {
        if (!builds.isEmpty()) {
            Survey now = survey();
            check(builds, now.images(), now.choice());
        }
    }

    private Survey survey() throws InterruptedException {
        if (survey == null || survey.stale().passed()) {
            var images = new BuiltImages(apis.recentManager());
            survey =
                    new Survey(
                            images,
                            new BuilderChoice(apis, images.builders()),
                            Deadline.in(SURVEY_LIFETIME));
        }
        return survey;
    }

    private void check(List<ServiceBuild> builds, BuiltImages images, BuilderChoice choice) {
        var reasons = new LinkedHashSet<String>();
        for (ServiceBuild build : builds) {
            String architecture = images.architectures(build).getFirst();
            for (BuildSource source : pending(build.source(), architecture, images)) {
                source.checkFiles(out);
                for (String base : source.clusterBases()) {
                    if (images.digestOf(base).isEmpty()) {
                        throw new BeltException.NotFound(
                                        ImageProblem.UNKNOWN,
                                        "the cluster has no image "
                                                + base
                                                + ", from which "
                                                + source.image().repository()
                                                + " is built")
                                .withRemedy("belt image ls");
                    }
                }
                if (choice.find(source, architecture).isEmpty()) {
                    reasons.addAll(source.buildKitReasons());
                }
            }
        }
        if (!reasons.isEmpty()) {
            throw needsBuildKit(reasons, choice.rejections());
        }
    }

    /// @param nodes why each cannot build with BuildKit
    public static BeltException needsBuildKit(Collection<String> reasons, List<String> nodes) {
        return new BeltException.InvalidInput(
                        ImageProblem.NEEDS_BUILDKIT,
                        "the build needs BuildKit, and no suitable node has it")
                .withDetail(
                        String.join("\n", reasons)
                                + "\n"
                                + String.join("\n", nodes)
                                + "\nuse one machine with Docker Engine 23 or newer and buildx: Debian 13, Ubuntu, or the local image current-engine");
    }

    private List<BuildSource> pending(BuildSource source, String architecture, BuiltImages images) {
        return source.inBuildOrder(each -> findDigest(each, architecture, images).isEmpty());
    }

    private Optional<String> findDigest(
            BuildSource source, String architecture, BuiltImages images) {
        return images.find(source)
                .filter(_ -> !forced.containsKey(source.image().tag()))
                .filter(built -> built.architecture().equals(architecture))
                .map(built -> built.image().digest())
                .or(() ->
                        Optional.ofNullable(
                                results.get(new Key(source.image().tag(), architecture))));
    }

    /// Builds images even if the cluster has them. Each result takes over the name that follows from the project's files, so the next
    /// deployment uses it.
    public List<Built> rebuild(List<ServiceBuild> builds, UnaryOperator<BuildOptions> change)
            throws InterruptedException {
        builds.forEach(build -> forced.put(build.source().image().tag(), change));
        check(builds);
        var built = new ArrayList<Built>();
        for (ServiceBuild build : builds) {
            built.add(build(build));
        }
        return built;
    }

    /// Builds an image and those that it is based on, unless the cluster has them.
    public Built build(ServiceBuild build) throws InterruptedException {
        Survey now = survey();
        BuiltImages images = now.images();
        Optional<Built> existing = images.find(build);
        if (existing.isPresent() && !forced.containsKey(build.source().image().tag())) {
            return existing.get();
        }
        BuilderChoice choice = now.choice();
        check(List.of(build), images, choice);
        String architecture = images.architectures(build).getFirst();
        for (BuildSource source : pending(build.source(), architecture, images)) {
            BuildSource changed =
                    source.withOptions(
                            forced.getOrDefault(source.image().tag(), UnaryOperator.identity()));
            BuilderChoice.Builder builder = choice.find(source, architecture).orElseThrow();
            Map<String, ClusterImage> bases = bases(changed, architecture, images);
            for (ClusterImage base : bases.values()) {
                apis.recentManager().images().lend(builder.node().id(), base.digest());
            }
            String digest = runner.run(changed, builder, bases, logins(changed));
            results.put(new Key(source.image().tag(), architecture), digest);
            // A base keeps its name if its own service has it for another architecture.
            if (!source.equals(build.source()) && images.find(source).isEmpty()) {
                name(source, architecture, images);
            }
        }
        return name(build.source(), architecture, images);
    }

    private Built name(BuildSource source, String architecture, BuiltImages images)
            throws InterruptedException {
        var built =
                new Built(
                        delivery.tag(
                                images.nameOf(source)
                                        .pinned(
                                                findDigest(source, architecture, images)
                                                        .orElseThrow())),
                        architecture);
        images.add(built);
        return built;
    }

    /// The cluster's images that names in the Dockerfile stand for.
    private Map<String, ClusterImage> bases(
            BuildSource source, String architecture, BuiltImages images) {
        var bases = new HashMap<String, ClusterImage>();
        source.externalImages()
                .forEach((name, reference) ->
                        ClusterImage.find(reference)
                                .ifPresent(image ->
                                        bases.put(
                                                name,
                                                image.digest().isEmpty()
                                                        ? image.pinned(
                                                                images.digestOf(image.name()))
                                                        : image)));
        source.siblings()
                .forEach((name, sibling) ->
                        bases.put(
                                name,
                                sibling.image()
                                        .pinned(
                                                findDigest(sibling, architecture, images)
                                                        .orElseThrow())));
        return bases;
    }

    private Map<String, Secret> logins(BuildSource source) {
        var byRegistry = new HashMap<String, Secret>();
        for (String base : source.bases()) {
            Optional.ofNullable(logins.get(ImageName.tagged(base)))
                    .ifPresent(login -> byRegistry.put(ImageName.registry(base), login));
        }
        return byRegistry;
    }
}
