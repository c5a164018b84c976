package belt.simulator;

import belt.agent.timer.SharedTimer;
import belt.agent.timer.Timer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/// The timer of all simulated nodes. Real nodes have one each, so the heartbeat of one never waits for the status reports
/// of thousands of others. Here a second thread for the long delays has that effect.
final class NodeTimers implements Timer, AutoCloseable {
    private static final Duration LONG = Duration.ofSeconds(1);

    private final SharedTimer reports = new SharedTimer();
    private final SharedTimer heartbeats = new SharedTimer();
    private final AtomicLong latestNanos = new AtomicLong();

    @Override
    public Planned after(Duration delay, Runnable work) {
        if (delay.compareTo(LONG) < 0) {
            return reports.after(delay, work);
        }
        long due = System.nanoTime() + delay.toNanos();
        return heartbeats.after(
                delay,
                () -> {
                    latestNanos.accumulateAndGet(System.nanoTime() - due, Math::max);
                    work.run();
                });
    }

    /// By how much a heartbeat was late, at most. That much silence is the simulator's doing.
    Duration longestDelay() {
        return Duration.ofNanos(latestNanos.get());
    }

    @Override
    public void close() {
        reports.close();
        heartbeats.close();
    }
}
