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

    public Healthcheck withTest(List<String> other) {
        return new Healthcheck(other, interval, timeout, startPeriod, startInterval, retries);
    }

    public Healthcheck withInterval(Duration other) {
        return new Healthcheck(test, other, timeout, startPeriod, startInterval, retries);
    }

    public Healthcheck withTimeout(Duration other) {
        return new Healthcheck(test, interval, other, startPeriod, startInterval, retries);
    }

    public Healthcheck withStartPeriod(Duration other) {
        return new Healthcheck(test, interval, timeout, other, startInterval, retries);
    }

    public Healthcheck withStartInterval(Duration other) {
        return new Healthcheck(test, interval, timeout, startPeriod, other, retries);
    }

    public Healthcheck withRetries(long other) {
        return new Healthcheck(test, interval, timeout, startPeriod, startInterval, other);
    }
}
