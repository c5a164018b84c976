package belt.agent.logs;

import belt.core.BeltException;
import belt.engine.EngineProblem;
import belt.engine.LogQuery;
import belt.model.LineTimestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Copies one task's log for one subscription. If it lags and gets no slot, it closes the engine's stream, and later continues at the same
/// line, which it finds by its timestamp. For one thread.
final class TaskLogStream {
    private static final int CHECK_BYTES = 64 << 10;

    private static final Duration STALL = Duration.ofMillis(500);

    /// A line of this age comes from a backlog.
    private static final Duration LAG = Duration.ofSeconds(2);

    /// The lines of stdout and stderr are not exactly in the order of their timestamps.
    static final Duration DISORDER = Duration.ofSeconds(1);

    /// A task's log.
    interface Source {
        void read(LogQuery query, LogQuery.Sink sink) throws InterruptedException;
    }

    /// Ends the engine's stream.
    private static final class Suspended extends InterruptedException {}

    private final LogQuery wanted;
    private final SendWindow window;
    private final BacklogSlots slots;
    private final InstantSource clock;
    private final LogQuery.Sink out;

    /// The timestamp of the current line, and how many lines before it have the same one.
    private Instant stamp = Instant.MIN;

    private int repeats;
    private int uncheckedBytes;

    /// While looking for the current line in a reopened stream: how many lines with its timestamp are still to be skipped. Otherwise -1.
    private int skips = -1;

    /// Whether a reopened stream no longer had the current line.
    private boolean hasGap;

    /// @param out charges the window
    TaskLogStream(
            LogQuery wanted,
            SendWindow window,
            BacklogSlots slots,
            InstantSource clock,
            LogQuery.Sink out) {
        this.wanted = wanted;
        this.window = window;
        this.slots = slots;
        this.clock = clock;
        this.out = out;
    }

    void copy(Source source) throws InterruptedException {
        LogQuery query = query(wanted.since(), wanted.tail());
        while (true) {
            try {
                source.read(query, this::receive);
                if (skips >= 0 || hasGap) {
                    throw new BeltException.OperationFailed(
                            EngineProblem.FAILED,
                            "the log was rotated or removed before all of it was sent");
                }
                return;
            } catch (Suspended _) {
                skips = repeats;
                query = query(stamp.minus(DISORDER), -1);
            } finally {
                slots.release(this);
            }
            window.awaitOpen();
            slots.await(this);
        }
    }

    private LogQuery query(@Nullable Instant since, long tail) {
        return new LogQuery(wanted.follow(), wanted.stdout(), wanted.stderr(), true, since, tail);
    }

    private void receive(int stream, byte[] data) throws InterruptedException {
        // The continuation of a terminal's long line has no timestamp.
        Optional<LineTimestamp> found = LineTimestamp.find(data);
        Instant own = found.map(LineTimestamp::time).orElse(Instant.MIN);
        if (skips >= 0) {
            if (isSent(own)) {
                return;
            }
            skips = -1;
            hasGap |= !own.equals(stamp);
            repeats = own.equals(stamp) ? repeats : 0;
        } else {
            repeats = own.equals(stamp) ? repeats + 1 : 0;
        }
        stamp = own;
        if (found.isEmpty()) {
            out.line(stream, data);
            return;
        }
        uncheckedBytes += data.length;
        if (uncheckedBytes > CHECK_BYTES) {
            uncheckedBytes = 0;
            if (own.plus(LAG).isBefore(clock.instant())) {
                keepSlot(false);
            }
        }
        while (!window.awaitOpen(STALL)) {
            keepSlot(true);
        }
        out.line(
                stream,
                wanted.timestamps()
                        ? data
                        : Arrays.copyOfRange(data, found.get().length(), data.length));
    }

    /// The search also ends at a much later line, because the log may have been rotated.
    private boolean isSent(Instant own) {
        if (own.equals(stamp)) {
            return skips-- > 0;
        }
        return !own.isAfter(stamp.plus(DISORDER));
    }

    private void keepSlot(boolean stalled) throws Suspended {
        if (!slots.keep(this, stalled)) {
            throw new Suspended();
        }
    }
}
