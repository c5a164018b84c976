package belt.agent.exec;

import belt.agent.problem.AgentProblem;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.Deadline;
import belt.engine.LogQuery;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;

/// Reads a process's log across its rotation.
final class LogReader {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration A_WHILE = Duration.ofMinutes(1);
    private static final Bytes GAP =
            Bytes.of(
                    "belt: lines were skipped, because the log was rotated before they could be sent"
                            .getBytes(StandardCharsets.UTF_8));

    private final TaskLog log;
    private final BooleanSupplier ended;

    /// @param ended whether the log is complete: the process has ended and all its output was copied
    LogReader(TaskLog log, BooleanSupplier ended) {
        this.log = log;
        this.ended = ended;
    }

    void read(LogQuery query, LogQuery.Sink sink) throws InterruptedException {
        try (var cursor = new LogCursor(log)) {
            for (LogQuery next = query; ; next = live(query)) {
                boolean over = ended.getAsBoolean(); // checked first, so that nothing is missed
                var held = new ArrayDeque<LogEntry>();
                cursor.refresh();
                takeAll(cursor, next, held, sink);
                flush(held, next, sink);
                if (!query.follow() || over) {
                    return;
                }
                Deadline.in(A_WHILE)
                        .await(POLL_INTERVAL, () -> hasGrown(cursor) || ended.getAsBoolean());
            }
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    AgentProblem.JOURNAL_UNUSABLE, "log " + log.current() + " cannot be read", e);
        }
    }

    /// After the first read, all new lines are sent.
    private static LogQuery live(LogQuery query) {
        return new LogQuery(
                query.follow(),
                query.stdout(),
                query.stderr(),
                query.timestamps(),
                query.since(),
                -1);
    }

    private static boolean hasGrown(LogCursor cursor) {
        try {
            return cursor.hasGrown();
        } catch (IOException _) {
            return true; // the next read reports the error
        }
    }

    private static void takeAll(
            LogCursor lines, LogQuery query, Deque<LogEntry> held, LogQuery.Sink sink)
            throws IOException, InterruptedException {
        for (byte[] line = lines.next(); line != null; line = lines.next()) {
            LogEntry entry = LogEntry.parse(line);
            if (entry != null && lines.takeGap(wantsEarlier(query, entry)) && query.stderr()) {
                var notice = new LogEntry(entry.at(), 'e', 0, GAP);
                sink.line(notice.number(), notice.data(query.timestamps()));
            }
            boolean mark = entry != null && entry.text().length() == 0 && entry.offset() == 0;
            if (entry == null || mark || !entry.wanted(query)) {
                continue;
            }
            if (query.tail() < 0) {
                sink.line(entry.number(), entry.data(query.timestamps()));
            } else {
                held.addLast(entry);
                if (held.size() > query.tail()) {
                    held.removeFirst();
                }
            }
        }
    }

    /// A follower that reconnects asks for the lines since the last one that it received.
    private static boolean wantsEarlier(LogQuery query, LogEntry entry) {
        Instant since = query.since();
        return since != null && query.tail() < 0 && since.isBefore(entry.at());
    }

    private static void flush(Deque<LogEntry> held, LogQuery query, LogQuery.Sink sink)
            throws InterruptedException {
        while (!held.isEmpty()) {
            LogEntry entry = held.removeFirst();
            sink.line(entry.number(), entry.data(query.timestamps()));
        }
    }
}
