package belt.agent.image;

import belt.core.image.ClusterImage;
import belt.core.json.Json;
import belt.core.tar.TarInput;
import belt.core.tar.TarOutput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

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

    /// Stores the one image of an archive, which may be compressed with gzip. Layers are found by their content, so the layouts of
    /// all engines are alike here.
    ///
    /// @param digests gets those of its files, by name. Files that it names already are not read again if the store has their blobs
    static ImageStore.Stored read(
            InputStream archive, ImageStore store, Map<String, String> digests) throws IOException {
        var tar = new TarInput(Blobs.unpacked(archive));
        int files = 0;
        for (Optional<String> name = tar.nextFile(); name.isPresent(); name = tar.nextFile()) {
            if (files++ == MAX_FILES) {
                throw new IOException("it has more than " + MAX_FILES + " files");
            }
            String file = name.get().replaceFirst("^\\./", "");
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
            throw new IOException("it has no " + MANIFEST + " as docker save writes it");
        }
        if (images.size() != 1) {
            throw new IOException("it has " + images.size() + " images, not one");
        }
        String config =
                images.getFirst() instanceof Map<?, ?> image
                        ? digests.get(String.valueOf(image.get("Config")))
                        : null;
        if (config == null) {
            throw new IOException("its configuration is missing");
        }
        return store.add(config);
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
