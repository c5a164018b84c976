package belt.raft.pace;

import belt.core.BeltException;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ends the term of a manager that was elected but gets no further. Its heartbeats keep the others from a new election,
/// and it accepts no change until its first entry is committed and applied.
public final class StalledLeader implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StalledLeader.class);

    /// Longer than a follower needs for its first answer on a busy machine.
    static final Duration TIMEOUT = Duration.ofSeconds(15);

    /// What changes while a new leader makes progress.
    public record Position(long term, long committed, long applied) {}

    private final BooleanSupplier unready;
    private final Supplier<Position> position;
    private final Runnable stepDown;
    private final Slowness slowness;
    private final CountDownLatch closed = new CountDownLatch(1);
    private @Nullable Position last;
    private long sinceNanos;

    /// @param unready whether this manager is elected, and not yet the leader
    public StalledLeader(
            BooleanSupplier unready,
            Supplier<Position> position,
            Runnable stepDown,
            Slowness slowness) {
        this.slowness = slowness;
        this.unready = unready;
        this.position = position;
        this.stepDown = stepDown;
    }

    /// Checks every second until it is closed.
    public void start() {
        Thread.ofVirtual()
                .name("raft-progress")
                .start(() -> {
                    try {
                        while (!closed.await(1, TimeUnit.SECONDS)) {
                            check(System.nanoTime());
                        }
                    } catch (InterruptedException _) {
                        Thread.currentThread().interrupt();
                    }
                });
    }

    @Override
    public void close() {
        closed.countDown();
    }

    void check(long nowNanos) {
        Position now = unready.getAsBoolean() ? position.get() : null;
        if (now == null || !now.equals(last)) {
            last = now;
            sinceNanos = nowNanos;
        } else if (nowNanos - sinceNanos > slowness.stretch(TIMEOUT).toNanos()) {
            LOG.warn(
                    "stepping down: elected, but no progress for {} s at {}",
                    Duration.ofNanos(nowNanos - sinceNanos).toSeconds(),
                    now);
            logThreads();
            last = null;
            try {
                stepDown.run();
            } catch (BeltException e) {
                LOG.warn("stepping down failed: {}", e.getMessage());
            }
        }
    }

    /// Where the threads wait on which a new leader depends.
    private static void logThreads() {
        Thread.getAllStackTraces()
                .forEach((thread, frames) -> {
                    if (thread.getName()
                            .matches(
                                    "raft-events|.*(StateMachineUpdater|LogAppender|LogWorker).*")) {
                        LOG.warn(
                                "{} is at {}",
                                thread.getName(),
                                Arrays.stream(frames).limit(12).toList());
                    }
                });
    }
}
