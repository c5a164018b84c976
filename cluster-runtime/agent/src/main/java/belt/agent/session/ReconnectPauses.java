package belt.agent.session;

import java.time.Duration;

/// The pauses of a node that has no session.
///
/// @param greetAgain between two greetings during an election, when a node stays with a manager: a handshake costs far
///     more
/// @param first after the first attempt that failed; each further one doubles it
/// @param longest the limit of that
/// @param election after the leader has ended. The others need about so long to notice that, and to elect one; nodes that
///     came sooner would take the CPU from them. Each adds up to as much again at random
public record ReconnectPauses(
        Duration greetAgain, Duration first, Duration longest, Duration election) {
    /// The values for production.
    public static final ReconnectPauses DEFAULT =
            new ReconnectPauses(
                    Duration.ofSeconds(1),
                    Duration.ofMillis(100),
                    Duration.ofSeconds(8),
                    Duration.ofMillis(1500));
}
