package belt.agent.session;

import belt.api.SessionMessage.ManagerAddress;
import java.time.Duration;

/// Opens streams to managers.
@FunctionalInterface
public interface Connector {
    /// Starts connecting and returns at once. Exactly one of {@link LinkListener#opened} and
    /// {@link LinkListener#closed} follows, and `closed` once after `opened`.
    ///
    /// @param timeout after which the attempt is of no use any more
    void connect(ManagerAddress manager, Duration timeout, LinkListener listener);

    /// Takes back the stream or unfinished handshake of a listener that has no session and expects no reply on it.
    ///
    /// @return whether it is kept for the next attempt; otherwise the caller closes it
    default boolean takeBack(LinkListener listener) {
        return false;
    }

    /// Whether either side has rejected the other's certificate since the last call.
    default boolean pollRejection() {
        return false;
    }
}
