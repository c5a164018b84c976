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
}
