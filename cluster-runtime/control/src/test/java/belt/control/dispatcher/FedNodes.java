package belt.control.dispatcher;

import belt.api.Message;
import belt.api.NetworkMessage.NetworkUpdate;
import belt.api.NetworkMessage.Subscribed;
import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.core.RandomId;
import belt.core.codec.RecordCodec;
import belt.model.AttachedContainer;
import belt.model.Cluster;
import belt.model.EndpointMode;
import belt.model.EndpointSpec;
import belt.model.Meta;
import belt.model.MinimumVersion;
import belt.model.Network;
import belt.model.NetworkAttachment;
import belt.model.NetworkAttachmentConfig;
import belt.model.NetworkSpec;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.PortConfig;
import belt.model.Protocol;
import belt.model.PublishMode;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.TaskSpec;
import belt.overlay.lookup.HeldEndpoints;
import belt.overlay.table.NetworkTable;
import belt.store.Action;
import belt.store.Change;
import belt.store.Watch;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/// Four nodes that keep what a {@link NetworkFeed} sends them, and the networks `ingress`, `front` and `back`.
abstract class FedNodes {
    /// A service is large from 21 tasks on.
    static final LargeServices.Limits LIMITS = new LargeServices.Limits(20, 0, 4);

    final SteppedCluster cluster = new SteppedCluster();

    /// The sessions whose update waits for their turn.
    final Set<Session> queued = new LinkedHashSet<>();

    NetworkFeed feed =
            new NetworkFeed(cluster.store, LIMITS, OnDemandNetworks.Limits.DEFAULT, queued::add);
    final DrainGate gate = new DrainGate(feed, DispatcherSettings.DEFAULT.linger());
    final Map<NodeId, Told> told = new LinkedHashMap<>();
    private Watch watch;

    /// A node that applies the updates that it receives, as it is some time later.
    static final class Told implements NodeLink {
        final NodeId id;
        final NetworkTable table = new NetworkTable();
        final HeldEndpoints held = new HeldEndpoints(() -> "");
        int things;
        int updates;
        int replies;

        Told(NodeId id) {
            this.id = id;
        }

        @Override
        public NodeId nodeId() {
            return id;
        }

        @Override
        public String remoteAddress() {
            return "";
        }

        @Override
        public void send(Message message) {
            if (message instanceof Subscribed) {
                replies++;
                return;
            }
            updates++;
            var update = (NetworkUpdate) message;
            table.apply(held.keep(update, table, 0));
            held.expire(table, HeldEndpoints.TIME.toNanos()).ifPresent(table::apply);
            update.servingChanges().forEach(each -> things += each.ids().size());
            things += update.endpoints().size() + update.services().size() + update.ports().size();
        }

        @Override
        public void close() {}
    }

    @BeforeEach
    void aClusterWithIngress() {
        cluster.propose(
                new Action.PutCluster(RecordCodec.of(Cluster.class).decode(new byte[0]), 0));
        network("ingress", 0, true);
        network("front", 1, false);
        network("back", 2, false);
        watch = cluster.store.watch(_ -> {});
        for (int i = 0; i < 4; i++) {
            connect(cluster.join(withNetworks(Specs.node("n" + i))));
        }
        cluster.lead();
        feed.open();
        turn();
    }

    static Node withNetworks(Node node, String... moreFeatures) {
        NodeDescription said = node.description();
        return node.withDescription(
                new NodeDescription(
                        said.hostname(),
                        said.platform(),
                        said.resources(),
                        said.engine(),
                        said.tls(),
                        said.beltVersion(),
                        Stream.concat(
                                        Stream.concat(
                                                MinimumVersion.FEATURES.stream(),
                                                Stream.of(NodeDescription.NETWORKS)),
                                        Stream.of(moreFeatures))
                                .toList()));
    }

    void network(String name, int number, boolean ingress) {
        network(name, number, ingress, Map.of());
    }

    void network(String name, int number, boolean ingress, Map<String, String> options) {
        var spec =
                new NetworkSpec(
                        name, Map.of(), "overlay", options, false, true, ingress, false, "default",
                        Map.of(), List.of(), "");
        String range = "10.0." + number + ".0/24";
        var subnet = new Network.Subnet(range, "10.0." + number + ".1", range, List.of(), "");
        cluster.propose(
                new Action.PutNetwork(
                        new Network("n-" + name, Meta.NEW, spec, 4096 + number, List.of(subnet)),
                        0));
    }

    Session connect(Node node) {
        var link = new Told(node.id());
        told.put(node.id(), link);
        var session = new Session(link);
        feed.greet(session, node);
        return session;
    }

    NetworkTable table(Node node) {
        return java.util.Objects.requireNonNull(told.get(node.id())).table;
    }

    void turn() {
        publish();
        queued.forEach(feed::send);
        queued.clear();
    }

    /// A turn for every few changes, as under load.
    void turns(int changes) {
        List<Change> all = java.util.Objects.requireNonNull(watch.poll());
        for (int from = 0; from < all.size(); from += changes) {
            feed.observe(all.subList(from, Math.min(all.size(), from + changes)));
            turn();
        }
    }

    /// A turn in which the queue sends nothing.
    void publish() {
        List<Change> changes = watch.poll();
        feed.observe(java.util.Objects.requireNonNull(changes));
        feed.publish();
    }

    static ServiceSpec service(String name, int replicas, int port, String... networks) {
        ServiceSpec spec =
                Specs.withTask(
                        Specs.replicated(name, replicas),
                        task ->
                                new TaskSpec(
                                        task.runtime(),
                                        task.container(),
                                        task.limits(),
                                        task.reservations(),
                                        task.restart(),
                                        task.placement(),
                                        task.logDriver(),
                                        java.util.Arrays.stream(networks)
                                                .map(each ->
                                                        new NetworkAttachmentConfig(
                                                                "n-" + each,
                                                                List.of(name + "-alias"),
                                                                Map.of()))
                                                .toList(),
                                        task.forceUpdate()));
        List<PortConfig> ports =
                port == 0
                        ? List.of()
                        : List.of(new PortConfig("", Protocol.TCP, 80, port, PublishMode.INGRESS));
        return Specs.withEndpoint(spec, new EndpointSpec(EndpointMode.VIP, ports));
    }

    ServiceId create(ServiceSpec spec) {
        Service service =
                Specs.service(spec)
                        .withPorts(spec.endpoint() == null ? List.of() : spec.endpoint().ports());
        cluster.propose(new Action.PutService(service, 0));
        return service.id();
    }

    /// The update that a node would receive if it connected now, to a leader for which no service is large.
    NetworkUpdate anew(NodeId id) {
        var fresh =
                new NetworkFeed(
                        cluster.store,
                        LargeServices.Limits.DEFAULT,
                        OnDemandNetworks.Limits.DEFAULT,
                        _ -> {});
        fresh.open();
        var link = new Told(id);
        fresh.greet(new Session(link), cluster.node(id));
        fresh.publish();
        return link.table.all();
    }

    static List<Set<?>> sets(NetworkUpdate update) {
        return List.of(
                new HashSet<>(update.networks()),
                new HashSet<>(update.endpoints()),
                new HashSet<>(update.services()),
                new HashSet<>(update.ports()),
                new HashSet<>(update.gateways()));
    }

    /// Attaches a standalone container to the network `back`.
    String attach(NodeId node, String name) {
        String id = RandomId.next();
        var wanted = new NetworkAttachment("n-back", List.of());
        cluster.propose(
                new Action.AttachContainer(
                        new AttachedContainer(id, node, name, List.of(), wanted)));
        return id;
    }
}
