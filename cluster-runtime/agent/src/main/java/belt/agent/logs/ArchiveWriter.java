package belt.agent.logs;

import belt.model.LineTimestamp;
import belt.model.ServiceId;
import belt.model.TaskId;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/// Writes the file of an {@link ArchivedLog} under a temporary name. A log that is too large keeps its end: the writer rotates between two
/// parts, and joins them at last. For one thread.
final class ArchiveWriter implements AutoCloseable {
    private static final class Compressor extends GZIPOutputStream {
        Compressor(OutputStream out) throws IOException {
            super(out, 8 << 10);
            def.setLevel(Deflater.BEST_SPEED);
        }

        long writtenBytes() {
            return def.getBytesWritten();
        }
    }

    private record Part(Compressor compressor, DataOutputStream out) {}

    private final Path current;
    private final Path previous;
    private final long maxBytes;

    /// The streams whose last chunk did not end a line.
    private final Set<Integer> unfinished = new TreeSet<>();

    private @Nullable Part part;
    private Instant first = Instant.MAX;
    private Instant last = Instant.MIN;

    ArchiveWriter(Path file, long maxBytes) {
        this.current = file;
        this.previous = file.resolveSibling(file.getFileName() + ".1");
        this.maxBytes = maxBytes;
    }

    /// @param data a line, or a part of one, with its timestamp
    void write(int stream, byte[] data) throws IOException {
        if (part != null && part.compressor().writtenBytes() >= maxBytes / 2) {
            endPart();
            Files.move(current, previous, StandardCopyOption.REPLACE_EXISTING);
        }
        LineTimestamp.find(data).map(LineTimestamp::time).ifPresent(this::note);
        append(stream, data);
    }

    private void note(Instant time) {
        first = time.isBefore(first) ? time : first;
        last = time.isAfter(last) ? time : last;
    }

    private void append(int stream, byte[] data) throws IOException {
        if (part == null) {
            var compressor = new Compressor(Files.newOutputStream(current));
            part = new Part(compressor, new DataOutputStream(new BufferedOutputStream(compressor)));
        }
        DataOutputStream out = part.out();
        for (int from = 0; from < data.length; from += ArchivedLog.MAX_CHUNK_BYTES) {
            int length = Math.min(data.length - from, ArchivedLog.MAX_CHUNK_BYTES);
            out.writeByte(stream);
            out.writeInt(length);
            out.write(data, from, length);
        }
        if (LogRange.endsLine(data)) {
            unfinished.remove(stream);
        } else {
            unfinished.add(stream);
        }
    }

    /// Completes and syncs {@link #file}.
    ///
    /// @return empty if the log has no lines
    Optional<ArchivedLog> finish(ServiceId service, TaskId task, long slot, String id)
            throws IOException {
        if (first.isAfter(last)) {
            return Optional.empty();
        }
        for (int stream : Set.copyOf(unfinished)) {
            append(stream, (last + " \n").getBytes(StandardCharsets.US_ASCII));
        }
        endPart();
        if (Files.exists(previous)) {
            try (OutputStream joined = Files.newOutputStream(previous, StandardOpenOption.APPEND)) {
                Files.copy(current, joined);
            }
            Files.move(previous, current, StandardCopyOption.REPLACE_EXISTING);
        }
        try (FileChannel channel = FileChannel.open(current, StandardOpenOption.WRITE)) {
            channel.force(false);
        }
        return Optional.of(new ArchivedLog(service, task, slot, id, first, last));
    }

    Path file() {
        return current;
    }

    private void endPart() throws IOException {
        Part open = part;
        part = null;
        if (open != null) {
            open.out().close();
        }
    }

    /// Deletes the files that have not been moved away.
    @Override
    public void close() throws IOException {
        try {
            endPart();
        } finally {
            Files.deleteIfExists(current);
            Files.deleteIfExists(previous);
        }
    }
}
