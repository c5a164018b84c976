package belt.agent.logs;

import belt.core.BeltException;
import belt.engine.LogQuery;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Decides which logs of one slot contribute to its last lines, so that a tail does not read the whole archive. The logs must come newest
/// first. For one thread.
final class SlotTail {
    private final @Nullable Instant until;
    private final long tail;
    private long lines;
    private Instant earliest = Instant.MAX;

    /// @param tail -1 for all lines
    SlotTail(@Nullable Instant until, long tail) {
        this.until = until;
        this.tail = tail;
    }

    boolean needs(NodeLogs.Log log) {
        return tail < 0 || lines < tail || !log.last().isBefore(earliest);
    }

    void copy(LogRange.Reader reader, LogQuery.Sink out) throws InterruptedException {
        var range = new LogRange(until, tail, out);
        range.copy(reader);
        lines += range.sentLines();
        earliest = range.earliest().isBefore(earliest) ? range.earliest() : earliest;
    }

    /// Counts the last lines of a log that the reader gets in another way. Only an engine's own tail is cheap enough for that.
    void count(NodeLogs.Log log, LogQuery query) throws InterruptedException {
        if (tail < 0 || until != null) {
            return;
        }
        var last = new LogQuery(false, query.stdout(), query.stderr(), true, query.since(), tail);
        try {
            copy(sink -> log.source().read(last, sink), (_, _) -> {});
        } catch (BeltException _) {
            // The stream that sends this log reports the failure.
        }
    }
}
