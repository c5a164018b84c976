package belt.agent.task;

import belt.core.Deadline;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/// Limits how many containers or processes are created or started concurrently. Measured: 100 containers take 16.8 s at
/// 4 at once, 13.9 s at 8, 10.9 s at 16; more than 16 gains nothing.
///
/// Starts that hang, as on a dead network mount, must not block all others. So they lose their slots when none has become free for a
/// minute. The monitor guards the holders and that deadline.
public final class StartLimiter {
    /// The limit at which a node's engine performs best.
    public static final int DEFAULT_LIMIT = 16;

    /// How long an interrupt waits for a launch that hangs.
    private static final Duration LAUNCH_TIMEOUT = Duration.ofMinutes(1);

    private final Semaphore permits;
    private final Duration patience;
    private final Set<Object> holders = new HashSet<>();
    private volatile Deadline standstill;

    public StartLimiter(int atOnce) {
        this(atOnce, Duration.ofMinutes(1));
    }

    StartLimiter(int atOnce, Duration patience) {
        this.permits = new Semaphore(atOnce, true);
        this.patience = patience;
        this.standstill = Deadline.in(patience);
    }

    /// Runs the work once a slot is free.
    public <T> T within(Work<T> work) throws InterruptedException {
        while (!permits.tryAcquire(standstill.left().toNanos(), TimeUnit.NANOSECONDS)) {
            releaseHanging();
        }
        Object holder = hold();
        try {
            return work.run();
        } finally {
            release(holder);
        }
    }

    private synchronized Object hold() {
        var holder = new Object();
        holders.add(holder);
        standstill = Deadline.in(patience);
        return holder;
    }

    private synchronized void release(Object holder) {
        if (holders.remove(holder)) {
            permits.release();
        }
    }

    private synchronized void releaseHanging() {
        if (standstill.passed()) {
            standstill = Deadline.in(patience);
            permits.release(holders.size());
            holders.clear();
        }
    }

    /// Like {@link #within}, for work that starts a container or process. Once that work has begun, an interrupt takes effect only
    /// after it. An abandoned launch would continue unseen, and the stop that caused the interrupt would find nothing to stop.
    public <T> T launch(Work<T> work) throws InterruptedException {
        return within(() -> {
            var launch = new FutureTask<>(work::run);
            Thread thread = Thread.ofVirtual().name("launch").start(launch);
            try {
                return launch.get();
            } catch (InterruptedException e) {
                awaitEnd(thread);
                throw e;
            } catch (ExecutionException e) {
                throw e.getCause() instanceof RuntimeException cause
                        ? cause
                        : new IllegalStateException(e.getCause());
            }
        });
    }

    private static void awaitEnd(Thread launch) {
        Deadline deadline = Deadline.in(LAUNCH_TIMEOUT);
        while (launch.isAlive() && !deadline.passed()) {
            try {
                launch.join(deadline.left());
            } catch (InterruptedException _) {
                // The caller already reports an interrupt.
            }
        }
        launch.interrupt();
    }

    /// Work that may be interrupted.
    @FunctionalInterface
    public interface Work<T> {
        T run() throws InterruptedException;
    }
}
