package belt.control.dispatcher;

import belt.api.NetworkMessage;
import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.EndpointKey;
import belt.api.NetworkMessage.NetworkService;
import belt.api.NetworkMessage.ServiceKey;
import belt.api.NetworkMessage.Subscribe;
import belt.api.NetworkMessage.Subscriptions;
import belt.model.AttachedContainer;
import belt.model.Cluster;
import belt.model.Network;
import belt.model.NetworkAttachment;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.TunnelPolicy;
import belt.model.route.ProxyLabels;
import belt.store.Change;
import belt.store.Store;
import belt.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends each node the state of the networks that it needs: those of its tasks, and the ingress network, through which
/// every node accepts client connections. The cost of a change is proportional to its size, for each node that it
/// concerns; the endpoints of {@link LargeServices} concern only some. Used only by the dispatcher's thread.
final class NetworkFeed implements EndpointFeed.Networks {
    private static final Logger LOG = LoggerFactory.getLogger(NetworkFeed.class);

    private final Store store;
    private final Topology topology = new Topology();
    private final FallbackTasks fallbacks = new FallbackTasks();
    private final LargeServices large;
    private final Audience audience;
    private final ServiceFeed services;
    private final EndpointFeed endpoints;
    private final OnDemandNetworks onDemand;
    private final SubscriptionReplies replies = new SubscriptionReplies();

    /// False until the first {@link #open}, which finds the modes that an earlier leader has already sent.
    private boolean opened;

    /// @param queue takes the sessions whose update may wait, and calls {@link #send} for each in its turn
    NetworkFeed(
            Store store,
            LargeServices.Limits limits,
            OnDemandNetworks.Limits networkLimits,
            Consumer<Session> queue) {
        this.onDemand = new OnDemandNetworks(networkLimits);
        this.store = store;
        this.large = new LargeServices(limits);
        this.audience = new Audience(queue);
        this.services = new ServiceFeed(audience, onDemand);
        this.endpoints = new EndpointFeed(audience, large, onDemand, this);
    }

    /// Rereads the whole state.
    void open() {
        List<Session> sessions = audience.clear();
        endpoints.clear();
        services.clear();
        topology.clear();
        fallbacks.clear();
        store.read(view -> {
            view.nodes().forEach(node -> topology.changed(null, node));
            audience.ingress(ingress(view));
            large.open(view);
            Map<String, OnDemandNetwork> former = onDemand.reset(view);
            view.tasks().forEach(task -> taskChanged(null, task, view));
            view.attachedContainers().forEach(each -> attachedChanged(null, each, view));
            view.nodes().forEach(node -> gatewayChanged(node.number(), node));
            endpoints.openOnDemand(view, former.keySet());
            for (String id : onDemand.ids()) {
                if (opened && !former.containsKey(id)) {
                    endpoints.switched(id, sessions);
                }
            }
            opened = true;
            view.services().forEach(service -> services.changed(service, view));
            former.forEach((id, old) ->
                    Optional.ofNullable(onDemand.find(id)).ifPresent(each -> each.inherit(old)));
            endpoints.balance(view, true);
            sessions.forEach(session -> greet(session, view));
            return true;
        });
    }

    private static String ingress(View view) {
        return view.ingress().map(Network::id).orElse("");
    }

    /// Starts to update a connected node: it receives everything that it needs, and from then on every change.
    void greet(Session session, Node node) {
        session.nodeNumber = node.number();
        if (onDemand.missed().connected(session)) {
            endpoints.place(node.number());
        }
        store.read(view -> {
            greet(session, view);
            return true;
        });
    }

    /// Restores the subscriptions of a node before {@link #greet}, so that its first update removes nothing that is in use.
    void restore(long node, Subscriptions subscriptions) {
        for (NetworkService service : subscriptions.services()) {
            OnDemandNetwork network = onDemand.find(service.key().network());
            if (network != null) {
                network.restore(node, service);
            }
        }
        OnDemandNetwork ingress = onDemand.find(audience.ingress());
        if (ingress != null) {
            subscriptions.published().forEach(service -> ingress.enter(node, service));
            endpoints.restoreGateways(node, subscriptions.gateways());
        }
    }

    /// Sends the nodes at both ends of a call to each other. A task is waiting, so their updates bypass the queue.
    void subscribe(Session session, Subscribe request) {
        ServiceKey key = request.service();
        OnDemandNetwork network = onDemand.find(key.network());
        var nodes = new ArrayList<>(List.of(session));
        if (network != null && key.network().equals(audience.ingress())) {
            nodes.addAll(audience.connected(network.enter(session.nodeNumber, key.service())));
            services.tellPorts(session, key.service());
        } else if (network != null) {
            nodes.addAll(
                    audience.connected(
                            network.call(session.nodeNumber, key.service(), request.target())));
        }
        nodes.forEach(audience::now);
        replies.add(session, request.number(), nodes, System.nanoTime());
    }

    private void greet(Session session, View view) {
        audience.add(session);
        audience.now(session).beginAnew();
        if (!audience.ingress().isEmpty()) {
            tellNetwork(session, audience.ingress(), view);
        }
        audience.networksOf(session.nodeNumber).forEach(each -> tellNetwork(session, each, view));
        services.tellPorts(session);
        endpoints.tellGateways(session);
    }

    void disconnected(Session session) {
        audience.remove(session);
        if (audience.find(session.nodeNumber) == null && onDemand.missed().disconnected(session)) {
            endpoints.place(session.nodeNumber);
        }
    }

    void observe(List<Change> changes) {
        Topology.Shape shape = topology.shape();
        boolean mayGrow = false;
        for (Change change : changes) {
            if (change instanceof Change.OfNode(var before, var after)) {
                topology.changed(before, after);
                mayGrow |= before == null || (after != null && !before.spec().equals(after.spec()));
            }
            mayGrow |= change instanceof Change.OfService;
        }
        if (mayGrow && store.read(large::addGrown).stream().anyMatch(endpoints::isToldToAll)) {
            LOG.info("a service has become large: nodes are told of only some of its tasks");
            open();
            return;
        }
        if (!shape.equals(topology.shape())) {
            LOG.info("networks follow the nodes' links: {}", topology.shape());
            open();
            return;
        }
        store.read(view -> {
            for (Change change : changes) {
                switch (change) {
                    case Change.OfTask(var before, var after) -> taskChanged(before, after, view);
                    case Change.OfAttached(var before, var after) ->
                            attachedChanged(before, after, view);
                    case Change.OfService(var before, var after) ->
                            serviceChanged(before, after, view);
                    case Change.OfNetwork(var before, var after) ->
                            networkChanged(before, after, view);
                    case Change.OfNode(var before, var after) -> nodeChanged(before, after, view);
                    case Change.OfCluster _,
                            Change.OfFile _,
                            Change.OfClaim _,
                            Change.OfResource _,
                            Change.OfEverything _ -> {}
                }
            }
            fallbacks.review(view).forEach(task -> taskChanged(task, task, view));
            return true;
        });
        if (store.read(endpoints::needsModeChange)) {
            open();
            LOG.info("networks with on-demand service discovery: {}", onDemand.ids());
        }
    }

    /// Sends the collected changes, except those that wait in the queue.
    void publish() {
        if (store.read(this::review)) {
            LOG.info("a service is large no more: nodes are told of all its tasks");
            open();
        }
        audience.publish();
        replies.sendDue(System.nanoTime());
    }

    /// Sends a node its collected changes.
    ///
    /// @return whether there were any
    boolean send(Session session) {
        return audience.send(session);
    }

    /// @return whether a service that has endpoints is large no more
    private boolean review(View view) {
        services.reviewPorts(view);
        endpoints.balance(view, false);
        return large.removeShrunk(view, endpoints::sizeInPartial).stream()
                .anyMatch(service -> endpoints.sizeInPartial(service) > 0);
    }

    /// The nodes that may send new connections to a task: all that know of it.
    Set<Session> sendersTo(Task task) {
        return endpoints.sendersTo(task);
    }

    /// Whether a service accepts new connections.
    boolean isServed(ServiceId service) {
        return endpoints.isServed(service);
    }

    /// Answers with the next update.
    void find(Session session, NetworkMessage.FindAddresses question) {
        endpoints.find(session, question);
    }

    NetworkMessage.FoundName find(Session session, NetworkMessage.FindName question) {
        return endpoints.find(session, question);
    }

    // ---- tasks, containers and services ----

    private void taskChanged(@Nullable Task before, @Nullable Task after, View view) {
        if (!isReached(before) && !isReached(after)) {
            return;
        }
        if (after == null && before != null) {
            fallbacks.remove(before);
        }
        List<Endpoint> now =
                after == null
                        ? List.of()
                        : EndpointFacts.of(after, view, topology, fallbacks.put(after, view));
        for (Endpoint endpoint : now) {
            endpoints.put(endpoint, view);
        }
        Task known = after == null || after.attachments().isEmpty() ? before : after;
        if (known != null && now.size() < known.attachments().size()) {
            for (NetworkAttachment each : known.attachments()) {
                var key = new EndpointKey(each.network(), known.id().value());
                if (now.stream().noneMatch(endpoint -> endpoint.key().equals(key))) {
                    endpoints.remove(key);
                }
            }
        }
        if (after != null && hasOpenPorts(after)) {
            services.portsChanged(after.serviceId());
        } else if (before != null && hasOpenPorts(before)) {
            services.portsChanged(before.serviceId());
        }
    }

    private static boolean isReached(@Nullable Task task) {
        return task != null && (!task.attachments().isEmpty() || hasOpenPorts(task));
    }

    private static boolean hasOpenPorts(@Nullable Task task) {
        return task != null && !task.status().ports().isEmpty();
    }

    private void attachedChanged(
            @Nullable AttachedContainer before, @Nullable AttachedContainer after, View view) {
        if (after != null) {
            EndpointFacts.of(after, view, topology).ifPresent(each -> endpoints.put(each, view));
        } else if (before != null) {
            endpoints.remove(new EndpointKey(before.attachment().network(), before.id()));
        }
    }

    private void serviceChanged(@Nullable Service before, @Nullable Service after, View view) {
        Service known = after == null ? before : after;
        if (known != null && onDemand.serviceChanged(known.id(), after)) {
            endpoints.reviewModes(view);
        }
        if (after != null) {
            services.changed(after, view);
        } else if (before != null) {
            services.removed(before.id());
        }
    }

    // ---- networks and nodes ----

    private void networkChanged(@Nullable Network before, @Nullable Network after, View view) {
        String wasIngress = audience.ingress();
        audience.ingress(ingress(view));
        if (after != null) {
            audience.on(after.id()).forEach(session -> tellNetwork(session, after.id(), view));
        } else if (before != null && before.id().equals(wasIngress)) {
            // any other network is removed from a node together with its last task there
            audience.all().forEach(session -> audience.now(session).network(before.id(), null));
        } else {
            view.serviceByName(ProxyLabels.SERVICE)
                    .ifPresent(proxy ->
                            view.tasksOf(proxy.id())
                                    .forEach(task -> taskChanged(task, task, view)));
        }
        if (after == null && before != null && onDemand.contains(before.id())) {
            onDemand.remove(before.id());
            if (before.id().equals(wasIngress)) {
                audience.all().forEach(services::tellPorts);
            }
        }
    }

    private void nodeChanged(@Nullable Node before, @Nullable Node after, View view) {
        Node known = after == null ? before : after;
        if (known == null) {
            return;
        }
        large.nodeChanged(known.number(), after);
        if (after == null) {
            onDemand.nodeRemoved(known.number());
        }
        gatewayChanged(known.number(), after);
        if (before == null || after == null) {
            return;
        }
        boolean moved =
                !before.dataPath().equals(after.dataPath())
                        || !tunnelKey(before).equals(tunnelKey(after))
                        || !before.description().location().equals(after.description().location())
                        || !TunnelPolicy.of(before).equals(TunnelPolicy.of(after))
                        || isDown(before) != isDown(after)
                        || before.impairsTraffic() != after.impairsTraffic()
                        || before.description().shuttingDown()
                                != after.description().shuttingDown();
        if (moved) {
            NodeId id = after.id();
            view.tasksOn(id).forEach(task -> taskChanged(task, task, view));
            view.attachedContainers().stream()
                    .filter(each -> each.node().equals(id))
                    .forEach(each -> attachedChanged(each, each, view));
        }
    }

    private static String tunnelKey(Node node) {
        return node.description().tunnelKey();
    }

    private static boolean isDown(Node node) {
        return node.status().state() == NodeState.DOWN;
    }

    private void gatewayChanged(long number, @Nullable Node node) {
        endpoints.putGateway(number, node == null ? null : EndpointFacts.gateway(node, topology));
    }

    @Override
    public void tellSettings(Session session, String network, View view) {
        Cluster cluster = view.cluster();
        int port = cluster == null ? 0 : cluster.dataPathPort();
        view.network(network)
                .filter(each -> session.encrypts || !each.spec().encrypted())
                .map(each ->
                        topology.delivery(
                                each,
                                port,
                                endpoints.isPartial(network),
                                onDemand.contains(network)))
                .ifPresent(delivery -> audience.now(session).network(network, delivery));
    }

    @Override
    public void tellNetwork(Session session, String network, View view) {
        tellSettings(session, network, view);
        endpoints.tellNetwork(session, network);
        services.tellNetwork(session, network);
    }
}
