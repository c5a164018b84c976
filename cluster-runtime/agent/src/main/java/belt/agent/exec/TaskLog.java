package belt.agent.exec;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A process's log: the file `log`, and its rotated part `log.1`. Each line is `<time> <stream> <offset> <text>`: `o`
/// and `e` for stdout and stderr, upper case if the line continues in the next entry; the offset is how much of the raw
/// output was copied up to this line, so that nothing is copied twice after a crash.
///
/// A file that follows a rotation starts with the line `rotation <number>`, which tells a reader whether it has missed a file.
final class TaskLog {
    static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSSSSS'Z'")
                    .withZone(ZoneOffset.UTC);
    private static final long MAX_BYTES = 10L << 20;
    private static final Pattern HEADER = Pattern.compile("rotation (\\d{1,18})");
    private static final int MAX_HEADER_BYTES = 27;

    private final Path folder;

    TaskLog(Path folder) {
        this.folder = folder;
    }

    Path current() {
        return folder.resolve("log");
    }

    Path previous() {
        return folder.resolve("log.1");
    }

    /// Appends whole entries.
    void append(byte[] entries) throws IOException {
        if (Files.exists(current()) && Files.size(current()) > MAX_BYTES) {
            rotate();
        }
        Files.write(current(), entries, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    void rotate() throws IOException {
        long number;
        try (var lines = new Lines(current())) {
            byte[] first = lines.next();
            number = first == null ? 0 : rotationOf(first);
        }
        Files.move(
                current(),
                previous(),
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
        Files.writeString(current(), "rotation " + (number + 1) + "\n");
    }

    /// The number of rotations before the file that starts with a line.
    static long rotationOf(byte[] firstLine) {
        if (firstLine.length > MAX_HEADER_BYTES) {
            return 0;
        }
        Matcher header = HEADER.matcher(new String(firstLine, StandardCharsets.US_ASCII));
        return header.matches() ? Long.parseLong(header.group(1)) : 0;
    }

    /// Appends one entry.
    static void entry(
            ByteArrayOutputStream out, Instant at, char stream, long offset, byte[] text) {
        out.writeBytes(
                (TIME.format(at) + " " + stream + " " + offset + " ")
                        .getBytes(StandardCharsets.US_ASCII));
        out.writeBytes(text);
        out.write('\n');
    }

    /// How much of a stream's raw output is already in the log.
    long taken(char stream) throws IOException {
        long found = lastOffset(current(), stream);
        return found >= 0 ? found : Math.max(0, lastOffset(previous(), stream));
    }

    private static long lastOffset(Path file, char stream) throws IOException {
        if (!Files.exists(file)) {
            return -1;
        }
        cutUnfinishedLine(file);
        long found = -1;
        for (byte[] line : Lines.all(file)) {
            LogEntry entry = LogEntry.parse(line);
            if (entry != null && Character.toLowerCase(entry.stream()) == stream) {
                found = entry.offset();
            }
        }
        return found;
    }

    /// A crash may leave a partial entry; its raw output still exists.
    private static void cutUnfinishedLine(Path file) throws IOException {
        try (var raw = new RandomAccessFile(file.toFile(), "rw")) {
            long end = raw.length();
            while (end > 0) {
                raw.seek(end - 1);
                if (raw.read() == '\n') {
                    break;
                }
                end--;
            }
            raw.setLength(end);
        }
    }
}
