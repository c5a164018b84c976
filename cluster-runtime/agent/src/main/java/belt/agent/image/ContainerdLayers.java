package belt.agent.image;

import belt.model.image.ClusterImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Takes the new layers of an image from containerd's content store, where the engine's API would export all layers. The store's location
/// is not part of any API, so everything is checked against its digest.
///
/// @param directory has one file for each blob
record ContainerdLayers(Path directory) {
    private static final String BLOBS = "io.containerd.content.v1.content/blobs/sha256";
    private static final Path CONFIG = Path.of("/etc/containerd/config.toml");
    private static final Pattern ROOT = Pattern.compile("(?m)^\\s*root\\s*=\\s*[\"'](/[^\"']+)");

    /// Looks for an image in the containerd that the engine starts itself, and in the system's.
    static Optional<ContainerdLayers> find(Path engineRoot, String id) throws IOException {
        var roots =
                new ArrayList<>(
                        List.of(
                                engineRoot.resolve("containerd/daemon"),
                                Path.of("/var/lib/containerd")));
        if (Files.isReadable(CONFIG)) {
            ROOT.matcher(Files.readString(CONFIG))
                    .results()
                    .forEach(root -> roots.add(Path.of(root.group(1))));
        }
        // An engine without a containerd client keeps manifests in a content store of its own.
        return Stream.concat(
                        roots.stream().map(root -> root.resolve(BLOBS)),
                        Stream.of(engineRoot.resolve("content/data/blobs/sha256")))
                .filter(blobs ->
                        ClusterImage.isDigest(id)
                                && Files.exists(blobs.resolve(ClusterImage.hex(id))))
                .findFirst()
                .map(ContainerdLayers::new);
    }

    boolean has(String digest) {
        return Files.exists(directory.resolve(ClusterImage.hex(digest)));
    }

    /// Adds a manifest or an index. The classic image store also keeps them here, for the images that it has pulled.
    void copyDocument(String digest, Blobs blobs) throws IOException {
        blobs.addFile(directory.resolve(ClusterImage.hex(digest)), digest);
    }

    /// Adds the configuration and the missing layers of an image.
    ///
    /// @param id the digest of its manifest
    /// @return the digest of its configuration
    String copy(String id, Blobs blobs) throws IOException {
        if (!(ImageConfig.json(Files.readAllBytes(directory.resolve(ClusterImage.hex(id))))
                        instanceof Map<?, ?> manifest)
                || !(manifest.get("layers") instanceof List<?> descriptors)) {
            throw new IOException(id + " is not an image manifest");
        }
        Path config = file(manifest.get("config"));
        String digest = "sha256:" + config.getFileName();
        blobs.addFile(config, digest);
        List<String> layers = ImageConfig.parse(blobs.document(digest)).layers();
        if (layers.size() != descriptors.size()) {
            throw new IOException("its manifest and its configuration list different layers");
        }
        for (int i = 0; i < layers.size(); i++) {
            blobs.addFile(file(descriptors.get(i)), layers.get(i));
        }
        return digest;
    }

    private Path file(@Nullable Object descriptor) throws IOException {
        if (descriptor instanceof Map<?, ?> fields
                && fields.get("digest") instanceof String digest
                && ClusterImage.isDigest(digest)) {
            return directory.resolve(ClusterImage.hex(digest));
        }
        throw new IOException("its manifest has an invalid descriptor");
    }
}
