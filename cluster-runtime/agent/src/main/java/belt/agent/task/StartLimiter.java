package belt.agent.task;

import java.util.concurrent.Semaphore;

/// Limits how many containers or processes are created or started concurrently. Measured: 100 containers take 16.8 s at
/// 4 at once, 13.9 s at 8, 10.9 s at 16; more than 16 gains nothing.
public final class StartLimiter {
    /// The limit at which a node's engine performs best.
    public static final int DEFAULT_LIMIT = 16;

    private final Semaphore permits;

    public StartLimiter(int atOnce) {
        permits = new Semaphore(atOnce, true);
    }

    /// Runs the work once a slot is free.
    public <T> T within(Work<T> work) throws InterruptedException {
        permits.acquire();
        try {
            return work.run();
        } finally {
            permits.release();
        }
    }

    /// Work that may be interrupted.
    @FunctionalInterface
    public interface Work<T> {
        T run() throws InterruptedException;
    }
}
