package belt.agent.session;

import java.time.Duration;

/// When the last message from the manager arrived, and how long it may be silent. Not thread-safe.
final class Heartbeat {
    /// Silent periods after which the stream counts as dead.
    static final int SILENT_PERIODS = 3;

    private long heardNanos = System.nanoTime();
    private long arrived;
    private boolean delivered;
    private Duration period = Duration.ofSeconds(5);

    void heard() {
        heardNanos = System.nanoTime();
        delivered = true;
    }

    /// A message that waits for a busy node shows as well that the manager is there. Called once a period.
    void arrived(long messages) {
        if (messages != arrived && !delivered) {
            heardNanos = System.nanoTime();
        }
        arrived = messages;
        delivered = false;
    }

    /// Sets the period that the manager requests; zero means none.
    void adopt(Duration spec) {
        if (spec.isPositive()) {
            period = spec;
        }
    }

    Duration period() {
        return period;
    }

    boolean isDead() {
        return System.nanoTime() - heardNanos > period.toNanos() * SILENT_PERIODS;
    }
}
