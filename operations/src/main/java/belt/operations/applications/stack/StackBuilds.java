package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.client.JsonObject;
import belt.client.ServiceField;
import belt.client.image.ClusterImageSummary;
import belt.operations.access.api.Apis;
import belt.operations.applications.image.BuildSource;
import belt.operations.applications.image.Builders;
import belt.operations.applications.image.ImageDelivery;
import belt.operations.workspace.file.Compose;
import belt.operations.workspace.invocation.Invocation;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The images of a stack that are built. Each is named by its source, so one that the cluster has is not built again.
public final class StackBuilds {
    private static final String[] IMAGE = ServiceField.IMAGE.path();

    private final Invocation invocation;
    private final Compose compose;

    /// By the image's name.
    private final Map<String, Build> builds = new LinkedHashMap<>();

    /// @param constraints of its service
    private record Build(BuildSource source, List<String> constraints) {}

    /// Reads the contexts.
    ///
    /// @throws BeltException.InvalidInput if one cannot be read
    public StackBuilds(Invocation invocation, String stack, Compose read) {
        this.invocation = invocation;
        var content = JsonObject.of(read.content().members());
        read.section("services")
                .forEach((key, service) -> {
                    if (service.has("build")) {
                        var source =
                                BuildSource.of(
                                        StackSpec.scoped(stack, key),
                                        read.place(key + "/build"),
                                        service.object("build"));
                        builds.put(
                                source.image().name(),
                                new Build(
                                        source,
                                        service.texts("deploy", "placement", "constraints")));
                        content.put(source.image().name(), "services", key, "image");
                    }
                });
        this.compose =
                builds.isEmpty() ? read : new Compose(content, read.places(), read.notices());
    }

    /// The files, with the name of each image that is built.
    public Compose compose() {
        return compose;
    }

    /// The images that the builds begin with.
    public Stream<String> bases() {
        return builds.values().stream().flatMap(build -> build.source().bases().stream());
    }

    /// Whether a stack builds this image.
    static boolean builds(StackSpec stack, String image) {
        return stack.compose().section("services").values().stream()
                .anyMatch(service -> service.has("build") && service.text("image").equals(image));
    }

    /// The stack with the digests of the images that the cluster has, and the bare names of the others. Changes nothing.
    public StackSpec resolve(StackSpec stack, LiveStack live, ClusterClient manager) {
        if (builds.isEmpty()) {
            return stack;
        }
        Map<String, ClusterImageSummary> built =
                built(new Builders(manager.nodes().list()), manager);
        var services = new LinkedHashMap<>(stack.services());
        services.replaceAll((service, spec) -> {
            String name = spec.text("Labels", StackSpec.IMAGE_LABEL);
            if (!builds.containsKey(name)) {
                return spec;
            }
            ClusterImageSummary image = built.get(name);
            JsonObject resolved = JsonObject.of(spec.members());
            if (image == null) {
                return resolved.put(name, IMAGE);
            }
            // a file that the Dockerfile does not use changes the name but not the image, and must
            // restart nothing
            String reference =
                    live.service(service)
                            .map(each -> each.spec().text(IMAGE))
                            .filter(each -> each.endsWith("@" + image.digest()))
                            .orElse(name + "@" + image.digest());
            return resolved.put(reference, IMAGE)
                    .put(
                            List.of(Images.platform(image.architecture(), "linux")),
                            ServiceField.PLATFORMS.path());
        });
        return new StackSpec(
                stack.name(), stack.compose(), stack.networks(), stack.files(), services);
    }

    /// By name.
    private Map<String, ClusterImageSummary> built(Builders builders, ClusterClient manager) {
        var built = new HashMap<String, ClusterImageSummary>();
        if (builders.nodes().stream()
                .anyMatch(node ->
                        node.leader() && !node.keepsImages() && !node.engineVersion().isEmpty())) {
            return built; // too old to know any
        }
        for (ClusterImageSummary image : manager.images().list()) {
            for (String name : image.names()) {
                Build build = builds.get(name);
                if (build != null
                        && builders.architectures(build.source(), build.constraints())
                                .contains(image.architecture())) {
                    built.put(name, image);
                }
            }
        }
        return built;
    }

    /// A plan with the builds that it needs before its steps.
    ///
    /// @param stack what the plan was made of
    public StackPlan before(StackPlan plan, StackSpec stack) {
        Stream<StackStep> missing =
                stack.services().values().stream()
                        .map(spec -> spec.text(IMAGE))
                        .filter(builds::containsKey)
                        .distinct()
                        .map(StackStep.BuildImage::new);
        return new StackPlan(plan.stack(), Stream.concat(missing, plan.steps().stream()).toList());
    }

    /// Builds what the cluster lacks. Plans that were made before lack the digests.
    public void run(Apis apis) throws InterruptedException {
        if (builds.isEmpty()) {
            return;
        }
        ClusterClient manager = apis.manager().client();
        var builders = new Builders(manager.nodes().list());
        var missing = new LinkedHashMap<>(builds);
        missing.keySet().removeAll(built(builders, manager).keySet());
        for (Build build : missing.values()) {
            builders.requireCurrent();
            new ImageDelivery(invocation, apis)
                    .build(
                            build.source(),
                            builders,
                            builders.architectures(build.source(), build.constraints()).getFirst());
        }
    }
}
