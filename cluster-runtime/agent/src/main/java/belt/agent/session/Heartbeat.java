package belt.agent.session;

import java.time.Duration;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/// When the last message from the manager arrived, and how long it may be silent. Not thread-safe.
final class Heartbeat {
    /// Silent periods after which the stream counts as dead.
    static final int SILENT_PERIODS = 3;

    /// A period has so many moments at which nodes send.
    private static final int MOMENTS = 20;

    private final LongSupplier nanos;
    private final InstantSource clock;
    private long heardNanos;
    private long dueNanos;
    private long busyUntilNanos;
    private long arrived;
    private boolean delivered;
    private Duration period = Duration.ofSeconds(5);

    Heartbeat(LongSupplier nanos, InstantSource clock) {
        this.nanos = nanos;
        this.clock = clock;
        this.heardNanos = nanos.getAsLong();
        this.dueNanos = heardNanos;
        this.busyUntilNanos = heardNanos;
    }

    void heard() {
        heardNanos = nanos.getAsLong();
        delivered = true;
    }

    /// A message that waits for a busy node shows as well that the manager is there. Called once a period.
    void arrived(long messages) {
        if (messages != arrived && !delivered) {
            heardNanos = nanos.getAsLong();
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

    /// Notes when the next heartbeat is due, and returns the time until then. It is sent a little early, together with those of other nodes
    /// whose clocks agree: waking up costs the leader several times as much as answering.
    Duration plan() {
        Duration delay =
                period.minusMillis(clock.millis() % Math.max(1, period.toMillis() / MOMENTS));
        dueNanos = nanos.getAsLong() + delay.toNanos();
        return delay;
    }

    /// The planned heartbeat is sent now. The time by which it is late is not the manager's silence: it only answers.
    void sending() {
        long now = nanos.getAsLong();
        long late = Math.max(0, now - dueNanos);
        heardNanos += Math.min(late, now - heardNanos);
    }

    /// Tolerates silence for this long: a new leader is still receiving the other nodes.
    void expectBusy(Duration time) {
        busyUntilNanos = nanos.getAsLong() + time.toNanos();
    }

    boolean isDead() {
        return nanos.getAsLong() - busyUntilNanos >= 0
                && nanos.getAsLong() - heardNanos > period.toNanos() * SILENT_PERIODS;
    }
}
