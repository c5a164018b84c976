package belt.model;

import java.time.Duration;
import java.util.List;

/// A container's health check; zero durations mean the image's or the engine's.
public record Healthcheck(
        List<String> test,
        Duration interval,
        Duration timeout,
        Duration startPeriod,
        Duration startInterval,
        long retries) {
    /// Inherits everything from the image.
    public static final Healthcheck INHERITED =
            new Healthcheck(
                    List.of(), Duration.ZERO, Duration.ZERO, Duration.ZERO, Duration.ZERO, 0);

    public Healthcheck {
        test = List.copyOf(test);
    }
}
