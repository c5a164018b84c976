package belt.operations.applications.image;

import belt.core.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.StringJoiner;
import java.util.TreeMap;

/// Remembers the digests of large files, so that a deployment reads only those that have changed. An entry is valid while the file has the
/// same path, inode, size, modification time and change time. Programs cannot set the change time.
public final class DigestCache {
    /// Smaller files are read about as quickly as an entry.
    static final long MINIMUM_BYTES = 1 << 20;

    /// Longer than the coarsest timestamps of file systems, within which a second write would not be visible.
    private static final Duration MINIMUM_AGE = Duration.ofMillis(2100);

    /// Limits the cache to 4,096 entries. Paths with the same entry name replace each other.
    private static final int NAME_DIGITS = 3;

    /// Reads a file and returns its digest.
    public interface Hasher {
        String hash() throws IOException;
    }

    private final Path directory;
    private final InstantSource clock;

    public DigestCache(Path directory, InstantSource clock) {
        this.directory = directory;
        this.clock = clock;
    }

    String digest(Path file, Hasher hasher) throws IOException {
        return cached(List.of(file), NAME_DIGITS, 1, hasher);
    }

    /// Several digests that depend on a group of files, without separators. Groups have 65,536 entries of their own.
    public String digests(List<Path> files, int count, Hasher hasher) throws IOException {
        return cached(files, NAME_DIGITS + 1, count, hasher);
    }

    private String cached(List<Path> files, int nameDigits, int count, Hasher hasher)
            throws IOException {
        Instant now = clock.instant();
        var text = new StringJoiner("\0");
        boolean settled = true;
        for (Path file : files) {
            var attributes =
                    new TreeMap<>(
                            Files.readAttributes(file, "unix:dev,ino,size,lastModifiedTime,ctime"));
            text.add(file + "\0" + attributes);
            settled &=
                    attributes.get("ctime") instanceof FileTime changed
                            && changed.toInstant().plus(MINIMUM_AGE).isBefore(now);
        }
        String key = Sha256.ofText(text.toString());
        Path entry =
                directory.resolve(
                        Sha256.ofText(files.getFirst().toString()).substring(0, nameDigits));
        String stored = read(entry);
        if (stored.matches(key + "[0-9a-f]{" + 64 * count + "}")) {
            return stored.substring(key.length());
        }
        String digest = hasher.hash();
        if (settled) {
            write(entry, key + digest);
        }
        return digest;
    }

    private static String read(Path entry) {
        try {
            return Files.readString(entry);
        } catch (IOException _) {
            return "";
        }
    }

    private void write(Path entry, String text) {
        try {
            Files.createDirectories(directory);
            Files.deleteIfExists(entry);
            // Each file has one writer, and a partial entry does not match.
            Files.writeString(entry, text, StandardOpenOption.CREATE_NEW);
        } catch (IOException _) {
            // The file is read again next time.
        }
    }
}
