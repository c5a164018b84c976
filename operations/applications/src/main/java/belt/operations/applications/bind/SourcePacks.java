package belt.operations.applications.bind;

import belt.core.Sha256;
import belt.core.tar.TarEntry;
import belt.core.tar.TarOutput;
import belt.model.image.ClusterImage;
import belt.model.image.FileIndex;
import belt.operations.applications.image.DigestCache;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Divides the contents of a source's files into the packs of a {@link FileIndex}. Whether a pack ends after a file depends only on that file
/// and the next, so an edit leaves the other packs as they are.
final class SourcePacks {
    private static final long MIN_AVERAGE_BYTES = 2 << 20;

    /// Packs grow with a very large source, because an image has a limited number of layers.
    private static final int TARGET_COUNT = 1024;

    /// The cost of creating a file, which limits the number of files in a pack.
    private static final int FILE_WEIGHT_BYTES = 4096;

    private static final int DIGITS = 64;
    private static final int GZIP_MAGIC = 0x1f;

    /// @param padding the number of zeros before the first file, without which a node would decompress a pack that begins like gzip
    private record Pack(List<Path> files, int padding, long sizeBytes) {}

    private final SourceTree tree;
    private final @Nullable DigestCache cache;
    private final Map<Path, FileIndex.Entry> entries = new TreeMap<>();
    private final Map<String, Pack> packs = new LinkedHashMap<>();

    /// Reads the files that the cache does not know.
    SourcePacks(SourceTree tree, @Nullable DigestCache cache) throws IOException {
        this.tree = tree;
        this.cache = cache;
        long weight = tree.sizeBytes() + (long) tree.entries().size() * FILE_WEIGHT_BYTES;
        long average = Math.max(MIN_AVERAGE_BYTES, Long.highestOneBit(weight / TARGET_COUNT));
        var group = new ArrayList<Path>();
        for (Map.Entry<Path, TarEntry> each : tree.entries().entrySet()) {
            TarEntry header = each.getValue();
            if (header.sizeBytes() == 0) {
                entries.put(each.getKey(), FileIndex.Entry.withoutContent(header));
                continue;
            }
            if (header.sizeBytes() >= average) {
                finish(group);
            }
            group.add(each.getKey());
            if (Math.floorMod(
                            HexFormat.fromHexDigitsToLong(Sha256.ofText(header.name()), 0, 16),
                            average)
                    < header.sizeBytes() + FILE_WEIGHT_BYTES) {
                finish(group);
            }
        }
        finish(group);
    }

    Collection<FileIndex.Entry> entries() {
        return entries.values();
    }

    /// Adds the packs with these digests to an archive.
    void write(TarOutput tar, Set<String> digests) throws IOException {
        for (Map.Entry<String, Pack> each : packs.entrySet()) {
            Pack pack = each.getValue();
            if (digests.contains(each.getKey())) {
                tar.file(
                        ClusterImage.hex(each.getKey()),
                        pack.sizeBytes(),
                        out -> {
                            out.write(new byte[pack.padding()]);
                            for (Path file : pack.files()) {
                                tree.copy(file, out);
                            }
                        });
            }
        }
    }

    /// Makes a pack of a group, and empties the group.
    private void finish(List<Path> group) throws IOException {
        if (group.isEmpty()) {
            return;
        }
        List<Path> files = List.copyOf(group);
        group.clear();
        byte[] head = LocalFiles.head(files.getFirst());
        int padding = head.length > 0 && head[0] == GZIP_MAGIC ? 1 : 0;
        String digests =
                cache == null
                        ? hash(files, padding)
                        : cache.digests(files, files.size() + 1, () -> hash(files, padding));
        String pack = "sha256:" + digests.substring(files.size() * DIGITS);
        long offset = padding;
        for (int i = 0; i < files.size(); i++) {
            TarEntry header = Objects.requireNonNull(tree.entries().get(files.get(i)));
            entries.put(
                    files.get(i),
                    new FileIndex.Entry(
                            header,
                            digests.substring(i * DIGITS, (i + 1) * DIGITS),
                            pack,
                            offset,
                            ""));
            offset += header.sizeBytes();
        }
        packs.put(pack, new Pack(files, padding, offset));
    }

    /// The digest of each file, followed by that of the pack.
    private String hash(List<Path> files, int padding) throws IOException {
        boolean alone = files.size() == 1 && padding == 0;
        var pack = new DigestOutputStream(OutputStream.nullOutputStream(), Sha256.algorithm());
        pack.on(!alone);
        pack.write(new byte[padding]);
        var digests = new StringBuilder();
        for (Path file : files) {
            MessageDigest digest = Sha256.algorithm();
            tree.copy(file, new DigestOutputStream(pack, digest));
            digests.append(HexFormat.of().formatHex(digest.digest()));
        }
        return digests
                + (alone
                        ? digests.toString()
                        : HexFormat.of().formatHex(pack.getMessageDigest().digest()));
    }
}
