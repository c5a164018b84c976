package belt.control.dispatcher;

import belt.api.NetworkMessage.Gateway;
import java.util.LinkedHashMap;
import java.util.List;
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

    /// In nodes.
    static final int MAX_FULL_MESH = 200;

    private final Audience audience;
    private final Pairs pairs;
    private final Map<Long, Gateway> gateways = new LinkedHashMap<>();

    private final OnDemandNetworks onDemand;
    private final ReplyGateways replies = new ReplyGateways(this::replyChanged);

    GatewayFeed(Audience audience, OnDemandNetworks onDemand, Pairs pairs) {
        this.onDemand = onDemand;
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
        boolean wasSmall = isSmall();
        boolean knewAll = knowsAll(node);
        Gateway told = gateway == null ? gateways.remove(node) : gateways.put(node, gateway);
        if (Objects.equals(gateway, told)) {
            return false;
        }
        boolean resized =
                wasSmall != isSmall() && gateways.values().stream().anyMatch(Gateway::isExposed);
        for (Session session : audience.all()) {
            if (knewAll || resized || needs(session, node)) {
                review(session, node);
            }
            if (resized || (session.nodeNumber == node && knewAll != knowsAll(node))) {
                nodes().forEach(other -> review(session, other));
            }
        }
        return true;
    }

    /// Tells a node without state of those that it needs.
    void greet(Session session) {
        long own = session.nodeNumber;
        boolean host = isHost(own);
        gateways.forEach((node, gateway) -> {
            if (host ? needs(session, node) : areAlwaysPaired(own, node)) {
                audience.now(session).gateway(node, gateway);
            }
        });
    }

    /// Tells a node of another, or to forget it.
    void review(Session session, long node) {
        audience.now(session).gateway(node, needs(session, node) ? gateways.get(node) : null);
    }

    /// A node has started its first task of a small service on the ingress network, or ended its last one.
    void hostChanged(long host) {
        if (!isHost(host)) {
            replies.remove(host);
        }
        Session session = audience.find(host);
        if (session != null && !onDemand.contains(audience.ingress())) {
            nodes().forEach(node -> review(session, node));
        }
    }

    private boolean isHost(long node) {
        return audience.hasSmall(audience.ingress(), node);
    }

    ReplyGateways replies() {
        return replies;
    }

    void pruneReplies() {
        replies.retain(host -> onDemand.contains(audience.ingress()) && isHost(host));
    }

    /// Keeps the gateways that a node received from an earlier leader. They forward clients even while their beltd is not connected.
    void restore(long host, List<Long> known) {
        if (isHost(host)) {
            replies.add(host, known.stream().filter(gateways::containsKey).toList());
        }
    }

    private void replyChanged(long host, long gateway) {
        Session session = audience.find(host);
        if (session != null) {
            audience.inTurn(session)
                    .gateway(gateway, needs(session, gateway) ? gateways.get(gateway) : null);
        }
    }

    /// Nodes with tasks on the ingress network send replies back through all that know of these. Each node must also have its own
    /// entry, since the others' replies carry its MAC address.
    private boolean needs(Session session, long gateway) {
        return areAlwaysPaired(session.nodeNumber, gateway)
                || (isHost(session.nodeNumber)
                        && (!onDemand.contains(audience.ingress())
                                || replies.contains(session.nodeNumber, gateway)));
    }

    private boolean areAlwaysPaired(long node, long other) {
        return node == other || pairs.contains(node, other) || knowsAll(node) || knowsAll(other);
    }

    /// Whether a node has tunnels even to those with which it shares no network. Its trial and the probes after a join test these, and
    /// the routing mesh reaches its processes through them.
    private boolean knowsAll(long node) {
        Gateway gateway = gateways.get(node);
        return gateway != null && (gateway.isOnTrial() || (gateway.isExposed() && isSmall()));
    }

    private boolean isSmall() {
        return gateways.size() <= MAX_FULL_MESH;
    }
}
