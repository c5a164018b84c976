package belt.control.dispatcher;

import belt.api.NetworkMessage;
import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.EndpointKey;
import belt.api.NetworkMessage.Gateway;
import belt.model.Network;
import belt.model.NetworkAttachment;
import belt.model.NetworkSpec;
import belt.model.ServiceId;
import belt.model.Task;
import belt.store.View;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Tells nodes of the endpoints on their networks: of those of {@link LargeServices} as their {@link PartialNetwork}
/// decides, and of all others, unless an {@link OnDemandNetwork} limits them. Used only by the dispatcher's thread.
final class EndpointFeed {
    /// Tells a node of a network itself.
    interface Networks {
        /// With all that is on it.
        void tellNetwork(Session session, String network, View view);

        void tellSettings(Session session, String network, View view);
    }

    private final Audience audience;
    private final LargeServices large;
    private final Networks networks;
    private final GatewayFeed gateways;
    private final OnDemandNetworks onDemand;

    /// The number of serving endpoints of each service in {@link #whole}.
    private final Map<ServiceId, Integer> serving = new HashMap<>();

    /// The networks whose size has changed since {@link #needsModeChange}.
    private final Set<String> resized = new HashSet<>();

    /// By network and id, those that do not belong to large services.
    private final Map<String, Map<String, Endpoint>> whole = new HashMap<>();

    /// The networks that have endpoints of large services, with these.
    private final Map<String, PartialNetwork> partial = new HashMap<>();

    EndpointFeed(
            Audience audience, LargeServices large, OnDemandNetworks onDemand, Networks networks) {
        this.onDemand = onDemand;
        this.audience = audience;
        this.large = large;
        this.networks = networks;
        this.gateways = new GatewayFeed(audience, onDemand, this::isPairOnIngress);
    }

    private boolean isPairOnIngress(long node, long other) {
        PartialNetwork part = partial.get(audience.ingress());
        return part != null && part.isPair(node, other);
    }

    void clear() {
        whole.clear();
        serving.clear();
        partial.clear();
        gateways.clear();
    }

    boolean isPartial(String network) {
        return partial.containsKey(network);
    }

    boolean isToldToAll(ServiceId service) {
        return whole.values().stream()
                .flatMap(all -> all.values().stream())
                .anyMatch(each -> service.equals(each.service()));
    }

    /// How many endpoints a service has on the partial network where it has most.
    int sizeInPartial(ServiceId service) {
        return partial.values().stream().mapToInt(part -> part.size(service)).max().orElse(0);
    }

    /// The nodes that may send new connections to a task: all that know of it.
    Set<Session> sendersTo(Task task) {
        var senders = new LinkedHashSet<Session>();
        for (NetworkAttachment each : task.attachments()) {
            PartialNetwork part = partial.get(each.network());
            Endpoint known = part == null ? null : part.find(task.id().value());
            senders.addAll(
                    part == null || known == null
                            ? recipients(new EndpointKey(each.network(), task.id().value()))
                            : audience.connected(part.told(known.node())));
        }
        return senders;
    }

    private Collection<Session> recipients(EndpointKey key) {
        OnDemandNetwork network = onDemand.find(key.network());
        if (network == null) {
            return audience.on(key.network());
        }
        Endpoint endpoint = findWhole(key);
        return endpoint == null ? List.of() : network.recipients(endpoint);
    }

    /// Whether a service accepts new connections.
    boolean isServed(ServiceId service) {
        return serving.containsKey(service)
                || partial.values().stream().anyMatch(part -> part.isServed(service));
    }

    private void countServing(@Nullable Endpoint endpoint, int step) {
        if (endpoint != null && endpoint.serving() && endpoint.service() != null) {
            serving.merge(endpoint.service(), step, (a, b) -> a + b == 0 ? null : a + b);
        }
    }

    // ---- endpoints ----

    void put(Endpoint endpoint, View view) {
        EndpointKey key = endpoint.key();
        PartialNetwork part = partOf(endpoint, view);
        Endpoint before = part != null ? part.find(key.id()) : findWhole(key);
        if (endpoint.equals(before)) {
            return;
        }
        if (before != null && before.node() != endpoint.node()) {
            remove(key);
            before = null;
        }
        if (before == null) {
            Session session = count(endpoint, part == null, 1);
            if (session != null) {
                networks.tellNetwork(session, key.network(), view);
            }
        }
        if (part != null) {
            part.put(before, endpoint);
        } else {
            whole.computeIfAbsent(key.network(), _ -> new LinkedHashMap<>())
                    .put(key.id(), endpoint);
            countServing(before, -1);
            countServing(endpoint, 1);
            tellAll(key, endpoint);
        }
        OnDemandNetwork network = onDemand.find(key.network());
        if (network != null) {
            network.put(endpoint, part == null);
        }
    }

    void remove(EndpointKey key) {
        OnDemandNetwork network = onDemand.find(key.network());
        if (network != null) {
            network.remove(key);
        }
        PartialNetwork part = partial.get(key.network());
        Endpoint inPart = part == null ? null : part.remove(key.id());
        Endpoint before = inPart != null ? inPart : removeWhole(key);
        Session session = before == null ? null : count(before, inPart == null, -1);
        if (session != null) {
            audience.now(session).network(key.network(), null);
        }
    }

    private @Nullable Endpoint findWhole(EndpointKey key) {
        return whole.getOrDefault(key.network(), Map.of()).get(key.id());
    }

    private @Nullable Endpoint removeWhole(EndpointKey key) {
        Map<String, Endpoint> all = whole.get(key.network());
        Endpoint before = all == null ? null : all.remove(key.id());
        if (all != null && before != null) {
            if (all.isEmpty()) {
                whole.remove(key.network());
            }
            countServing(before, -1);
            tellAll(key, null);
        }
        return before;
    }

    private void tellAll(EndpointKey key, @Nullable Endpoint endpoint) {
        if (!onDemand.contains(key.network())) {
            audience.on(key.network()).forEach(each -> audience.now(each).endpoint(key, endpoint));
        }
    }

    /// Counts an endpoint for its node.
    ///
    /// @return the node's session if it joins or leaves the network by that
    private @Nullable Session count(Endpoint endpoint, boolean small, int step) {
        String network = endpoint.key().network();
        Audience.Threshold crossed = audience.count(network, endpoint.node(), small, step);
        if (small || crossed.any()) {
            resized.add(network);
        }
        if (!crossed.any() && !crossed.small()) {
            return null;
        }
        place(network, endpoint.node());
        Session session = audience.find(endpoint.node());
        if (!network.equals(audience.ingress())) {
            return crossed.any() ? session : null;
        }
        if (crossed.small()) {
            gateways.hostChanged(endpoint.node());
        }
        return null;
    }

    /// Tells a node of the endpoints that it is to know on a network.
    void tellNetwork(Session session, String network) {
        PendingNetworkUpdate update = audience.now(session);
        PartialNetwork part = partial.get(network);
        if (part != null) {
            part.tellAll(session.nodeNumber);
        }
        OnDemandNetwork subscribed = onDemand.find(network);
        if (subscribed != null) {
            subscribed.sendAll(session);
            return;
        }
        whole.getOrDefault(network, Map.of())
                .values()
                .forEach(each -> update.endpoint(each.key(), each));
    }

    // ---- nodes ----

    /// @param gateway null if the node was removed
    void putGateway(long node, @Nullable Gateway gateway) {
        if (gateways.put(node, gateway)) {
            place(audience.ingress(), node);
            resized.add(audience.ingress());
        }
    }

    void tellGateways(Session session) {
        gateways.greet(session);
    }

    /// Reconsiders what a node receives of each network.
    void place(long node) {
        onDemand.ids().forEach(network -> place(network, node));
        partial.keySet().forEach(network -> place(network, node));
    }

    /// A node with another task or container knows all: that may be a proxy for all tasks, or a database that all call.
    private void place(String network, long node) {
        OnDemandNetwork subscribed = onDemand.find(network);
        if (subscribed != null) {
            subscribed.setLegacy(
                    node, onDemand.callsAll(node, network) && nodesOn(network).contains(node));
        }
        PartialNetwork part = partial.get(network);
        if (part == null) {
            return;
        }
        if (nodesOn(network).contains(node)) {
            boolean hasOther =
                    !network.equals(audience.ingress()) && audience.hasSmall(network, node);
            part.place(node, hasOther);
        } else {
            part.leave(node);
        }
    }

    private Set<Long> nodesOn(String network) {
        return network.equals(audience.ingress()) ? gateways.nodes() : audience.hosts(network);
    }

    // ---- on-demand networks ----

    /// Makes the next {@link #needsModeChange} check every network.
    void reviewModes(View view) {
        view.networks().forEach(each -> resized.add(each.id()));
    }

    /// Whether a network has to switch to or from on-demand.
    boolean needsModeChange(View view) {
        boolean needed =
                resized.stream()
                        .flatMap(id -> view.network(id).stream())
                        .anyMatch(network -> {
                            boolean current = onDemand.contains(network.id());
                            return qualifies(network, current) != current;
                        });
        resized.clear();
        return needed;
    }

    private boolean qualifies(Network network, boolean current) {
        int size = whole.getOrDefault(network.id(), Map.of()).size();
        return onDemand.qualifies(network, nodesOn(network.id()).size(), size, current)
                && mayBePartial(network);
    }

    /// Creates the on-demand networks after all endpoints and nodes have been read.
    ///
    /// @param former the networks that were on-demand before
    void openOnDemand(View view, Set<String> former) {
        onDemand.missed().retain(former);
        for (Network each : view.networks()) {
            String id = each.id();
            if (qualifies(each, former.contains(id))) {
                var network =
                        new OnDemandNetwork(
                                id, audience, each.spec().ingress() ? gateways.replies() : null);
                onDemand.put(id, network);
                nodesOn(id).forEach(node -> network.setLegacy(node, onDemand.callsAll(node, id)));
                whole.getOrDefault(id, Map.of())
                        .values()
                        .forEach(endpoint -> network.put(endpoint, true));
                PartialNetwork part = partial.get(id);
                if (part != null) {
                    part.endpoints().forEach(endpoint -> network.put(endpoint, false));
                }
            }
        }
        gateways.pruneReplies();
    }

    /// Keeps the reply paths to the nodes that cannot learn that a network has just become on-demand.
    void switched(String network, List<Session> connected) {
        onDemand.missed()
                .begin(network, nodesOn(network), connected)
                .forEach(node -> place(network, node));
    }

    void restoreGateways(long node, List<Long> known) {
        gateways.restore(node, known);
    }

    // ---- large services ----

    /// Answers with the next update.
    void find(Session session, NetworkMessage.FindAddresses question) {
        PartialNetwork part = partial.get(question.network());
        if (part == null) {
            return;
        }
        for (String address : question.addresses()) {
            // a task waits, and then its peer: neither node waits for its turn
            audience.connected(part.introduce(session.nodeNumber, address)).forEach(audience::now);
        }
    }

    NetworkMessage.FoundName find(Session session, NetworkMessage.FindName question) {
        PartialNetwork part = partial.get(question.network());
        return new NetworkMessage.FoundName(
                question.number(),
                part == null ? List.of() : part.resolve(session.nodeNumber, question.name()));
    }

    /// Brings the subsets up to date, and ends partial networks that have no large service left.
    ///
    /// @param atOnce also the subsets of services that are only starting
    void balance(View view, boolean atOnce) {
        for (String network : List.copyOf(partial.keySet())) {
            PartialNetwork part = Objects.requireNonNull(partial.get(network));
            if (part.isEmpty()) {
                makeWhole(network, part, view);
            } else {
                part.balance(System.nanoTime(), atOnce, id -> large.size(id, view));
            }
        }
    }

    /// Where an endpoint is kept if it is one of a large service.
    private @Nullable PartialNetwork partOf(Endpoint endpoint, View view) {
        ServiceId service = endpoint.service();
        String network = endpoint.key().network();
        if (service == null || !large.contains(service) || findWhole(endpoint.key()) != null) {
            return null;
        }
        PartialNetwork part = partial.get(network);
        return part != null || view.network(network).filter(EndpointFeed::mayBePartial).isEmpty()
                ? part
                : makePartial(network, view);
    }

    /// Nodes ask only for IPv4 addresses.
    private static boolean mayBePartial(Network network) {
        return network.spec().driver().equals(NetworkSpec.OVERLAY)
                && network.subnets().stream().noneMatch(each -> each.range().contains(":"));
    }

    private PartialNetwork makePartial(String network, View view) {
        boolean ingress = network.equals(audience.ingress());
        var part = new PartialNetwork(new Sender(ingress), ingress);
        partial.put(network, part);
        nodesOn(network).forEach(node -> place(network, node));
        audience.on(network).forEach(session -> networks.tellSettings(session, network, view));
        return part;
    }

    private void makeWhole(String network, PartialNetwork former, View view) {
        partial.remove(network);
        for (Session session : audience.on(network)) {
            networks.tellSettings(session, network, view);
            if (network.equals(audience.ingress())) {
                former.told(session.nodeNumber).forEach(other -> gateways.review(session, other));
            }
        }
    }

    private final class Sender implements PartialNetwork.Sender {
        private final boolean ingress;

        Sender(boolean ingress) {
            this.ingress = ingress;
        }

        @Override
        public void endpoint(long node, EndpointKey key, @Nullable Endpoint endpoint) {
            Session session = audience.find(node);
            if (session != null) {
                audience.inTurn(session).endpoint(key, endpoint);
            }
        }

        @Override
        public void serving(long node, Endpoint endpoint) {
            Session session = audience.find(node);
            if (session != null) {
                audience.inTurn(session).serving(endpoint);
            }
        }

        @Override
        public void withdraw(long node, EndpointKey key) {
            Session session = audience.find(node);
            if (session != null) {
                audience.inTurn(session).withdraw(key);
            }
        }

        @Override
        public void pair(long node, long other) {
            Session session = audience.find(node);
            if (session != null && ingress) {
                gateways.review(session, other);
            }
        }
    }
}
