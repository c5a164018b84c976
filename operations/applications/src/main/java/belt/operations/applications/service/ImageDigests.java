package belt.operations.applications.service;

import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.core.Secret;
import belt.model.ServiceSpec;
import belt.model.image.ClusterImage;
import belt.model.image.ImageName;
import belt.operations.workspace.cluster.HelloSource;

/// Pins the image of a single service to its digest, as the docker CLI does. Nodes can share only pinned images.
public final class ImageDigests {
    private ImageDigests() {}

    /// @param current the service's present image; empty for a new service
    public static ServiceSpec pin(
            ClusterClient manager, ServiceSpec spec, String current, Secret login) {
        return spec.exec()
                ? spec
                : spec.changeContainer(container ->
                        container.image(resolve(manager, spec.image(), current, login)));
    }

    /// Returns the name unchanged if no registry resolves it, because the nodes may have the image or a stored login for it.
    private static String resolve(
            ClusterClient manager, String image, String current, Secret login) {
        if (ImageName.tagged(image).equals(ImageName.tagged(current))
                || ImageName.pinned(image)
                || HelloSource.makes(image)
                || ClusterImage.find(image).isPresent()) {
            return image;
        }
        try {
            String digest = manager.images().distribution(image, login).digest();
            return digest.isEmpty() ? image : image + "@" + digest;
        } catch (BeltException _) {
            return image;
        }
    }
}
