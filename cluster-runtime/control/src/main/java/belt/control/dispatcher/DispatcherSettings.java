package belt.control.dispatcher;

import java.time.Duration;

/// The time limits of the dispatcher.
///
/// @param graceBeats how many heartbeat periods a node may be silent before it is DOWN (swarm-semantics §4.1: 3)
/// @param window how operations are batched under load, so that a node gets one message and not ten
/// @param orphanAfter how long a node is DOWN before its tasks become ORPHANED
/// @param linger how long a task that is to stop may finish its requests once it gets no new ones
public record DispatcherSettings(
        int graceBeats, Duration window, Duration orphanAfter, Duration linger) {
    /// The values for production.
    public static final DispatcherSettings DEFAULT =
            new DispatcherSettings(
                    3, Duration.ofMillis(4), Duration.ofHours(24), Duration.ofSeconds(1));
}
