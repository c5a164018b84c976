package belt.agent.logs;

import belt.core.Bytes;
import belt.engine.LogQuery;
import belt.model.LineTimestamp;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/// Passes on the last lines of a log up to a time. If they do not fit into its memory, it passes on earlier lines too. For one thread.
final class LogRange {
    private static final int MAX_HELD_BYTES = 1 << 20;
    private static final int BYTES_PER_CHUNK = 64;

    /// Reads a log from its beginning.
    interface Reader {
        void read(LogQuery.Sink sink) throws InterruptedException;
    }

    private record Chunk(Instant time, int stream, Bytes data, boolean endsLine) {}

    /// Ends the reader.
    private static final class Passed extends InterruptedException {}

    private final @Nullable Instant until;
    private final long tail;
    private final LogQuery.Sink out;
    private final Deque<Chunk> held = new ArrayDeque<>();
    private long heldLines;
    private long heldBytes;
    private Instant time = Instant.MIN;

    /// Whether the first held line has been sent in part.
    private boolean begun;

    private long sentLines;
    private Instant earliest = Instant.MAX;

    /// @param until null for no limit; otherwise the lines need timestamps
    /// @param tail -1 for all lines
    LogRange(@Nullable Instant until, long tail, LogQuery.Sink out) {
        this.until = until;
        this.tail = tail;
        this.out = out;
    }

    static boolean endsLine(byte[] data) {
        return data.length > 0 && data[data.length - 1] == '\n';
    }

    void copy(Reader reader) throws InterruptedException {
        if (until == null && tail < 0) {
            reader.read(out);
            return;
        }
        try {
            reader.read(this::receive);
        } catch (Passed _) {
            // the rest of the log is not wanted
        }
        while (!held.isEmpty()) {
            send(take());
        }
    }

    /// Counted only if there is a tail.
    long sentLines() {
        return sentLines;
    }

    /// The time of the earliest of {@link #sentLines}.
    Instant earliest() {
        return earliest;
    }

    private void receive(int stream, byte[] data) throws InterruptedException {
        time = LineTimestamp.find(data).map(LineTimestamp::time).orElse(time);
        if (until != null && time.isAfter(until)) {
            if (time.minus(TaskLogStream.DISORDER).isAfter(until)) {
                throw new Passed();
            }
            return;
        }
        if (tail < 0) {
            out.line(stream, data);
            return;
        }
        var chunk = new Chunk(time, stream, Bytes.of(data), endsLine(data));
        held.add(chunk);
        heldBytes += BYTES_PER_CHUNK + data.length;
        heldLines += chunk.endsLine() ? 1 : 0;
        while (heldLines > tail) {
            Chunk surplus = take();
            if (begun) {
                send(surplus);
            }
        }
        while (heldBytes > MAX_HELD_BYTES) {
            send(take());
        }
    }

    private Chunk take() {
        Chunk chunk = held.remove();
        heldBytes -= BYTES_PER_CHUNK + chunk.data().length();
        heldLines -= chunk.endsLine() ? 1 : 0;
        return chunk;
    }

    private void send(Chunk chunk) throws InterruptedException {
        out.line(chunk.stream(), chunk.data().toArray());
        begun = !chunk.endsLine();
        sentLines += chunk.endsLine() ? 1 : 0;
        earliest = chunk.time().isBefore(earliest) ? chunk.time() : earliest;
    }
}
