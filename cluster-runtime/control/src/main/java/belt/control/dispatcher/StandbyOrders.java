package belt.control.dispatcher;

import belt.api.SessionMessage;
import belt.store.Store;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/// Asks the nodes of a large cluster to keep streams to the other managers. Used only by the dispatcher's thread.
final class StandbyOrders {
    /// Fewer nodes are through their handshakes in a moment.
    static final int MIN_NODES = 500;

    /// The followers get about a hundred handshakes a second each.
    private static final Duration PER_NODE = Duration.ofMillis(8);

    private final Store store;
    private final ManagerDirectory managers;

    private boolean asked;

    StandbyOrders(Store store, ManagerDirectory managers) {
        this.store = store;
        this.managers = managers;
    }

    /// @param all with the new one
    void greet(Session session, Collection<Session> all) {
        if (asked) {
            tell(List.of(session));
        } else {
            managersChanged(all);
        }
    }

    void managersChanged(Collection<Session> all) {
        if (asked || store.read(view -> view.nodes().size()) >= MIN_NODES) {
            asked = true;
            tell(all);
        }
    }

    private void tell(Collection<Session> sessions) {
        int nodes = store.read(view -> view.nodes().size());
        List<SessionMessage.ManagerAddress> followers =
                managers.managers().stream().skip(1).toList();
        var order = new SessionMessage.Standby(followers, PER_NODE.multipliedBy(nodes));
        sessions.forEach(session -> session.link.send(order));
    }
}
