package belt.agent.image;

import belt.model.image.ClusterImage;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Reads the documents that link a registry's digest to an image: an optional index names a manifest for each platform, and the manifest
/// names the configuration. Each is addressed by its digest, so a node need not trust the one that sent them.
///
/// @param architecture this node's, as images name it
record RegistryManifests(Blobs blobs, String architecture) {
    static RegistryManifests forThisNode(Blobs blobs) {
        return new RegistryManifests(
                blobs, ClusterImage.architecture(System.getProperty("os.arch")));
    }

    /// The manifests that a pinned digest allows on this node: the matching entries of an index, or else the digest itself.
    List<String> candidates(String pinned) throws IOException {
        if (!(read(pinned).get("manifests") instanceof List<?> entries)) {
            return List.of(pinned);
        }
        return entries.stream()
                .filter(each ->
                        each instanceof Map<?, ?> entry
                                && (!(entry.get("platform") instanceof Map<?, ?> platform)
                                        || ("linux".equals(platform.get("os"))
                                                && architecture.equals(
                                                        platform.get("architecture")))))
                .flatMap(each -> findDigest(each).stream())
                .toList();
    }

    /// The digest of the image's configuration.
    ///
    /// @throws IOException if the manifest does not belong to the pinned digest on this platform
    String requireConfig(String pinned, String manifest) throws IOException {
        if (!candidates(pinned).contains(manifest)) {
            throw new IOException(
                    manifest + " is not a manifest of " + pinned + " for " + architecture);
        }
        return findDigest(read(manifest).get("config"))
                .orElseThrow(() -> new IOException(manifest + " is not an image manifest"));
    }

    /// The compressed size of an image's layers, in bytes.
    long size(String manifest) throws IOException {
        return read(manifest).get("layers") instanceof List<?> layers
                ? layers.stream()
                        .mapToLong(each ->
                                each instanceof Map<?, ?> layer
                                                && layer.get("size") instanceof Number size
                                        ? size.longValue()
                                        : 0)
                        .sum()
                : 0;
    }

    private Map<?, ?> read(String digest) throws IOException {
        return ImageConfig.json(blobs.document(digest)) instanceof Map<?, ?> document
                ? document
                : Map.of();
    }

    private static Optional<String> findDigest(@Nullable Object descriptor) {
        return descriptor instanceof Map<?, ?> fields
                        && fields.get("digest") instanceof String digest
                        && ClusterImage.isDigest(digest)
                ? Optional.of(digest)
                : Optional.empty();
    }
}
