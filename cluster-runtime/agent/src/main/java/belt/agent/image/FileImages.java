package belt.agent.image;

import belt.agent.bind.Layers;
import belt.core.Sha256;
import belt.core.tar.TarEntry;
import belt.core.tar.TarInput;
import belt.model.image.ClusterImage;
import belt.model.image.FileIndex;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Reads the cluster images that hold the files of bind mounts.
public final class FileImages implements Layers {
    private final Supplier<ImageExchange> exchange;

    FileImages(Supplier<ImageExchange> exchange) {
        this.exchange = exchange;
    }

    @Override
    public InputStream open(String image, int layer) throws IOException, InterruptedException {
        ImageStore store = exchange.get().store();
        return store.using(() -> {
            List<String> layers = layers(image);
            if (layer >= layers.size() || !store.verify(layers.get(layer))) {
                throw new IOException("layer " + layer + " of " + image + " is missing or damaged");
            }
            return Blobs.unpacked(Files.newInputStream(store.blobs().file(layers.get(layer))));
        });
    }

    private List<String> layers(String image) throws IOException, InterruptedException {
        String digest =
                ClusterImage.find(image)
                        .map(ClusterImage::digest)
                        .filter(ClusterImage::isDigest)
                        .orElseThrow(
                                () -> new IOException(image + " is not a pinned cluster image"));
        return exchange.get()
                .store()
                .using(() -> exchange.get().fetcher().require(digest).layers());
    }

    /// The layers that an upload to this node must contain.
    public List<String> missing(List<String> layers) {
        Blobs blobs = exchange.get().store().blobs();
        return layers.stream().filter(layer -> !blobs.has(layer)).toList();
    }

    public FileIndex index(String image) throws IOException, InterruptedException {
        try (InputStream layer = open(image, 0)) {
            return FileIndex.isPacked(image)
                    ? FileIndex.read(layer)
                    : scan(new TarInput(layer), layers(image).getFirst());
        }
    }

    private static FileIndex scan(TarInput tar, String layer) throws IOException {
        var entries = new ArrayList<FileIndex.Entry>();
        for (Optional<TarEntry> next = tar.next(); next.isPresent(); next = tar.next()) {
            MessageDigest digest = Sha256.algorithm();
            tar.transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
            entries.add(
                    next.get().sizeBytes() == 0
                            ? FileIndex.Entry.withoutContent(next.get())
                            : new FileIndex.Entry(
                                    next.get(),
                                    HexFormat.of().formatHex(digest.digest()),
                                    layer,
                                    tar.contentOffset(),
                                    ""));
        }
        return new FileIndex(entries);
    }
}
