package belt.model;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// How an update is rolled out; the same for rollbacks.
///
/// @param parallelism tasks updated at once; 0 = all
/// @param delay between two batches
/// @param failureAction default PAUSE
/// @param monitor how long a new task is watched; null = 5 s
/// @param maxFailureRatio 0…1
/// @param order default STOP_FIRST
public record UpdateConfig(
        long parallelism,
        Duration delay,
        @Nullable FailureAction failureAction,
        @Nullable Duration monitor,
        double maxFailureRatio,
        @Nullable UpdateOrder order) {
    public static final Duration DEFAULT_MONITOR = Duration.ofSeconds(5);

    /// Swarm's own default: one at a time.
    public static final UpdateConfig DEFAULT =
            new UpdateConfig(1, Duration.ZERO, null, null, 0, null);

    public FailureAction failureActionOrDefault() {
        return failureAction == null ? FailureAction.PAUSE : failureAction;
    }

    public UpdateOrder orderOrDefault() {
        return order == null ? UpdateOrder.STOP_FIRST : order;
    }

    public UpdateConfig withParallelism(long other) {
        return new UpdateConfig(other, delay, failureAction, monitor, maxFailureRatio, order);
    }

    public UpdateConfig withDelay(Duration other) {
        return new UpdateConfig(parallelism, other, failureAction, monitor, maxFailureRatio, order);
    }

    public UpdateConfig withFailureAction(@Nullable FailureAction other) {
        return new UpdateConfig(parallelism, delay, other, monitor, maxFailureRatio, order);
    }

    public UpdateConfig withMonitor(@Nullable Duration other) {
        return new UpdateConfig(parallelism, delay, failureAction, other, maxFailureRatio, order);
    }

    public UpdateConfig withMaxFailureRatio(double other) {
        return new UpdateConfig(parallelism, delay, failureAction, monitor, other, order);
    }

    public UpdateConfig withOrder(@Nullable UpdateOrder other) {
        return new UpdateConfig(parallelism, delay, failureAction, monitor, maxFailureRatio, other);
    }
}
