package belt.agent.image;

import belt.core.BeltException;
import belt.model.image.ContextEntry;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The files of recent build contexts, by digest. A build gets hard links, so removing a file from the cache never affects a running
/// build. The monitor guards the creation and removal of links.
///
/// Files are not synced, which would be slow for many small ones. The owner must discard the directory after a reboot.
final class ContextCache {
    private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{64}");
    private static final int BLOCK_BYTES = 4096;

    private final Path directory;

    ContextCache(Path directory) {
        this.directory = directory;
    }

    private Path file(String digest) {
        if (!DIGEST.matcher(digest).matches()) {
            throw new BeltException.InvalidInput(
                    NodeImageProblem.BAD_CONTEXT, "'" + digest + "' is not a SHA-256 digest");
        }
        return directory.resolve(digest);
    }

    boolean has(String digest) {
        return Files.exists(file(digest));
    }

    /// Adds a complete file whose digest has been verified.
    synchronized void add(Path verified, String digest) throws IOException {
        if (!has(digest)) {
            Files.createLink(file(digest), verified);
        }
    }

    /// Creates a file whose mode and times the caller may change. Links share these, so a file that is already in use is copied.
    ///
    /// @return false if the cache does not have it
    synchronized boolean checkOut(ContextEntry entry, Path target) throws IOException {
        Path file = file(entry.content());
        if (!Files.exists(file) || Files.size(file) != entry.sizeBytes()) {
            Files.deleteIfExists(file);
            return false;
        }
        if ((Integer) Files.getAttribute(file, "unix:nlink") == 1) {
            Files.createLink(target, file);
        } else {
            Blobs.requireRoom(directory, entry.sizeBytes());
            Files.copy(file, target);
        }
        return true;
    }

    /// Removes the least recently used files until the rest fits. Sizes are summed by second, so memory does not grow with the files.
    synchronized void trim(long limitBytes) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        var bytesByUse = new TreeMap<Instant, Long>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                bytesByUse.merge(lastUse(file), diskBytes(file), Long::sum);
            }
        }
        long excess = bytesByUse.values().stream().mapToLong(Long::longValue).sum() - limitBytes;
        if (excess <= 0) {
            return;
        }
        while (excess > bytesByUse.firstEntry().getValue()) {
            excess -= bytesByUse.pollFirstEntry().getValue();
        }
        Instant boundary = bytesByUse.firstKey();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                Instant used = lastUse(file);
                if (used.equals(boundary) && excess > 0) {
                    excess -= diskBytes(file);
                    Files.delete(file);
                } else if (used.isBefore(boundary)) {
                    Files.delete(file);
                }
            }
        }
    }

    /// Removes the files that have not been used since then.
    synchronized void expire(Instant since) throws IOException {
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(directory, file -> lastUse(file).isBefore(since))) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
    }

    /// Creating or removing a link updates the change time.
    private static Instant lastUse(Path file) throws IOException {
        return ((FileTime) Files.getAttribute(file, "unix:ctime"))
                .toInstant()
                .truncatedTo(ChronoUnit.SECONDS);
    }

    private static long diskBytes(Path file) throws IOException {
        return (Files.size(file) / BLOCK_BYTES + 1) * BLOCK_BYTES;
    }
}
