package belt.model.state;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/// Why an attempt to get a certificate failed. Each cause has its own backoff.
public enum AcmeFailure {
    /// The host name does not lead to the cluster. The CA was not asked.
    NAME(Duration.ofSeconds(10), Duration.ofMinutes(2)),
    /// The CA did not answer, or has trouble of its own. The order stands.
    UNAVAILABLE(Duration.ofSeconds(10), Duration.ofMinutes(30)),
    /// The CA wants fewer requests. The order stands.
    LIMITED(Duration.ofMinutes(1), Duration.ofHours(6)),
    /// The order is lost. These pauses make five attempts in the first hour.
    REFUSED(Duration.ofMinutes(2), Duration.ofHours(6));

    private static final int MAX_DOUBLINGS = 20;

    private final Duration first;
    private final Duration longest;

    AcmeFailure(Duration first, Duration longest) {
        this.first = first;
        this.longest = longest;
    }

    /// @param earlier how many such failures came before this one
    public Duration pause(int earlier) {
        return Collections.min(
                List.of(first.multipliedBy(1L << Math.min(earlier, MAX_DOUBLINGS)), longest));
    }
}
