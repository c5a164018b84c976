package belt.model.scale;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// A {@link ScalingPolicy} with its targets resolved against the resources of the service's tasks.
///
/// @param min the fewest replicas, 1 or more
/// @param max the most
/// @param nanoCpus what a task shall use on average, in billionths of a processor; 0 = does not count
/// @param memoryBytes likewise
/// @param upAfter how long the load must be too high
/// @param downAfter how long it must be too low
public record Autoscale(
        long min, long max, long nanoCpus, long memoryBytes, Duration upAfter, Duration downAfter) {
    /// A label is this and one of the {@link #KEYS}.
    public static final String PREFIX = "belt.autoscale.";

    public static final List<String> KEYS =
            List.of("min", "max", "cpus", "memory", "up_after", "down_after");

    /// By this fraction the use may miss its target without a change.
    public static final double TOLERANCE = 0.1;

    private static final Duration MAX_PERIOD = Duration.ofSeconds(10);

    /// What a task's spec grants of one resource; 0 = not set.
    public record Grant(long reservation, long limit) {}

    /// The nearest number within the bounds. None stays none: the service was stopped on purpose.
    public long bounded(long replicas) {
        return replicas == 0 ? 0 : Math.clamp(replicas, min, max);
    }

    /// How long one measurement lasts.
    public Duration period() {
        return Duration.ofSeconds(Math.min(upAfter.toSeconds() / 3, MAX_PERIOD.toSeconds()));
    }

    /// `2 to 10`.
    public String range() {
        return min + " to " + max;
    }

    /// Billionths of a processor as a number of processors: `0.25`.
    public static String cpusText(long nanoCpus) {
        return String.format(
                Locale.ROOT,
                nanoCpus > 0 && nanoCpus < 10_000_000 ? "%.3f" : "%.2f",
                nanoCpus / 1e9);
    }
}
