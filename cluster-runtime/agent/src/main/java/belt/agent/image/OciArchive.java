package belt.agent.image;

import belt.core.Sha256;
import belt.core.json.Json;
import belt.core.tar.TarOutput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Writes an image in the OCI layout, for an engine with the containerd store. Unlike Docker's format, it may omit blobs that the engine
/// already has.
final class OciArchive {
    private static final String TYPE = "application/vnd.oci.image.";

    private final TarOutput tar;
    private final Blobs blobs;
    private final Set<String> written = new HashSet<>();

    OciArchive(OutputStream out, Blobs blobs) {
        this.tar = new TarOutput(out);
        this.blobs = blobs;
    }

    /// Writes an image of the store.
    ///
    /// @param known how many of the lowest layers to omit
    void write(ImageStore.Stored image, String name, int known) throws IOException {
        var layers = new ArrayList<Object>();
        for (String layer : image.layers()) {
            layers.add(layer(layer, layers.size() >= known));
        }
        finish(name, document("config.v1+json", blobs.document(image.digest())), layers);
    }

    /// Writes an image of the engine again, with the store's copy of each layer that the store has.
    ///
    /// @param layers the digests of the uncompressed layers, in the manifest's order
    void complete(ImageArchive.Incomplete image, List<String> layers, String name)
            throws IOException {
        if (layers.size() != image.layers().size()) {
            throw new IOException("its manifest and its configuration list different layers");
        }
        var descriptors = new ArrayList<Object>(image.layers());
        for (int i = 0; i < layers.size(); i++) {
            if (blobs.has(layers.get(i))) {
                descriptors.set(i, layer(layers.get(i), true));
            }
        }
        finish(name, image.config(), descriptors);
    }

    private Map<String, Object> layer(String layer, boolean include) throws IOException {
        Path file = blobs.file(layer);
        String hex = blobs.compressedDigest(layer);
        if (include && written.add(hex)) {
            try (InputStream content = Files.newInputStream(file)) {
                tar.file("blobs/sha256/" + hex, 0644, Instant.EPOCH, Files.size(file), content);
            }
        }
        return descriptor("layer.v1.tar+gzip", hex, Files.size(file));
    }

    private Map<String, Object> document(String type, byte[] content) throws IOException {
        String hex = Sha256.ofBytes(content);
        tar.file("blobs/sha256/" + hex, content);
        return descriptor(type, hex, content.length);
    }

    /// Ends the archive with a manifest of these OCI descriptors.
    void finish(String name, Map<?, ?> config, List<Object> layers) throws IOException {
        Map<String, Object> manifest =
                document(
                        "manifest.v1+json",
                        json(
                                Map.of(
                                        "schemaVersion",
                                        2,
                                        "mediaType",
                                        TYPE + "manifest.v1+json",
                                        "config",
                                        config,
                                        "layers",
                                        layers)));
        manifest.put("annotations", Map.of("io.containerd.image.name", name));
        tar.file("oci-layout", json(Map.of("imageLayoutVersion", "1.0.0")));
        tar.file("index.json", json(Map.of("schemaVersion", 2, "manifests", List.of(manifest))));
        tar.finish();
    }

    private static Map<String, Object> descriptor(String type, String hex, long size) {
        return new TreeMap<>(
                Map.of("mediaType", TYPE + type, "digest", "sha256:" + hex, "size", size));
    }

    /// Sorted, because the manifest's digest becomes the image's id.
    private static byte[] json(Map<String, Object> members) {
        return Json.compact(new TreeMap<>(members)).getBytes(StandardCharsets.UTF_8);
    }
}
