package belt.control.dispatcher;

import belt.api.SessionMessage;
import belt.model.Cluster;
import belt.model.Role;
import belt.store.Store;
import belt.store.View;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Asks the nodes of a large cluster to keep streams to the other managers. Used only by the dispatcher's thread.
final class StandbyOrders {
    /// Fewer nodes are through their handshakes in a moment.
    static final int MIN_NODES = 500;

    /// The followers get about a hundred handshakes a second each.
    private static final Duration PER_NODE = Duration.ofMillis(8);

    private final Store store;
    private final ManagerDirectory managers;

    private final Set<Session> unconfirmed = new HashSet<>();
    private List<SessionMessage.ManagerAddress> followers = List.of();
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

    /// The time that all nodes need to connect to one manager; zero for a small cluster.
    static Duration crowdTime(int nodes) {
        return nodes < MIN_NODES ? Duration.ZERO : PER_NODE.multipliedBy(nodes);
    }

    void confirmed(Session session, SessionMessage.Standby order) {
        if (order.managers().containsAll(followers)) {
            unconfirmed.remove(session);
        }
    }

    void disconnected(Session session) {
        unconfirmed.remove(session);
    }

    /// The number of nodes that are still opening their streams.
    int unconfirmed() {
        return unconfirmed.size();
    }

    private void tell(Collection<Session> sessions) {
        int nodes = store.read(view -> view.nodes().size());
        followers =
                managers.managers().stream()
                        .skip(1)
                        .filter(each -> store.read(view -> isLasting(view, each)))
                        .toList();
        var order = new SessionMessage.Standby(followers, PER_NODE.multipliedBy(nodes));
        sessions.forEach(session -> session.link.send(order));
        if (followers.isEmpty()) {
            unconfirmed.clear();
        } else {
            unconfirmed.addAll(sessions);
        }
    }

    /// A stream would be closed again when the manager's demotion or a CA rotation ends.
    private static boolean isLasting(View view, SessionMessage.ManagerAddress manager) {
        Cluster cluster = view.cluster();
        return (cluster == null || cluster.rotation() == null)
                && view.node(manager.nodeId())
                        .filter(node -> node.spec().role() == Role.MANAGER)
                        .isPresent();
    }
}
