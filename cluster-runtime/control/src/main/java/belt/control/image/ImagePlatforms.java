package belt.control.image;

import belt.model.Platform;
import belt.model.ServiceSpec;
import belt.model.image.ClusterImage;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Restricts a service to the architecture of its image if the cluster keeps that image, also for clients that do not resolve images.
///
/// @param architectures looks up an image's architecture
public record ImagePlatforms(Function<ClusterImage, Optional<String>> architectures) {
    public ServiceSpec forCreation(ServiceSpec spec) {
        return ClusterImage.find(spec.image())
                .flatMap(architectures)
                .map(architecture -> with(spec, List.of(new Platform(architecture, "linux"))))
                .orElse(spec);
    }

    public ServiceSpec forUpdate(ServiceSpec before, ServiceSpec spec) {
        if (ClusterImage.find(before.image()).isEmpty()) {
            return forCreation(spec);
        }
        if (spec.withImageOf(before).image().equals(before.image())) {
            // Adding a platform to a service that has none would make scaling it an update of its
            // tasks.
            return of(before).isEmpty()
                    ? spec
                    : forCreation(of(spec).isEmpty() ? with(spec, of(before)) : spec);
        }
        // A client that has not resolved the new image sends the platform of the old one back.
        boolean stale = !spec.image().contains("@") && of(spec).equals(of(before));
        return forCreation(stale ? with(spec, List.of()) : spec);
    }

    private static List<Platform> of(ServiceSpec spec) {
        return spec.task().placement().platforms();
    }

    private static ServiceSpec with(ServiceSpec spec, List<Platform> platforms) {
        return spec.changeTask(
                task -> task.withPlacement(task.placement().withPlatforms(platforms)));
    }
}
