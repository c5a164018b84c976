package belt.control.dispatcher;

import belt.api.UpgradeMessage.Orders;
import belt.control.upgrade.UpgradeOrders;
import belt.model.NodeId;
import belt.model.StoredResource;
import belt.model.upgrade.WorkerUpgrade;
import belt.store.Store;
import belt.store.View;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Sends each node its part of the stored upgrades. Used only by the dispatcher's thread.
final class UpgradeFeed {

    private final Store store;
    private final Map<NodeId, Session> followers = new HashMap<>();
    private List<StoredResource> stored = List.of();
    private UpgradeOrders orders = UpgradeOrders.NONE;

    UpgradeFeed(Store store) {
        this.store = store;
    }

    /// Also sends empty orders: a node in a trial waits for them.
    void greet(Session session) {
        publish();
        followers.put(session.link.nodeId(), session);
        session.link.send(orders.forNode(session.link.nodeId()));
    }

    void disconnected(Session session) {
        followers.remove(session.link.nodeId(), session);
    }

    /// Looks for changes, and tells the nodes that they concern.
    void publish() {
        UpgradeOrders before = orders;
        if (store.read(this::refresh)) {
            Stream.concat(before.nodes(), orders.nodes())
                    .distinct()
                    .forEach(node -> {
                        Session session = followers.get(node);
                        Orders next = orders.forNode(node);
                        if (session != null && !next.equals(before.forNode(node))) {
                            session.link.send(next);
                        }
                    });
        }
    }

    private boolean refresh(View view) {
        List<StoredResource> current = List.copyOf(view.resources(WorkerUpgrade.KIND));
        if (current.equals(stored)
                && (current.isEmpty()
                        || UpgradeOrders.managersOf(view).equals(orders.managers()))) {
            return false;
        }
        stored = current;
        orders = UpgradeOrders.of(view);
        return true;
    }
}
