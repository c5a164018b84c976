package belt.model;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Null components are unspecified; the defaults are those of swarm-semantics §1.8.
///
/// @param condition default ANY
/// @param delay default 5 s
/// @param maxAttempts 0 = without limit
/// @param window 0 = counts all restarts
public record RestartPolicy(
        @Nullable RestartCondition condition,
        @Nullable Duration delay,
        long maxAttempts,
        @Nullable Duration window) {
    /// Nothing specified.
    public static final RestartPolicy DEFAULT = new RestartPolicy(null, null, 0, null);

    public RestartCondition conditionOrDefault() {
        return condition == null ? RestartCondition.ANY : condition;
    }

    public Duration delayOrDefault() {
        return delay == null ? Duration.ofSeconds(5) : delay;
    }

    /// Whether a task that has ended is never replaced.
    public boolean isNever() {
        return condition == RestartCondition.NONE;
    }

    public RestartPolicy withCondition(@Nullable RestartCondition other) {
        return new RestartPolicy(other, delay, maxAttempts, window);
    }

    public RestartPolicy withDelay(@Nullable Duration other) {
        return new RestartPolicy(condition, other, maxAttempts, window);
    }

    public RestartPolicy withMaxAttempts(long other) {
        return new RestartPolicy(condition, delay, other, window);
    }

    public RestartPolicy withWindow(@Nullable Duration other) {
        return new RestartPolicy(condition, delay, maxAttempts, other);
    }
}
