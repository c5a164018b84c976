package belt.cli.command.service;

import belt.client.LogStream;
import belt.core.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/// Holds back the lines of a service's tasks to pass them on in the order of their timestamps. The lines of one task keep their order even
/// if its clock went back. Thread-safe.
final class LogBacklog {

    /// Beyond this size, the oldest lines are passed on early.
    private static final long MAX_BYTES = 32 << 20;

    private static final int BYTES_PER_LINE = 256;
    private static final Duration QUIET_TIME = Duration.ofMillis(500);
    private static final Duration MAX_WAIT = Duration.ofSeconds(3);

    private record Held(Instant time, long number, LogStream.Line line) {
        long bytes() {
            return BYTES_PER_LINE + (long) line.text().length();
        }
    }

    private final boolean keepTimestamps;
    private final Consumer<LogStream.Line> output;
    private final PriorityQueue<Held> held =
            new PriorityQueue<>(Comparator.comparing(Held::time).thenComparingLong(Held::number));
    private final Map<String, Instant> latestOfTask = new HashMap<>();
    private long received;
    private long bytes;
    private boolean released;

    LogBacklog(boolean keepTimestamps, Consumer<LogStream.Line> output) {
        this.keepTimestamps = keepTimestamps;
        this.output = output;
    }

    synchronized void add(LogStream.Line line) {
        String[] parts = line.text().split(" ", 2);
        Optional<Instant> stamp = parts.length == 2 ? parseTime(parts[0]) : Optional.empty();
        Instant time =
                latestOfTask.merge(
                        line.taskId(), stamp.orElse(Instant.MIN), (a, b) -> a.isAfter(b) ? a : b);
        var entry =
                new Held(
                        time,
                        received++,
                        keepTimestamps || stamp.isEmpty()
                                ? line
                                : new LogStream.Line(
                                        line.error(), line.taskId(), line.nodeId(), parts[1]));
        held.add(entry);
        bytes += entry.bytes();
        shrinkTo(released ? 0 : MAX_BYTES);
    }

    /// Passes on all lines, and later ones as they arrive.
    synchronized void release() {
        released = true;
        shrinkTo(0);
    }

    /// A followed log does not mark the end of its earlier lines, so the first pause counts as that.
    void releaseWhenQuiet() throws InterruptedException {
        Deadline deadline = Deadline.in(MAX_WAIT);
        long before;
        do {
            before = received();
        } while (deadline.pause(QUIET_TIME) && (before == 0 || before != received()));
        release();
    }

    private synchronized long received() {
        return received;
    }

    private void shrinkTo(long limit) {
        while (bytes > limit) {
            Held oldest = held.remove();
            bytes -= oldest.bytes();
            output.accept(oldest.line());
        }
    }

    private static Optional<Instant> parseTime(String text) {
        try {
            return Optional.of(Instant.parse(text));
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }
}
