package belt.raft.pace;

import java.time.Duration;

/// The factor by which this manager's timeouts are longer than configured, from the delays that it has seen. One thread
/// changes it, all may read it.
public final class Slowness {
    /// After failed elections.
    static final int MAX = 16;

    /// After delays alone.
    static final int MAX_FOR_DELAYS = 8;

    /// The factor is halved once it was not needed for so long.
    static final Duration CALM = Duration.ofMinutes(2);

    /// Timeouts are so many times the delays that were seen.
    private static final int MARGIN = 4;

    private final Duration timeout;
    private volatile int factor = 1;
    private long neededNanos;

    /// @param timeout the shortest election timeout as configured
    public Slowness(Duration timeout) {
        this.timeout = timeout;
    }

    public int factor() {
        return factor;
    }

    public Duration stretch(Duration usual) {
        return usual.multipliedBy(factor);
    }

    /// Something came this late; zero if it was on time. However long, one delay only doubles the factor: a machine that was
    /// suspended once is not slow.
    public void delayed(Duration delay, long nowNanos) {
        int now = factor;
        long wanted =
                Math.min(MAX_FOR_DELAYS, Math.ceilDiv(delay.toNanos() * MARGIN, timeout.toNanos()));
        if (wanted > now / 2) {
            set(wanted > now ? now * 2 : now, nowNanos);
        } else if (nowNanos - neededNanos > CALM.toNanos()) {
            set(Math.max(1, now / 2), nowNanos);
        }
    }

    /// Nobody was elected although a majority is there.
    public void electionFailed(long nowNanos) {
        set(Math.min(MAX, factor * 2), nowNanos);
    }

    /// Those who are waited for are gone, not slow.
    public void reset() {
        factor = 1;
    }

    private void set(int next, long nowNanos) {
        factor = next;
        neededNanos = nowNanos;
    }
}
