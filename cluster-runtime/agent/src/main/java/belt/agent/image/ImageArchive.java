package belt.agent.image;

import belt.core.json.Json;
import belt.core.tar.TarInput;
import belt.core.tar.TarOutput;
import belt.model.image.ClusterImage;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Between the store and archives as `docker save` writes them.
final class ImageArchive {
    private static final String MANIFEST = "manifest.json";
    private static final int MAX_FILES = 10_000;

    /// For engines before 1.10.
    private static final Pattern FOR_OLD_ENGINES = Pattern.compile(".*/(VERSION|json)");

    /// The names that an engine derives from the content of a layer and of those below it.
    static final Pattern LAYER =
            Pattern.compile("[0-9a-f]{64}/layer\\.tar|blobs/sha256/[0-9a-f]{64}");

    private ImageArchive() {}

    /// The archive has only the image's manifest. The containerd store exports no more if it lacks a compressed layer, which it does not
    /// download when another image has already unpacked the same content.
    static final class Incomplete extends IOException {
        private static final long serialVersionUID = 1L;

        private final transient Map<?, ?> config;
        private final transient List<?> layers;

        private Incomplete(Map<?, ?> config, List<?> layers) {
            super("the engine exported the image without layers, because a layer is missing");
            this.config = config;
            this.layers = layers;
        }

        /// The OCI descriptor of the configuration.
        Map<?, ?> config() {
            return config;
        }

        /// The OCI descriptors of the layers.
        List<?> layers() {
            return layers;
        }
    }

    /// Stores the one image of an archive, which may be compressed with gzip. Layers are found by their content, so the layouts of
    /// all engines are alike here.
    ///
    /// @param digests gets those of its files, by name. Files that it names already are not read again if the store has their blobs
    static ImageStore.Stored read(
            InputStream archive, ImageStore store, Map<String, String> digests) throws IOException {
        return store.add(readBlobs(archive, store, digests));
    }

    /// Like {@link #read}, but stores only the blobs.
    ///
    /// @return the digest of the configuration
    static String readBlobs(InputStream archive, ImageStore store, Map<String, String> digests)
            throws IOException {
        var tar = new TarInput(Blobs.unpacked(archive));
        int files = 0;
        var seen = new ArrayList<String>();
        for (Optional<String> name = tar.nextFile(); name.isPresent(); name = tar.nextFile()) {
            if (files++ == MAX_FILES) {
                throw new IOException("it has more than " + MAX_FILES + " files");
            }
            String file = name.get().replaceFirst("^\\./", "");
            seen.add(file);
            String known = digests.get(file);
            if (!FOR_OLD_ENGINES.matcher(file).matches()
                    && (known == null || !store.blobs().has(known))) {
                digests.put(file, store.blobs().add(tar));
            }
        }
        String manifest = digests.get(MANIFEST);
        if (manifest == null
                || !(ImageConfig.json(store.blobs().document(manifest))
                        instanceof List<?> images)) {
            throw new IOException("it has no " + MANIFEST + " in the format of docker save");
        }
        if (images.size() != 1) {
            throw new IOException("it contains " + images.size() + " images, expected one");
        }
        String configFile =
                images.getFirst() instanceof Map<?, ?> image
                        ? String.valueOf(image.get("Config"))
                        : "";
        String config = digests.get(configFile);
        if (config == null) {
            throw seen.stream()
                    .filter(LAYER.asMatchPredicate())
                    .flatMap(file -> Stream.ofNullable(digests.get(file)))
                    .flatMap(blob -> findManifest(store.blobs(), blob, configFile).stream())
                    .findFirst()
                    .orElseGet(() -> new IOException("its configuration is missing"));
        }
        return config;
    }

    /// An {@link Incomplete} if the blob is the manifest that refers to the missing configuration.
    private static Optional<IOException> findManifest(Blobs blobs, String blob, String configFile) {
        try {
            return ImageConfig.json(blobs.document(blob)) instanceof Map<?, ?> manifest
                            && manifest.get("config") instanceof Map<?, ?> config
                            && manifest.get("layers") instanceof List<?> layers
                            && configFile.equals(
                                    "blobs/sha256/"
                                            + ClusterImage.hex(
                                                    String.valueOf(config.get("digest"))))
                    ? Optional.of(new Incomplete(config, layers))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty(); // a layer
        }
    }

    /// Writes an image for an engine.
    ///
    /// @param known how many of the lowest layers the engine has: it does not look for their files
    static void write(
            ImageStore.Stored image, String name, int known, Blobs blobs, OutputStream out)
            throws IOException {
        var tar = new TarOutput(out);
        String config = ClusterImage.hex(image.digest()) + ".json";
        tar.file(config, blobs.document(image.digest()));
        for (String layer :
                new LinkedHashSet<>(image.layers().subList(known, image.layers().size()))) {
            Path file = blobs.file(layer);
            try (InputStream content = Files.newInputStream(file)) {
                tar.file(ClusterImage.hex(layer), 0644, Instant.EPOCH, Files.size(file), content);
            }
        }
        Map<String, Object> entry =
                Map.of(
                        "Config",
                        config,
                        "RepoTags",
                        List.of(name),
                        "Layers",
                        image.layers().stream().map(ClusterImage::hex).toList());
        tar.file(MANIFEST, Json.compact(List.of(entry)).getBytes(StandardCharsets.UTF_8));
        tar.finish();
    }
}
