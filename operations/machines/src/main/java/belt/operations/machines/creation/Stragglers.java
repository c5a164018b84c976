package belt.operations.machines.creation;

import java.time.Duration;
import java.time.Instant;

/// Decides when to stop waiting for the last machines of an order. After each arrival, the missing machines get their share of the timeout:
/// all of it if none has arrived, and a tenth if one in ten is missing. Not thread-safe.
public final class Stragglers {
    private final Duration timeout;
    private final Duration minimum;
    private int missing = -1;
    private Instant lastArrival = Instant.MIN;

    /// @param minimum the shortest wait after an arrival
    public Stragglers(Duration timeout, Duration minimum) {
        this.timeout = timeout;
        this.minimum = minimum;
    }

    /// Records the result of a poll.
    ///
    /// @param expected when the missing machines are due; their share does not begin earlier
    public boolean areOverdue(int stillMissing, int total, Instant expected, Instant now) {
        if (stillMissing != missing) {
            missing = stillMissing;
            lastArrival = now;
        }
        Duration waited =
                Duration.between(expected.isAfter(lastArrival) ? expected : lastArrival, now);
        return missing == 0
                || (waited.compareTo(minimum) >= 0
                        && waited.compareTo(timeout.multipliedBy(missing).dividedBy(total)) >= 0);
    }
}
