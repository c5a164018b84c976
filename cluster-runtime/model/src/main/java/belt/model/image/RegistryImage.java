package belt.model.image;

import java.util.Optional;

/// An image in a registry that is pinned to a digest, so that a copy from another node can be verified.
///
/// @param reference as a spec has it: `ghcr.io/acme/web:2@sha256:…`
/// @param digest of its manifest, or of its index if it has several platforms
public record RegistryImage(String reference, String digest) {
    private static final int MAX_NAME_LENGTH = 100;

    /// Empty for cluster images, and for references without a digest.
    public static Optional<RegistryImage> find(String reference) {
        int at = reference.indexOf('@');
        String digest = reference.substring(at + 1);
        return at > 0 && ClusterImage.isDigest(digest) && ClusterImage.find(reference).isEmpty()
                ? Optional.of(new RegistryImage(reference, digest))
                : Optional.empty();
    }

    /// Its name in an engine that got it from another node. Only a pull gives an image a repository digest, so the digest becomes the tag.
    public String copyName() {
        String name =
                reference.substring(reference.lastIndexOf('/') + 1).replaceFirst("[:@].*", "");
        return new ClusterImage(
                        "registry/" + (name.length() > MAX_NAME_LENGTH ? "image" : name),
                        "latest",
                        digest)
                .engineName();
    }
}
