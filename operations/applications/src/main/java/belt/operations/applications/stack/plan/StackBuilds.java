package belt.operations.applications.stack.plan;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.model.Platform;
import belt.model.ServiceSpec;
import belt.model.image.ImageName;
import belt.operations.applications.image.BuiltImages;
import belt.operations.applications.image.ServiceBuild;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.image.PinnedImage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Plans the builds of a stack. Each image is named after its source, so one that the cluster has is not built again.
public final class StackBuilds {
    private StackBuilds() {}

    /// The stack with the digests of the built images that the cluster has. Changes nothing.
    public static StackSpec resolve(ClusterClient manager, StackSpec stack, LiveStack live) {
        Map<String, ServiceBuild> builds = stack.source().builds();
        if (builds.isEmpty()) {
            return stack;
        }
        var images = new BuiltImages(manager);
        return stack.mapServices(spec ->
                Optional.ofNullable(builds.get(spec.name()))
                        .flatMap(build -> resolve(spec, build, images, live.service(spec.name())))
                        .orElse(spec));
    }

    private static Optional<ServiceSpec> resolve(
            ServiceSpec spec,
            ServiceBuild build,
            BuiltImages images,
            Optional<ServiceSummary> current) {
        if (images.lacksBase(build)) {
            // Removing a base image does not affect a service whose sources are unchanged.
            return current.filter(service ->
                            build.image().equals(service.labels().get(StackSpec.IMAGE_LABEL)))
                    .map(service ->
                            PinnedImage.withImage(
                                    spec,
                                    service.image(),
                                    service.spec().task().placement().platforms()));
        }
        return images.find(build)
                .map(built ->
                        pinned(built).applyTo(spec, current.map(ServiceSummary::image).orElse("")));
    }

    /// The steps for the images that {@link #resolve} has not found.
    static List<StackStep> steps(StackSpec stack) {
        return stack.services().values().stream()
                .filter(spec -> !ImageName.pinned(spec.image()))
                .flatMap(spec -> Stream.ofNullable(stack.source().builds().get(spec.name())))
                .<StackStep>map(ImageStep.BuildImage::new)
                .toList();
    }

    static PinnedImage pinned(BuiltImages.Built built) {
        return new PinnedImage(
                built.image().name(),
                built.image().digest(),
                List.of(new Platform(built.architecture(), "linux")));
    }
}
