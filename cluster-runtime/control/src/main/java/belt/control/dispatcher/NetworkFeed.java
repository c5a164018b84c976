package belt.control.dispatcher;

import belt.api.Message;
import belt.api.Message.Endpoint;
import belt.api.Message.EndpointKey;
import belt.api.Message.Gateway;
import belt.api.Message.MeshPort;
import belt.api.Message.NetworkService;
import belt.model.AttachedContainer;
import belt.model.Cluster;
import belt.model.Network;
import belt.model.NetworkAttachment;
import belt.model.NetworkSpec;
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
/// concerns; the endpoints of {@link LargeServices} concern only some. Used only by the dispatcher's thread.
final class NetworkFeed {
    private static final Logger LOG = LoggerFactory.getLogger(NetworkFeed.class);

    private final Store store;
    private final Topology topology = new Topology();
    private final LargeServices.Limits limits;
    private final LargeServices large;

    /// The networks that have endpoints of large services, with these.
    private final Map<String, PartialNetwork> partial = new HashMap<>();

    // the state already sent, which is compared with the current one
    private final Map<String, Map<String, Endpoint>> endpoints = new HashMap<>();
    private final Map<ServiceId, List<NetworkService>> services = new HashMap<>();
    private final Map<ServiceId, List<MeshPort>> ports = new HashMap<>();
    private final Map<Long, Gateway> gateways = new LinkedHashMap<>();

    /// The number of endpoints of each node on a network, by the nodes' numbers.
    private final Map<String, Map<Long, Integer>> hosts = new HashMap<>();

    /// The same without those of large services.
    private final Map<String, Map<Long, Integer>> smallHosts = new HashMap<>();

    private final Map<Long, Session> sessions = new LinkedHashMap<>();
    private final Set<Session> touched = new LinkedHashSet<>();
    private String ingress = "";
    private long revision;

    NetworkFeed(Store store) {
        this(store, LargeServices.Limits.DEFAULT);
    }

    NetworkFeed(Store store, LargeServices.Limits limits) {
        this.store = store;
        this.limits = limits;
        this.large = new LargeServices(limits);
    }

    /// Rereads the whole state.
    void open() {
        endpoints.clear();
        services.clear();
        ports.clear();
        gateways.clear();
        hosts.clear();
        smallHosts.clear();
        partial.clear();
        topology.clear();
        store.read(view -> {
            view.nodes().forEach(node -> topology.changed(null, node));
            ingress = view.ingress().map(Network::id).orElse("");
            large.open(view);
            view.tasks().forEach(task -> taskChanged(null, task, view));
            view.attachedContainers().forEach(each -> attachedChanged(null, each, view));
            view.services().forEach(service -> serviceChanged(null, service, view));
            view.nodes().forEach(node -> gatewayChanged(null, node));
            share(view, true);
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
        boolean mayGrow = false;
        for (Change change : changes) {
            if (change instanceof Change.OfNode(var before, var after)) {
                topology.changed(before, after);
                mayGrow |= before == null;
            }
            mayGrow |= change instanceof Change.OfService;
        }
        if (mayGrow && store.read(large::addGrown).stream().anyMatch(this::isToldToAll)) {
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
                            Change.OfEverything _ -> {}
                }
            }
            return true;
        });
    }

    private boolean isToldToAll(ServiceId service) {
        return endpoints.values().stream()
                .flatMap(all -> all.values().stream())
                .anyMatch(each -> service.equals(each.service()));
    }

    /// Sends the collected changes.
    void publish() {
        if (store.read(this::review)) {
            LOG.info("a service is large no more: nodes are told of all its tasks");
            open();
        }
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

    /// The nodes that may send new connections to a task: all that know of it.
    Set<Session> sendersTo(Task task) {
        var senders = new LinkedHashSet<Session>();
        for (NetworkAttachment each : task.attachments()) {
            PartialNetwork part = partial.get(each.network());
            Endpoint shared = part == null ? null : part.find(task.id().value());
            senders.addAll(
                    part == null || shared == null
                            ? told(each.network())
                            : connected(part.told(shared.node())));
        }
        return senders;
    }

    /// The services that accept new connections.
    Set<ServiceId> served() {
        var services = new HashSet<ServiceId>();
        partial.values().forEach(part -> services.addAll(part.served()));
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
                : connected(hosts.getOrDefault(network, Map.of()).keySet());
    }

    private List<Session> connected(Collection<Long> nodes) {
        return nodes.stream().map(sessions::get).filter(Objects::nonNull).toList();
    }

    // ---- large services ----

    /// Answers with the next update.
    void find(Session session, Message.FindAddresses question) {
        PartialNetwork part = partial.get(question.network());
        if (part != null) {
            question.addresses().forEach(address -> part.introduce(session.nodeNumber, address));
        }
    }

    Message.FoundName find(Session session, Message.FindName question) {
        PartialNetwork part = partial.get(question.network());
        return new Message.FoundName(
                question.number(),
                part == null
                        ? List.of()
                        : part.resolve(session.nodeNumber, question.name(), limits.share()));
    }

    /// @return whether a service that has endpoints is large no more
    private boolean review(View view) {
        for (String network : List.copyOf(partial.keySet())) {
            if (Objects.requireNonNull(partial.get(network)).isEmpty()) {
                makeWhole(network, view);
            }
        }
        share(view, false);
        return large.removeShrunk(view, this::sharedSize).stream()
                .anyMatch(service -> sharedSize(service) > 0);
    }

    private int sharedSize(ServiceId service) {
        return partial.values().stream().mapToInt(part -> part.size(service)).max().orElse(0);
    }

    private void share(View view, boolean atOnce) {
        for (PartialNetwork part : partial.values()) {
            part.share(
                    System.nanoTime(),
                    atOnce,
                    id -> view.service(id).map(each -> LargeServices.wanted(each, view)).orElse(0),
                    limits.share());
        }
    }

    /// Where an endpoint is kept if it is one of a large service.
    private @Nullable PartialNetwork partOf(Endpoint endpoint, View view) {
        ServiceId service = endpoint.service();
        String network = endpoint.key().network();
        if (service == null
                || !large.contains(service)
                || endpoints.getOrDefault(network, Map.of()).containsKey(endpoint.key().id())) {
            return null;
        }
        PartialNetwork part = partial.get(network);
        return part != null || view.network(network).filter(NetworkFeed::mayBePartial).isEmpty()
                ? part
                : makePartial(network, view);
    }

    /// Nodes ask only for IPv4 addresses.
    private static boolean mayBePartial(Network network) {
        return network.spec().driver().equals(NetworkSpec.OVERLAY)
                && network.subnets().stream().noneMatch(each -> each.range().contains(":"));
    }

    private PartialNetwork makePartial(String network, View view) {
        var part = new PartialNetwork(new Sender(network), network.equals(ingress));
        partial.put(network, part);
        nodesOn(network).forEach(node -> place(network, node));
        tell(network, session -> tellSettings(session, network, view));
        return part;
    }

    private void makeWhole(String network, View view) {
        PartialNetwork former = Objects.requireNonNull(partial.remove(network));
        tell(network, session -> tellSettings(session, network, view));
        if (network.equals(ingress)) {
            sessions.forEach((node, session) ->
                    former.told(node).forEach(other -> tellGateway(session, other)));
        }
    }

    private Set<Long> nodesOn(String network) {
        return network.equals(ingress)
                ? gateways.keySet()
                : hosts.getOrDefault(network, Map.of()).keySet();
    }

    /// A node with another task or container knows all: that may be a proxy for all tasks, or a database that all call.
    private void place(String network, long node) {
        PartialNetwork part = partial.get(network);
        if (part == null) {
            return;
        }
        if (nodesOn(network).contains(node)) {
            part.place(
                    node,
                    large.isOlder(node) || (!network.equals(ingress) && hasSmall(network, node)));
        } else {
            part.leave(node);
        }
    }

    private boolean hasSmall(String network, long node) {
        return smallHosts.getOrDefault(network, Map.of()).containsKey(node);
    }

    private final class Sender implements PartialNetwork.Sender {
        private final String network;

        Sender(String network) {
            this.network = network;
        }

        @Override
        public void endpoint(long node, EndpointKey key, @Nullable Endpoint endpoint) {
            Session session = sessions.get(node);
            if (session != null) {
                session.pendingUpdate.endpoint(key, endpoint);
                touched.add(session);
            }
        }

        @Override
        public void pair(long node, long other) {
            Session session = sessions.get(node);
            if (session != null && network.equals(ingress)) {
                tellGateway(session, other);
            }
        }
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
        EndpointKey key = endpoint.key();
        PartialNetwork part = partOf(endpoint, view);
        Endpoint before =
                part != null
                        ? part.find(key.id())
                        : endpoints.getOrDefault(key.network(), Map.of()).get(key.id());
        if (endpoint.equals(before)) {
            return;
        }
        if (before != null && before.node() != endpoint.node()) {
            remove(key);
            before = null;
        }
        if (before == null) {
            needsMore(endpoint.node(), key.network(), part == null, view);
        }
        if (part != null) {
            part.put(before, endpoint);
        } else {
            endpoints
                    .computeIfAbsent(key.network(), _ -> new LinkedHashMap<>())
                    .put(key.id(), endpoint);
            tell(key.network(), session -> session.pendingUpdate.endpoint(key, endpoint));
        }
    }

    private void remove(EndpointKey key) {
        PartialNetwork part = partial.get(key.network());
        Endpoint shared = part == null ? null : part.find(key.id());
        if (part != null && shared != null) {
            part.remove(shared);
            needsLess(shared.node(), key.network(), false);
            return;
        }
        Map<String, Endpoint> all = endpoints.get(key.network());
        Endpoint before = all == null ? null : all.remove(key.id());
        if (all == null || before == null) {
            return;
        }
        if (all.isEmpty()) {
            endpoints.remove(key.network());
        }
        tell(key.network(), session -> session.pendingUpdate.endpoint(key, null));
        needsLess(before.node(), key.network(), true);
    }

    private void needsMore(long node, String network, boolean small, View view) {
        boolean joins = count(hosts, network, node, 1) == 1;
        boolean firstSmall = small && count(smallHosts, network, node, 1) == 1;
        if (joins || firstSmall) {
            place(network, node);
        }
        Session session = sessions.get(node);
        if (session == null) {
            return;
        }
        if (network.equals(ingress) && firstSmall) {
            gateways.keySet().forEach(each -> tellGateway(session, each));
        } else if (!network.equals(ingress) && joins) {
            tellNetwork(session, network, view);
            touched.add(session);
        }
    }

    private void needsLess(long node, String network, boolean small) {
        boolean leaves = count(hosts, network, node, -1) == 0;
        boolean lastSmall = small && count(smallHosts, network, node, -1) == 0;
        if (leaves || lastSmall) {
            place(network, node);
        }
        Session session = sessions.get(node);
        if (session == null) {
            return;
        }
        if (network.equals(ingress) && lastSmall) {
            gateways.keySet().forEach(each -> tellGateway(session, each));
        } else if (!network.equals(ingress) && leaves) {
            forget(session, network);
        }
    }

    /// Changes the number of a node's endpoints on a network, and returns it.
    private static int count(
            Map<String, Map<Long, Integer>> counts, String network, long node, int step) {
        Map<Long, Integer> own = counts.computeIfAbsent(network, _ -> new HashMap<>());
        int count = own.merge(node, step, Integer::sum);
        if (count == 0) {
            own.remove(node);
            if (own.isEmpty()) {
                counts.remove(network);
            }
        }
        return count;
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
        Node known = after == null ? before : after;
        if (known != null && large.nodeChanged(known.number(), after) && after != null) {
            partial.keySet().forEach(network -> place(network, known.number()));
        }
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
        place(ingress, known.number());
    }

    private void tellGateway(Session session, long node) {
        session.pendingUpdate.gateway(
                node, needsGateway(session, node) ? gateways.get(node) : null);
        touched.add(session);
    }

    /// Nodes with tasks on the ingress network send replies back through all that know of these. Each node must also have its own
    /// entry, since the others' replies carry its MAC address.
    private boolean needsGateway(Session session, long gateway) {
        PartialNetwork part = partial.get(ingress);
        return session.nodeNumber == gateway
                || hasSmall(ingress, session.nodeNumber)
                || (part != null && part.isPair(session.nodeNumber, gateway));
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

    private void tellSettings(Session session, String network, View view) {
        Cluster cluster = view.cluster();
        int port = cluster == null ? 0 : cluster.dataPathPort();
        view.network(network)
                .filter(each -> session.encrypts || !each.spec().encrypted())
                .map(each -> topology.delivery(each, port, partial.containsKey(network)))
                .ifPresent(delivery -> session.pendingUpdate.network(network, delivery));
    }

    private void tellNetwork(Session session, String network, View view) {
        tellSettings(session, network, view);
        PartialNetwork part = partial.get(network);
        if (part != null) {
            part.tellAll(session.nodeNumber);
        }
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
