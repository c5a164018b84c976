package belt.agent.bind;

import belt.core.tar.TarEntry;
import belt.model.image.FileIndex;
import java.io.IOException;
import java.io.InputStream;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Extracts the entries of a packed image on demand, each at most once.
final class PackReader {
    interface Sink {
        /// Must read exactly the entry's size.
        void accept(TarEntry entry, InputStream content) throws IOException;
    }

    private final Layers layers;
    private final String image;
    private final List<String> packs;
    private final Map<String, List<FileIndex.Entry>> byPack;
    private final Map<String, FileIndex.Entry> pending = new HashMap<>();

    PackReader(Layers layers, String image, FileIndex index) {
        this.layers = layers;
        this.image = image;
        this.packs = index.packs();
        this.byPack =
                index.entries().stream()
                        .sorted(Comparator.comparingLong(FileIndex.Entry::offset))
                        .collect(Collectors.groupingBy(FileIndex.Entry::pack));
        index.entries().forEach(entry -> pending.put(entry.name(), entry));
    }

    boolean isPending(String path) {
        return pending.containsKey(path);
    }

    void skip(String path) {
        pending.remove(path);
    }

    /// Also extracts the other files of the same pack, which can only be read from its start.
    void extract(String path, Sink sink) throws IOException {
        // Files with equal content can share a position, and then need a pass each.
        for (FileIndex.Entry entry = pending.get(path); entry != null; entry = pending.get(path)) {
            if (entry.pack().isEmpty()) {
                sink.accept(entry.header(), InputStream.nullInputStream());
                skip(path);
            } else {
                read(entry.pack(), sink);
            }
        }
    }

    private void read(String pack, Sink sink) throws IOException {
        try (InputStream in = layers.open(image, 1 + packs.indexOf(pack))) {
            long position = 0;
            for (FileIndex.Entry entry : byPack.getOrDefault(pack, List.of())) {
                if (entry.offset() < 0) {
                    throw new IOException("invalid offset of " + entry.name());
                }
                if (entry.offset() >= position && pending.remove(entry.name(), entry)) {
                    in.skipNBytes(entry.offset() - position);
                    sink.accept(entry.header(), in);
                    position = entry.offset() + entry.header().sizeBytes();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("reading " + image + " was interrupted", e);
        }
    }
}
