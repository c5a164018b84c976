package belt.agent.image;

import belt.core.BeltException;
import belt.core.Sha256;
import belt.model.image.BuildStream;
import belt.model.image.ContextEntry;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;

/// Recreates one build context from a {@link BuildStream}. An entry is accepted only directly below a directory that this class has
/// created, and never replaces another one. No path can therefore leave the context or pass through a link.
final class ContextReceiver {
    private record OpenDirectory(Path path, ContextEntry entry) {}

    private final ContextCache cache;
    private final Path root;
    private final Deque<OpenDirectory> open = new ArrayDeque<>();
    private final byte[] buffer = new byte[64 << 10];

    /// @param root must not exist yet
    ContextReceiver(ContextCache cache, Path root) {
        this.cache = cache;
        this.root = root;
    }

    void receive(InputStream in) throws IOException {
        Files.setAttribute(Files.createDirectory(root), "unix:mode", 0755);
        for (Optional<BuildStream.Item> item = BuildStream.readItem(in);
                item.isPresent();
                item = BuildStream.readItem(in)) {
            ContextEntry entry = item.get().entry();
            Path path = locate(entry);
            switch (entry.kind()) {
                case DIRECTORY -> open.push(new OpenDirectory(Files.createDirectory(path), entry));
                case LINK -> link(path, entry);
                case FILE -> {
                    if (item.get().attached()) {
                        store(in, path, entry);
                    } else if (!cache.checkOut(entry, path)) {
                        throw new BeltException.Conflict(
                                NodeImageProblem.CACHE_MISS,
                                entry.path() + " is no longer in the builder's cache");
                    }
                    setAttributes(path, entry);
                }
            }
        }
        closeUpTo(root);
    }

    private Path locate(ContextEntry entry) throws IOException {
        for (String part : entry.path().split("/", -1)) {
            if (part.isEmpty() || part.equals(".") || part.equals("..") || part.contains("\0")) {
                throw invalid(entry, "is not a path inside the context");
            }
        }
        Path path = root.resolve(entry.path());
        Path parent = Objects.requireNonNull(path.getParent());
        closeUpTo(parent);
        if (open.isEmpty() && !parent.equals(root)) {
            throw invalid(entry, "is not in a directory of the context");
        }
        if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            throw invalid(entry, "occurs twice");
        }
        return path;
    }

    /// A directory gets its attributes last, because adding entries changes its time.
    private void closeUpTo(Path directory) throws IOException {
        while (!open.isEmpty() && !open.getFirst().path().equals(directory)) {
            OpenDirectory complete = open.pop();
            setAttributes(complete.path(), complete.entry());
        }
    }

    private static void link(Path path, ContextEntry entry) throws IOException {
        if (entry.content().isEmpty() || entry.content().contains("\0")) {
            throw invalid(entry, "has an invalid link target");
        }
        Files.createSymbolicLink(path, Path.of(entry.content()));
        Files.getFileAttributeView(path, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                .setTimes(FileTime.from(entry.modified()), null, null);
    }

    private void store(InputStream in, Path path, ContextEntry entry) throws IOException {
        Blobs.requireRoom(root, entry.sizeBytes());
        MessageDigest digest = Sha256.algorithm();
        try (OutputStream out = Files.newOutputStream(path, StandardOpenOption.CREATE_NEW)) {
            for (long left = entry.sizeBytes(); left > 0; ) {
                int count = in.readNBytes(buffer, 0, (int) Math.min(left, buffer.length));
                if (count == 0) {
                    throw invalid(entry, "is incomplete");
                }
                digest.update(buffer, 0, count);
                out.write(buffer, 0, count);
                left -= count;
            }
        }
        if (!HexFormat.of().formatHex(digest.digest()).equals(entry.content())) {
            throw invalid(entry, "does not match its digest");
        }
        cache.add(path, entry.content());
    }

    /// BuildKit assumes that a file with the same size and time is unchanged, so the fraction of the second comes from the content.
    private static void setAttributes(Path path, ContextEntry entry) throws IOException {
        int nanos = Math.floorMod(entry.content().hashCode(), 500_000_000);
        Files.setLastModifiedTime(
                path,
                FileTime.from(Instant.ofEpochSecond(entry.modified().getEpochSecond(), nanos)));
        Files.setAttribute(path, "unix:mode", entry.mode() & 07777);
    }

    private static BeltException invalid(ContextEntry entry, String reason) {
        return new BeltException.InvalidInput(
                NodeImageProblem.BAD_CONTEXT,
                "invalid build context: '" + entry.path() + "' " + reason);
    }
}
