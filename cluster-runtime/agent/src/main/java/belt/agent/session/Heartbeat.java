package belt.agent.session;

import java.time.Duration;

/// When the last message from the manager arrived, and how long it may be silent. Not thread-safe.
final class Heartbeat {
    /// Silent periods after which the stream counts as dead.
    static final int SILENT_PERIODS = 3;

    private long heardNanos = System.nanoTime();
    private long dueNanos = heardNanos;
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

    /// Notes when the next heartbeat is due, and returns the time until then.
    Duration plan() {
        dueNanos = System.nanoTime() + period.toNanos();
        return period;
    }

    /// The planned heartbeat is sent now. The time by which it is late is not the manager's silence: it only answers.
    void sending() {
        long now = System.nanoTime();
        long late = Math.max(0, now - dueNanos);
        heardNanos += Math.min(late, now - heardNanos);
    }

    boolean isDead() {
        return System.nanoTime() - heardNanos > period.toNanos() * SILENT_PERIODS;
    }
}
