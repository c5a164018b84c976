package belt.provision.ssh;

import belt.core.StopRequest;
import java.time.Duration;
import java.util.function.Consumer;

/// How long belt waits for its own work on a machine that is slow.
///
/// @param timeout the operator's `--timeout`
/// @param onSlow receives a line that says what is waited for, from any thread
/// @param stop ends a wait that has become unusually long
public record Patience(Duration timeout, Consumer<String> onSlow, StopRequest stop) {
    /// The default of `--timeout`, without messages.
    public static final Patience DEFAULT =
            new Patience(Duration.ofMinutes(10), _ -> {}, StopRequest.NEVER);

    /// What any work gets: a short `--timeout` that is meant for another wait must not break a step off.
    public static final Duration MIN_TIMEOUT = Duration.ofSeconds(20);

    /// The timeout, or this time if it is longer.
    public Duration atLeast(Duration time) {
        return timeout.compareTo(time) > 0 ? timeout : time;
    }
}
