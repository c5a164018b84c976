package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.client.ImageDistribution;
import belt.client.JsonObject;
import belt.client.ServiceField;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.Secret;
import belt.model.image.ClusterImage;
import belt.operations.applications.image.ImageProblem;
import belt.operations.workspace.cluster.HelloSource;
import belt.operations.workspace.invocation.Invocation;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Resolves the images of a stack's services to the registries' current digests, so that all nodes run the same. A
/// service whose image is written as before keeps its digest where no registry is asked or none answers.
public final class Images {
    /// When a registry is asked.
    public enum Resolve {
        ALWAYS,
        CHANGED,
        NEVER
    }

    private static final int MAX_PARALLEL = 8;
    private static final String[] IMAGE = ServiceField.IMAGE.path();
    private static final String[] PLATFORMS = ServiceField.PLATFORMS.path();

    private final Invocation invocation;
    private final ClusterClient manager;
    private final Map<String, Secret> logins;

    /// @param logins by image, for registries that want one
    public Images(Invocation invocation, ClusterClient manager, Map<String, Secret> logins) {
        this.invocation = invocation;
        this.manager = manager;
        this.logins = Map.copyOf(logins);
    }

    /// The stack with its images resolved. Asks nothing else, and changes nothing.
    public StackSpec resolve(StackSpec desired, LiveStack live, Resolve when)
            throws InterruptedException {
        var ask = new TreeSet<String>();
        desired.services()
                .forEach((name, spec) -> {
                    String image = spec.text(IMAGE);
                    boolean changed = live.service(name).filter(it -> same(it, spec)).isEmpty();
                    // the cluster answers at once for its own images
                    boolean due = changed || ClusterImage.find(image).isPresent();
                    boolean wanted = when == Resolve.ALWAYS || when == Resolve.CHANGED && due;
                    if (wanted
                            && !image.isEmpty()
                            && !ImageName.pinned(image)
                            && !HelloSource.makes(image)
                            && !StackBuilds.builds(desired, image)) {
                        ask.add(image);
                    }
                });
        Map<String, ImageDistribution> known = ask(ask);
        var services = new LinkedHashMap<String, JsonObject>();
        var unknown = new TreeSet<String>();
        desired.services()
                .forEach((name, spec) -> {
                    String image = spec.text(IMAGE);
                    ImageDistribution answer = known.get(image);
                    var before = live.service(name).filter(it -> same(it, spec));
                    if (answer != null) {
                        services.put(name, pinned(spec, image, answer));
                    } else if (before.isPresent()) {
                        services.put(name, asBefore(spec, before.get().spec()));
                    } else {
                        services.put(name, spec);
                        unknown.addAll(ask.contains(image) ? Set.of(image) : Set.of());
                    }
                });
        for (String image : unknown) {
            if (ClusterImage.find(image).isPresent()) {
                throw new BeltException.NotFound(
                                ImageProblem.UNKNOWN, "the cluster has no image " + image)
                        .withRemedy("belt image ls");
            }
        }
        if (!unknown.isEmpty()) {
            invocation
                    .out()
                    .say(
                            "no registry tells the digest of "
                                    + String.join(", ", unknown)
                                    + ": each node runs what it has or finds by that name");
        }
        return new StackSpec(
                desired.name(), desired.compose(), desired.networks(), desired.files(), services);
    }

    private static boolean same(ServiceSummary live, JsonObject spec) {
        return spec.text("Labels", StackSpec.IMAGE_LABEL)
                .equals(live.labels().get(StackSpec.IMAGE_LABEL));
    }

    private static JsonObject asBefore(JsonObject spec, JsonObject live) {
        JsonObject kept = JsonObject.of(spec.members()).put(live.text(IMAGE), IMAGE);
        List<JsonObject> platforms = live.objects(PLATFORMS);
        return platforms.isEmpty() ? kept : kept.put(platforms, PLATFORMS);
    }

    private static JsonObject pinned(JsonObject spec, String image, ImageDistribution answer) {
        String digest = answer.digest();
        JsonObject pinned = JsonObject.of(spec.members()).put(image + "@" + digest, IMAGE);
        List<JsonObject> platforms =
                answer.platforms().stream()
                        .map(each -> platform(each.architecture(), each.os()))
                        .toList();
        return platforms.isEmpty() ? pinned : pinned.put(platforms, PLATFORMS);
    }

    /// Registries and nodes name ARM variants differently, so ARM is left out, as in the docker client.
    static JsonObject platform(String architecture, String os) {
        var platform = JsonObject.empty();
        if (!architecture.isEmpty() && !architecture.toLowerCase(Locale.ROOT).equals("arm")) {
            platform.put(architecture, "Architecture");
        }
        return platform.put(os, "OS");
    }

    private Map<String, ImageDistribution> ask(Set<String> images) throws InterruptedException {
        List<Fanout.Job<ImageDistribution>> jobs =
                images.stream()
                        .map(image ->
                                new Fanout.Job<>(
                                        image,
                                        () ->
                                                manager.images()
                                                        .distribution(
                                                                image,
                                                                logins.getOrDefault(
                                                                        image, Secret.of("")))))
                        .collect(Collectors.toList());
        var answers = new HashMap<String, ImageDistribution>();
        for (Outcome<ImageDistribution> outcome : new Fanout(MAX_PARALLEL).run(jobs)) {
            switch (outcome) {
                case Outcome.Done<ImageDistribution>(var image, var answer) -> {
                    if (!answer.digest().isEmpty()) {
                        answers.put(image, answer);
                    }
                }
                case Outcome.Failed<ImageDistribution>(var image, BeltException problem) ->
                        invocation.out().detail(image + ": " + problem.getMessage());
            }
        }
        return answers;
    }
}
