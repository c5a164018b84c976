package belt.control.dispatcher;

import belt.api.Message.Endpoint;
import belt.api.Message.EndpointKey;
import belt.api.Message.Gateway;
import belt.api.Message.MeshPort;
import belt.api.Message.NetworkService;
import belt.model.AttachedContainer;
import belt.model.Cluster;
import belt.model.Network;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.Task;
import belt.store.Change;
import belt.store.Store;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends each node the state of the networks that it needs: those of its tasks, and the ingress network, through which
/// every node accepts client connections. The cost of a change is proportional to its size, for each node that it
/// concerns. Used only by the dispatcher's thread.
final class NetworkFeed {
    private static final Logger LOG = LoggerFactory.getLogger(NetworkFeed.class);

    private final Store store;
    private final Topology topology = new Topology();

    // the state already sent, which is compared with the current one
    private final Map<String, Map<String, Endpoint>> endpoints = new HashMap<>();
    private final Map<ServiceId, List<NetworkService>> services = new HashMap<>();
    private final Map<ServiceId, List<MeshPort>> ports = new HashMap<>();
    private final Map<Long, Gateway> gateways = new LinkedHashMap<>();

    /// The number of endpoints of each node on a network, by the nodes' numbers.
    private final Map<String, Map<Long, Integer>> hosts = new HashMap<>();

    private final Map<Long, Session> sessions = new LinkedHashMap<>();
    private final Set<Session> touched = new LinkedHashSet<>();
    private String ingress = "";
    private long revision;

    NetworkFeed(Store store) {
        this.store = store;
    }

    /// Rereads the whole state.
    void open() {
        endpoints.clear();
        services.clear();
        ports.clear();
        gateways.clear();
        hosts.clear();
        topology.clear();
        store.read(view -> {
            view.nodes().forEach(node -> topology.changed(null, node));
            ingress = view.ingress().map(Network::id).orElse("");
            view.tasks().forEach(task -> taskChanged(null, task, view));
            view.attachedContainers().forEach(each -> attachedChanged(null, each, view));
            view.services().forEach(service -> serviceChanged(null, service, view));
            view.nodes().forEach(node -> gatewayChanged(null, node));
            sessions.values().forEach(session -> tellAll(session, view));
            return true;
        });
    }

    /// Starts to update a connected node: it receives everything that it needs, and from then on every change.
    void greet(Session session, Node node) {
        sessions.put(node.number(), session);
        session.nodeNumber = node.number();
        store.read(view -> {
            tellAll(session, view);
            return true;
        });
    }

    void disconnected(Session session) {
        sessions.remove(session.nodeNumber, session);
        touched.remove(session);
    }

    void observe(List<Change> changes) {
        Topology.Shape shape = topology.shape();
        for (Change change : changes) {
            if (change instanceof Change.OfNode(var before, var after)) {
                topology.changed(before, after);
            }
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
                            Change.OfEverything _ -> {}
                }
            }
            return true;
        });
    }

    /// Sends the collected changes.
    void publish() {
        if (touched.isEmpty()) {
            return;
        }
        revision++;
        for (Session session : touched) {
            session.pendingUpdate
                    .take(revision)
                    .ifPresent(update -> {
                        session.sentRevision = revision;
                        session.link.send(update);
                    });
        }
        touched.clear();
    }

    /// The nodes that may send new connections to a task: all that are on one of its networks.
    Set<Session> sendersTo(Task task) {
        var senders = new LinkedHashSet<Session>();
        task.attachments().forEach(each -> senders.addAll(told(each.network())));
        return senders;
    }

    /// The services that accept new connections.
    Set<ServiceId> served() {
        var services = new HashSet<ServiceId>();
        for (Map<String, Endpoint> all : endpoints.values()) {
            for (Endpoint each : all.values()) {
                if (each.serving() && each.service() != null) {
                    services.add(each.service());
                }
            }
        }
        return services;
    }

    /// The connected nodes that have received a network.
    private Collection<Session> told(String network) {
        return network.equals(ingress)
                ? sessions.values()
                : hosts.getOrDefault(network, Map.of()).keySet().stream()
                        .map(sessions::get)
                        .filter(Objects::nonNull)
                        .toList();
    }

    // ---- tasks and containers ----

    private void taskChanged(@Nullable Task before, @Nullable Task after, View view) {
        if (!isReached(before) && !isReached(after)) {
            return;
        }
        var gone = new LinkedHashSet<EndpointKey>();
        addKeys(before, gone);
        addKeys(after, gone);
        if (!gone.isEmpty()) {
            List<Endpoint> now =
                    after == null ? List.of() : EndpointFacts.of(after, view, topology);
            for (Endpoint endpoint : now) {
                gone.remove(endpoint.key());
                put(endpoint, view);
            }
            gone.forEach(this::remove);
        }
        if (hasOpenPorts(before) || hasOpenPorts(after)) {
            Task known = after == null ? before : after;
            if (known != null) {
                view.service(known.serviceId()).ifPresent(service -> portsChanged(service, view));
            }
        }
    }

    private static void addKeys(@Nullable Task task, Set<EndpointKey> keys) {
        if (task != null) {
            task.attachments()
                    .forEach(each -> keys.add(new EndpointKey(each.network(), task.id().value())));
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
            EndpointFacts.of(after, view, topology).ifPresent(endpoint -> put(endpoint, view));
        } else if (before != null) {
            remove(new EndpointKey(before.attachment().network(), before.id()));
        }
    }

    private void put(Endpoint endpoint, View view) {
        String network = endpoint.key().network();
        Endpoint before =
                endpoints
                        .computeIfAbsent(network, _ -> new LinkedHashMap<>())
                        .put(endpoint.key().id(), endpoint);
        if (endpoint.equals(before)) {
            return;
        }
        if (before == null || before.node() != endpoint.node()) {
            if (before != null) {
                needsLess(before.node(), network);
            }
            needsMore(endpoint.node(), network, view);
        }
        tell(network, session -> session.pendingUpdate.endpoint(endpoint.key(), endpoint));
    }

    private void remove(EndpointKey key) {
        Map<String, Endpoint> all = endpoints.get(key.network());
        Endpoint before = all == null ? null : all.remove(key.id());
        if (all == null || before == null) {
            return;
        }
        if (all.isEmpty()) {
            endpoints.remove(key.network());
        }
        tell(key.network(), session -> session.pendingUpdate.endpoint(key, null));
        needsLess(before.node(), key.network());
    }

    private void needsMore(long node, String network, View view) {
        Map<Long, Integer> own = hosts.computeIfAbsent(network, _ -> new HashMap<>());
        Session session = sessions.get(node);
        if (own.merge(node, 1, Integer::sum) == 1 && session != null) {
            if (network.equals(ingress)) {
                gateways.forEach(session.pendingUpdate::gateway);
            } else {
                tellNetwork(session, network, view);
            }
            touched.add(session);
        }
    }

    private void needsLess(long node, String network) {
        Map<Long, Integer> own = hosts.getOrDefault(network, Map.of());
        if (own.isEmpty() || own.merge(node, -1, Integer::sum) > 0) {
            return;
        }
        own.remove(node);
        if (own.isEmpty()) {
            hosts.remove(network);
        }
        Session session = sessions.get(node);
        if (session != null && network.equals(ingress)) {
            gateways.keySet().stream()
                    .filter(each -> each != node)
                    .forEach(each -> session.pendingUpdate.gateway(each, null));
            touched.add(session);
        } else if (session != null) {
            forget(session, network);
        }
    }

    private void forget(Session session, String network) {
        session.pendingUpdate.network(network, null);
        touched.add(session);
    }

    // ---- services ----

    private void serviceChanged(@Nullable Service before, @Nullable Service after, View view) {
        Service known = after == null ? before : after;
        if (known == null) {
            return;
        }
        List<NetworkService> now = after == null ? List.of() : EndpointFacts.of(after, view);
        List<NetworkService> told = services.getOrDefault(known.id(), List.of());
        for (NetworkService service : told) {
            if (now.stream().noneMatch(each -> each.key().equals(service.key()))) {
                tell(
                        service.key().network(),
                        session -> session.pendingUpdate.service(service.key(), null));
            }
        }
        for (NetworkService service : now) {
            if (!told.contains(service)) {
                tell(
                        service.key().network(),
                        session -> session.pendingUpdate.service(service.key(), service));
            }
        }
        keep(services, known.id(), now);
        if (after != null) {
            portsChanged(after, view);
        } else {
            tellPorts(known.id(), List.of());
        }
    }

    private void portsChanged(Service service, View view) {
        tellPorts(service.id(), EndpointFacts.ports(service, view));
    }

    private void tellPorts(ServiceId service, List<MeshPort> now) {
        List<MeshPort> told = ports.getOrDefault(service, List.of());
        if (now.equals(told)) {
            return;
        }
        for (Session session : sessions.values()) {
            told.stream()
                    .filter(port -> now.stream().noneMatch(each -> isSamePort(each, port)))
                    .forEach(session.pendingUpdate::portGone);
            now.stream().filter(port -> !told.contains(port)).forEach(session.pendingUpdate::port);
            touched.add(session);
        }
        keep(ports, service, now);
    }

    private static boolean isSamePort(MeshPort port, MeshPort other) {
        return port.published() == other.published() && port.protocol() == other.protocol();
    }

    private static <V> void keep(Map<ServiceId, List<V>> map, ServiceId id, List<V> values) {
        if (values.isEmpty()) {
            map.remove(id);
        } else {
            map.put(id, values);
        }
    }

    // ---- networks and nodes ----

    private void networkChanged(@Nullable Network before, @Nullable Network after, View view) {
        String wasIngress = ingress;
        ingress = view.ingress().map(Network::id).orElse("");
        if (after == null && before != null) {
            // a node with a task there that is still stopping removes the network together with the
            // task
            if (before.id().equals(wasIngress)) {
                sessions.values().forEach(session -> forget(session, before.id()));
            }
        } else if (after != null) {
            tell(after.id(), session -> tellNetwork(session, after.id(), view));
        }
    }

    private void nodeChanged(@Nullable Node before, @Nullable Node after, View view) {
        gatewayChanged(before, after);
        if (before == null || after == null) {
            return;
        }
        boolean moved =
                !before.dataPath().equals(after.dataPath())
                        || !tunnelKey(before).equals(tunnelKey(after))
                        || !before.description().location().equals(after.description().location())
                        || isDown(before) != isDown(after);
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

    private void gatewayChanged(@Nullable Node before, @Nullable Node after) {
        Node known = after == null ? before : after;
        if (known == null) {
            return;
        }
        Gateway gateway = after == null ? null : EndpointFacts.gateway(after, topology);
        Gateway told = gateways.get(known.number());
        if (Objects.equals(gateway, told)) {
            return;
        }
        if (gateway == null) {
            gateways.remove(known.number());
        } else {
            gateways.put(known.number(), gateway);
        }
        for (Session session : sessions.values()) {
            if (needsGateway(session, known.number())) {
                session.pendingUpdate.gateway(known.number(), gateway);
                touched.add(session);
            }
        }
    }

    /// Nodes with tasks on the ingress network send replies back through all others. Each node must also have its own
    /// entry, since the others' replies carry its MAC address.
    private boolean needsGateway(Session session, long gateway) {
        return session.nodeNumber == gateway
                || hosts.getOrDefault(ingress, Map.of()).containsKey(session.nodeNumber);
    }

    // ---- sending ----

    private interface News {
        void to(Session session);
    }

    private void tell(String network, News news) {
        for (Session session : told(network)) {
            news.to(session);
            touched.add(session);
        }
    }

    private void tellAll(Session session, View view) {
        session.pendingUpdate.beginAnew();
        if (!ingress.isEmpty()) {
            tellNetwork(session, ingress, view);
        }
        hosts.forEach((network, nodes) -> {
            if (nodes.containsKey(session.nodeNumber) && !network.equals(ingress)) {
                tellNetwork(session, network, view);
            }
        });
        ports.values().forEach(all -> all.forEach(session.pendingUpdate::port));
        gateways.forEach((number, gateway) -> {
            if (needsGateway(session, number)) {
                session.pendingUpdate.gateway(number, gateway);
            }
        });
        touched.add(session);
    }

    private void tellNetwork(Session session, String network, View view) {
        Cluster cluster = view.cluster();
        view.network(network)
                .filter(each -> session.encrypts || !each.spec().encrypted())
                .ifPresent(each ->
                        session.pendingUpdate.network(
                                network,
                                topology.delivery(
                                        each, cluster == null ? 0 : cluster.dataPathPort())));
        endpoints
                .getOrDefault(network, Map.of())
                .values()
                .forEach(each -> session.pendingUpdate.endpoint(each.key(), each));
        for (List<NetworkService> all : services.values()) {
            for (NetworkService service : all) {
                if (service.key().network().equals(network)) {
                    session.pendingUpdate.service(service.key(), service);
                }
            }
        }
    }
}
