package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.image.ClusterImageSummary;
import belt.core.BeltException;
import belt.model.Platform;
import belt.operations.applications.image.Builders;
import belt.operations.applications.image.ImageDelivery;
import belt.operations.applications.image.ImageProblem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Builds the images of a stack. Each is named after its source, so one that the cluster has is not built again.
public final class StackBuilds {
    private final ImageDelivery delivery;

    public StackBuilds(ImageDelivery delivery) {
        this.delivery = delivery;
    }

    /// The stack with the digests of the built images that the cluster has. Changes nothing.
    static StackSpec resolve(ClusterClient manager, StackSpec stack, LiveStack live) {
        Map<String, ServiceBuild> builds = stack.source().builds();
        if (builds.isEmpty()) {
            return stack;
        }
        var builders = new Builders(manager.nodes().list());
        List<ClusterImageSummary> images = list(manager, builders);
        return stack.mapServices(spec ->
                Optional.ofNullable(builds.get(spec.name()))
                        .flatMap(build -> find(build, images, builders))
                        .map(image ->
                                image.applyTo(
                                        spec,
                                        live.service(spec.name())
                                                .map(ServiceSummary::image)
                                                .orElse("")))
                        .orElse(spec));
    }

    /// The steps for the images that {@link #resolve} has not found.
    static List<StackStep> steps(StackSpec stack) {
        return stack.services().values().stream()
                .filter(spec -> !ImageName.pinned(spec.image()))
                .flatMap(spec -> Stream.ofNullable(stack.source().builds().get(spec.name())))
                .<StackStep>map(StackStep.BuildImage::new)
                .toList();
    }

    /// Builds an image, unless it has been built since the plan was made.
    PinnedImage build(ClusterClient manager, ServiceBuild build) throws InterruptedException {
        var builders = new Builders(manager.nodes().list());
        Optional<PinnedImage> existing = find(build, list(manager, builders), builders);
        if (existing.isPresent()) {
            return existing.get();
        }
        builders.requireCurrent();
        delivery.build(
                build.source(),
                builders,
                builders.architectures(build.source(), build.constraints()).getFirst());
        return find(build, list(manager, builders), builders)
                .orElseThrow(() ->
                        new BeltException.Conflict(
                                ImageProblem.UNKNOWN,
                                "image "
                                        + build.image()
                                        + " was built, and no connected node has it now"));
    }

    private static List<ClusterImageSummary> list(ClusterClient manager, Builders builders) {
        boolean leaderTooOld =
                builders.nodes().stream()
                        .anyMatch(node ->
                                node.leader()
                                        && !node.keepsImages()
                                        && !node.engineVersion().isEmpty());
        return leaderTooOld ? List.of() : manager.images().list();
    }

    private static Optional<PinnedImage> find(
            ServiceBuild build, List<ClusterImageSummary> images, Builders builders) {
        return images.reversed().stream()
                .filter(image ->
                        image.names().contains(build.image())
                                && builders.architectures(build.source(), build.constraints())
                                        .contains(image.architecture()))
                .findFirst()
                .map(image ->
                        new PinnedImage(
                                build.image(),
                                image.digest(),
                                List.of(new Platform(image.architecture(), "linux"))));
    }
}
