package belt.operations.applications.stack.image;

import belt.model.Platform;
import belt.model.ServiceSpec;
import java.util.List;

/// An image with its digest, and the platforms on which it runs.
public record PinnedImage(String name, String digest, List<Platform> platforms) {
    /// Keeps the service's current reference if it has this digest: a file that the Dockerfile does not use changes the name of a build but not
    /// its image, and must not restart anything.
    public ServiceSpec applyTo(ServiceSpec spec, String currentImage) {
        return withImage(
                spec,
                currentImage.endsWith("@" + digest) ? currentImage : name + "@" + digest,
                platforms.stream().map(PinnedImage::comparable).toList());
    }

    public ServiceSpec applyTo(ServiceSpec spec) {
        return applyTo(spec, "");
    }

    public static ServiceSpec withImage(
            ServiceSpec spec, String reference, List<Platform> platforms) {
        return spec.changeContainer(container -> container.image(reference))
                .changeTask(task -> task.withPlacement(task.placement().withPlatforms(platforms)));
    }

    /// Registries and nodes name ARM variants differently, so the architecture is omitted, as in Docker's client.
    private static Platform comparable(Platform platform) {
        return platform.architecture().equalsIgnoreCase("arm")
                ? new Platform("", platform.os())
                : platform;
    }
}
