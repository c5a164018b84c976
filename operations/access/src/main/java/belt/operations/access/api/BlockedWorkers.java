package belt.operations.access.api;

import belt.client.link.Link;
import belt.client.link.Route;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Saves a pipeline that reaches only the managers from waiting for a timeout at every worker. The object's lock guards its state.
public final class BlockedWorkers {
    /// One silent worker may just be down.
    private static final int ENOUGH_TIMEOUTS = 2;

    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(2);

    private final List<String> managers;
    private final InstantSource clock;
    private final Map<String, Instant> retryAt = new HashMap<>();
    private boolean anyAnswered;

    /// @param managers their names; if empty, no machine is ever skipped
    public BlockedWorkers(List<String> managers, InstantSource clock) {
        this.managers = managers;
        this.clock = clock;
    }

    Link open(String machine, Route.Direct connection) throws IOException {
        if (managers.isEmpty() || managers.contains(machine)) {
            return connection.open();
        }
        if (isBlocked(machine)) {
            throw new SocketTimeoutException("only the managers are reachable");
        }
        try {
            Link link = connection.open();
            synchronized (this) {
                anyAnswered = true;
            }
            return link;
        } catch (SocketTimeoutException e) {
            synchronized (this) {
                retryAt.put(machine, clock.instant().plus(RETRY_INTERVAL));
            }
            throw e;
        }
    }

    private synchronized boolean isBlocked(String machine) {
        retryAt.values().removeIf(clock.instant()::isAfter);
        return !anyAnswered && (retryAt.containsKey(machine) || retryAt.size() >= ENOUGH_TIMEOUTS);
    }
}
