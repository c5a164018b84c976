package belt.agent.logs;

import belt.engine.LogQuery;
import belt.model.LineTimestamp;
import belt.model.ServiceId;
import belt.model.TaskId;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/// The log of a removed task: a gzip file of chunks, each with its stream in one byte, its length in four, and its text with the timestamp.
/// The file's name holds everything else, so a listing of the directory is the index.
///
/// @param id as {@link belt.agent.task.HeldLog#id}
/// @param first no line is earlier
/// @param last no line is later
record ArchivedLog(
        ServiceId service, TaskId task, long slot, String id, Instant first, Instant last) {
    static final int MAX_CHUNK_BYTES = 1 << 20;

    private static final Pattern NAME =
            Pattern.compile(
                    "([\\w-]+)\\.([\\w-]+)\\.(\\d{1,18})\\.([\\w-]+)\\.(\\d{1,18})\\.(\\d{1,18})\\.gz");

    /// The name has whole milliseconds, so the times are rounded outward.
    ArchivedLog {
        first = Instant.ofEpochMilli(first.toEpochMilli());
        last = Instant.ofEpochMilli(last.plusNanos(999_999).toEpochMilli());
    }

    static Optional<ArchivedLog> parse(String fileName) {
        Matcher parts = NAME.matcher(fileName);
        return parts.matches()
                ? Optional.of(
                        new ArchivedLog(
                                new ServiceId(parts.group(1)),
                                new TaskId(parts.group(2)),
                                Long.parseLong(parts.group(3)),
                                parts.group(4),
                                Instant.ofEpochMilli(Long.parseLong(parts.group(5))),
                                Instant.ofEpochMilli(Long.parseLong(parts.group(6)))))
                : Optional.empty();
    }

    String fileName() {
        return String.join(
                ".",
                service.value(),
                task.value(),
                Long.toString(slot),
                id,
                Long.toString(first.toEpochMilli()),
                Long.toString(last.toEpochMilli()),
                "gz");
    }

    boolean overlaps(@Nullable Instant since, @Nullable Instant until) {
        return (since == null || !last.isBefore(since)) && (until == null || !first.isAfter(until));
    }

    /// Ignores the query's `tail`.
    void read(Path directory, LogQuery query, LogQuery.Sink sink)
            throws IOException, InterruptedException {
        try (InputStream file = Files.newInputStream(directory.resolve(fileName()));
                var in =
                        new DataInputStream(
                                new BufferedInputStream(new GZIPInputStream(file, 8 << 10)))) {
            Instant since = query.since();
            Instant time = first;
            for (int stream = in.read(); stream >= 0; stream = in.read()) {
                byte[] data = readChunk(in);
                Optional<LineTimestamp> stamp = LineTimestamp.find(data);
                time = stamp.map(LineTimestamp::time).orElse(time);
                if ((stream == 2 ? query.stderr() : query.stdout())
                        && (since == null || !time.isBefore(since))) {
                    int skip = query.timestamps() ? 0 : stamp.map(LineTimestamp::length).orElse(0);
                    sink.line(stream, Arrays.copyOfRange(data, skip, data.length));
                }
            }
        }
    }

    private static byte[] readChunk(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > MAX_CHUNK_BYTES) {
            throw new IOException("it has a line of " + length + " bytes");
        }
        byte[] data = new byte[length];
        in.readFully(data);
        return data;
    }
}
