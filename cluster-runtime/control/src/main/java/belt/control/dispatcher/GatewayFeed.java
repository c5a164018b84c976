package belt.control.dispatcher;

import belt.api.NetworkMessage.Gateway;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Tells nodes of the other nodes through which clients of published ports reach their tasks. Used only by the
/// dispatcher's thread.
final class GatewayFeed {
    /// Whether two nodes know of each other's tasks of large services on the ingress network.
    interface Pairs {
        boolean contains(long node, long other);
    }

    private final Audience audience;
    private final Pairs pairs;
    private final Map<Long, Gateway> gateways = new LinkedHashMap<>();

    GatewayFeed(Audience audience, Pairs pairs) {
        this.audience = audience;
        this.pairs = pairs;
    }

    void clear() {
        gateways.clear();
    }

    /// The numbers of all nodes.
    Set<Long> nodes() {
        return gateways.keySet();
    }

    /// @param gateway null if the node was removed
    /// @return whether that is a change
    boolean put(long node, @Nullable Gateway gateway) {
        Gateway told = gateway == null ? gateways.remove(node) : gateways.put(node, gateway);
        if (Objects.equals(gateway, told)) {
            return false;
        }
        for (Session session : audience.all()) {
            if (needs(session, node)) {
                audience.now(session).gateway(node, gateway);
            }
        }
        return true;
    }

    /// Tells a node without state of those that it needs.
    void greet(Session session) {
        gateways.forEach((node, gateway) -> {
            if (needs(session, node)) {
                audience.now(session).gateway(node, gateway);
            }
        });
    }

    /// Tells a node of another, or to forget it.
    void review(Session session, long node) {
        audience.now(session).gateway(node, needs(session, node) ? gateways.get(node) : null);
    }

    void reviewAll(Session session) {
        nodes().forEach(node -> review(session, node));
    }

    /// Nodes with tasks on the ingress network send replies back through all that know of these. Each node must also have its own
    /// entry, since the others' replies carry its MAC address.
    private boolean needs(Session session, long gateway) {
        return session.nodeNumber == gateway
                || audience.hasSmall(audience.ingress(), session.nodeNumber)
                || pairs.contains(session.nodeNumber, gateway);
    }
}
