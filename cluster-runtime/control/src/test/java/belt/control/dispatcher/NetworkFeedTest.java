package belt.control.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.NetworkMessage;
import belt.api.NetworkMessage.NetworkDelivery;
import belt.api.NetworkMessage.NetworksApplied;
import belt.control.Specs;
import belt.model.Dialect;
import belt.model.Location;
import belt.model.NetworkSpec;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.TaskStatus;
import belt.model.TunnelPolicy;
import belt.model.TunnelPolicy.Stage;
import belt.overlay.table.NetworkTable;
import belt.store.Action;
import belt.store.SoftChange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NetworkFeedTest extends FedNodes {
    private Node joinAt(String name, Location location, int mtu) {
        Node node = withNetworks(Specs.node(name));
        Node joined =
                cluster.join(
                        node.withDescription(
                                node.description()
                                        .withLink(location, mtu)
                                        .withTunnelKey("key of " + name)));
        connect(joined);
        turn();
        return joined;
    }

    private List<NetworkDelivery> ingressOfAll() {
        return told.values().stream().map(each -> each.table.ingress().orElseThrow()).toList();
    }

    @Test
    void networksGetTheSmallestMtuOfAllLinks() {
        assertThat(ingressOfAll()).as("older nodes name none").allMatch(each -> each.mtu() == 1500);
        joinAt("jumbo", Location.DEFAULT, 9001);
        assertThat(ingressOfAll()).allMatch(each -> each.mtu() == 1500);

        Node small = joinAt("small", Location.DEFAULT, 1450);
        assertThat(ingressOfAll()).allMatch(each -> each.mtu() == 1450 && !each.tunneled());

        cluster.propose(new Action.RemoveNode(small.id()));
        turn();
        assertThat(ingressOfAll()).allMatch(each -> each.mtu() == 1500);
    }

    @Test
    void aNodeWithoutSitesLearnsOfNoTaskInAnotherSite() {
        Node old = cluster.join(withNetworks(Specs.node("old")));
        connect(old).pendingUpdate.knowsSites = false;
        Node far = joinAt("far", new Location("cloud", "198.51.100.7"), 1500);
        create(service("web", 6, 8080));
        cluster.settle();
        turn();

        assertThat(Objects.requireNonNull(told.get(far.id())).table.endpoints("n-ingress"))
                .hasSize(6);
        NetworkTable table = Objects.requireNonNull(told.get(old.id())).table;
        assertThat(table.endpoints("n-ingress"))
                .hasSize(5)
                .noneMatch(each -> each.node() == far.number());
        assertThat(table.gateways()).hasSize(5).noneMatch(each -> each.node() == far.number());
    }

    @Test
    void jumboFramesEndWithTheSecondSite() {
        var topology = new Topology();
        Node node = Specs.node("n");
        Node first =
                node.withNumber(1)
                        .withDescription(node.description().withLink(new Location("a", ""), 9001));
        topology.changed(null, first);
        topology.changed(null, first); // told again
        assertThat(topology.shape()).isEqualTo(new Topology.Shape(9001, false));

        Node second =
                node.withNumber(2)
                        .withDescription(node.description().withLink(new Location("b", ""), 9001));
        topology.changed(null, second);
        assertThat(topology.shape()).isEqualTo(new Topology.Shape(1500, true));

        topology.changed(first, null);
        assertThat(topology.shape()).isEqualTo(new Topology.Shape(9001, false));
    }

    @Test
    void nodesLearnHowOtherSitesReachThemOnceThereAreSome() {
        var cloud = new Location("cloud", "198.51.100.7");
        assertThat(told.values())
                .allMatch(
                        each -> each.table.gateways().stream().allMatch(own -> own.peer() == null));

        Node far = joinAt("far", cloud, 1500);

        assertThat(ingressOfAll()).allMatch(NetworkDelivery::tunneled);
        assertThat(told.values())
                .allMatch(
                        each -> each.table.gateways().stream().allMatch(own -> own.peer() != null));
        assertThat(Objects.requireNonNull(told.get(far.id())).table.gateways())
                .as("without tasks it needs no other node")
                .extracting(NetworkMessage.Gateway::peer)
                .containsExactly(new NetworkMessage.SitePeer(cloud, "key of far"));
    }

    @Test
    void aPublicAddressBringsTunnelsUntilTheUserOptsOut() {
        Node rented = joinAt("rented", Location.DEFAULT, 9001);
        describe(rented, rented.description());
        assertThat(ingressOfAll()).allMatch(NetworkDelivery::tunneled);
        assertThat(table(rented).gateways())
                .extracting(NetworkMessage.Gateway::peer)
                .hasSize(5)
                .contains(
                        new NetworkMessage.SitePeer(
                                Location.DEFAULT, "key of rented", true, Stage.PLAIN));

        Node stored = cluster.node(rented.id());
        cluster.propose(
                new Action.SetNodeSpec(
                        stored.id(),
                        stored.spec().withLabel(TunnelPolicy.LABEL, "false"),
                        stored.meta().version()));
        turn();
        assertThat(ingressOfAll()).noneMatch(NetworkDelivery::tunneled);
        assertThat(told.values()).allMatch(node -> node.table.gateways().size() == 1);
    }

    @Test
    void aPublicNodeAndAllOthersKnowOfEachOtherInASmallClusterOrDuringItsTrial() {
        Node rented = joinAt("rented", Location.DEFAULT, 1500);
        NodeDescription upgraded = rented.description().withFeature(NodeDescription.PUBLIC_TUNNELS);
        describe(rented, upgraded);
        told.forEach((id, node) ->
                assertThat(node.table.gateways()).hasSize(id.equals(rented.id()) ? 5 : 2));

        int large = GatewayFeed.MAX_FULL_MESH + 1;
        for (int i = 5; i < large; i++) {
            cluster.join(withNetworks(Specs.node("more" + i)));
        }
        turn();
        assertThat(told.values()).allMatch(node -> node.table.gateways().size() == 1);

        describe(rented, upgraded.withFeature(NodeDescription.TUNNEL_TRIAL));
        told.forEach((id, node) ->
                assertThat(node.table.gateways()).hasSize(id.equals(rented.id()) ? large : 2));

        describe(rented, upgraded);
        assertThat(told.values()).allMatch(node -> node.table.gateways().size() == 1);
    }

    @Test
    void aNodeLearnsWhenItsLabelAllowsTheMetadataService() {
        Node node = cluster.node(joinAt("cloud", Location.DEFAULT, 1500).id());
        assertThat(table(node).gateways()).singleElement().matches(own -> !own.allowsMetadata());

        cluster.propose(
                new Action.SetNodeSpec(
                        node.id(),
                        node.spec().withLabel("belt.metadata", "true"),
                        node.meta().version()));
        turn();
        assertThat(table(node).gateways()).singleElement().matches(own -> own.allowsMetadata());
    }

    private void describe(Node node, NodeDescription description) {
        cluster.propose(
                new Action.DescribeNode(
                        node.id(), description.withDataPath("203.0.113.7"), "203.0.113.7"));
        turn();
    }

    /// Other nodes' replies carry its MAC address, which is derived from its number.
    @Test
    void everyNodeKnowsItselfAsAWayIn() {
        ServiceId web = create(service("web", 1, 8080));
        cluster.settle();
        turn();
        NodeId host = cluster.running(web).getFirst().nodeId();
        told.forEach((id, node) ->
                assertThat(node.table.gateways())
                        .hasSize(id.equals(host) ? 4 : 1)
                        .extracting(NetworkMessage.Gateway::node)
                        .contains(cluster.node(id).number()));

        cluster.remove(web);
        cluster.settle();
        turn();
        told.forEach((id, node) ->
                assertThat(node.table.gateways())
                        .extracting(NetworkMessage.Gateway::node)
                        .containsExactly(cluster.node(id).number()));
    }

    @Test
    void tellsTheNodesOfANetworkAndNoOthers() {
        ServiceId web = create(service("web", 2, 0, "front"));
        cluster.settle();
        turn();

        Set<NodeId> hosts = new HashSet<>();
        cluster.running(web).forEach(task -> hosts.add(task.nodeId()));
        assertThat(hosts).hasSize(2);
        told.forEach((id, node) -> {
            assertThat(node.table.endpoints("n-front")).hasSize(hosts.contains(id) ? 2 : 0);
            assertThat(node.table.network("n-front").isPresent()).isEqualTo(hosts.contains(id));
            assertThat(node.table.network("n-ingress")).isPresent();
        });
    }

    @Test
    void nodesOfAnEncryptedNetworkLearnEachOthersKeys() {
        network("safe", 3, false, Map.of(NetworkSpec.ENCRYPTED, ""));
        Node first = cluster.join(Specs.withEncryption(Specs.node("e1"), "key1"));
        Node second = cluster.join(Specs.withEncryption(Specs.node("e2"), "key2"));
        connect(first).encrypts = true;
        connect(second); // its beltd was replaced by an older one since
        create(service("web", 2, 0, "safe"));
        cluster.settle();
        turn();
        NetworkTable table = table(first);
        assertThat(table.network("n-safe")).isPresent();
        assertThat(table.endpoints("n-safe"))
                .extracting(NetworkMessage.Endpoint::tunnelKey)
                .containsExactlyInAnyOrder("key1", "key2");
        assertThat(table(second).network("n-safe")).isEmpty();

        cluster.propose(
                new Action.DescribeNode(
                        second.id(),
                        Specs.withEncryption(second, "key3").description(),
                        second.status().address()));
        turn();
        assertThat(table.endpoints("n-safe"))
                .extracting(NetworkMessage.Endpoint::tunnelKey)
                .containsExactlyInAnyOrder("key1", "key3");
    }

    @Test
    void publishedPortsLeadToTheIngressNetworkOnEveryNode() {
        ServiceId web = create(service("web", 2, 8080));
        cluster.settle();
        turn();

        for (Told node : told.values()) {
            assertThat(node.table.ports())
                    .singleElement()
                    .satisfies(port -> assertThat(port.others()).isEmpty());
            assertThat(node.table.endpoints("n-ingress"))
                    .hasSize(2)
                    .allMatch(each -> each.serving() && web.equals(each.service()));
        }
    }

    @Test
    void aChangeCostsWhatItHolds() {
        for (int i = 0; i < 50; i++) {
            create(service("s" + i, 3, 0, "front"));
        }
        cluster.settle();
        turn();
        told.values().forEach(node -> node.things = 0);

        create(service("more", 1, 0, "front"));
        cluster.settle();
        turn();

        assertThat(told.values()).allSatisfy(node -> assertThat(node.things).isLessThan(4));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void whatNodesWereToldBitByBitIsWhatTheyWouldBeToldAnew(long seed) {
        var random = new Random(seed);
        var services = new ArrayList<ServiceId>();
        var attached = new ArrayList<String>();
        var nodes = new ArrayList<>(told.keySet());
        String[][] choices = {{"front"}, {"back"}, {"front", "back"}, {}};
        for (int step = 0; step < 60; step++) {
            NodeId node = nodes.get(random.nextInt(nodes.size()));
            switch (random.nextInt(8)) {
                case 0, 1 -> {
                    int port = random.nextBoolean() ? 0 : 8000 + step;
                    services.add(
                            create(
                                    service(
                                            "s" + step,
                                            random.nextInt(5),
                                            port,
                                            choices[random.nextInt(choices.length)])));
                }
                case 2 -> {
                    if (!services.isEmpty()) {
                        cluster.scale(
                                services.get(random.nextInt(services.size())), random.nextInt(6));
                    }
                }
                case 3 -> {
                    if (!services.isEmpty()) {
                        cluster.remove(services.remove(random.nextInt(services.size())));
                    }
                }
                case 4 -> cluster.down(node);
                case 5 -> cluster.up(node);
                case 6 -> attached.add(attach(node, "c" + step));
                default -> {
                    if (!attached.isEmpty()) {
                        cluster.propose(
                                new Action.DetachContainers(List.of(attached.removeLast())));
                    }
                }
            }
            if (random.nextInt(3) > 0) {
                cluster.settle();
            }
            if (random.nextBoolean()) {
                turn();
            }
        }
        cluster.settle();
        turn();

        told.forEach((id, node) ->
                assertThat(sets(node.table.all()))
                        .as("seed %d, node %s", seed, cluster.node(id).description().hostname())
                        .isEqualTo(sets(anew(id))));
    }

    @Test
    void aTaskIsStoppedOnceNobodySendsItConnections() {
        var sessions = new ArrayList<Session>();
        List.copyOf(told.keySet()).forEach(id -> sessions.add(connect(cluster.node(id))));
        ServiceId web = create(service("web", 1, 8080));
        cluster.settle();
        turn();
        Task before = cluster.running(web).getFirst();
        cluster.propose(new Action.DesireTasks(List.of(before.number()), TaskState.SHUTDOWN));
        Task after = cluster.store.read(view -> view.task(before.id()).orElseThrow());

        assertThat(gate.holds(before, after)).isTrue();
        turn();
        gate.published();

        assertThat(gate.release(System.nanoTime())).isEmpty();
        sessions.forEach(session -> {
            assertThat(((Told) session.link).table.endpoints("n-ingress"))
                    .noneMatch(NetworkMessage.Endpoint::serving);
            assertThat(gate.release(System.nanoTime())).isEmpty();
            session.appliedRevision =
                    new NetworksApplied(((Told) session.link).table.revision()).revision();
        });
        assertThat(gate.release(System.nanoTime())).containsExactly(before.id());
    }

    @Test
    void aTaskFinishesItsRequestsWhereOthersServe() {
        var sessions = new ArrayList<Session>();
        List.copyOf(told.keySet()).forEach(id -> sessions.add(connect(cluster.node(id))));
        ServiceId web = create(service("web", 2, 8080));
        cluster.settle();
        turn();
        Task before = cluster.running(web).getFirst();
        cluster.propose(new Action.DesireTasks(List.of(before.number()), TaskState.SHUTDOWN));
        Task after = cluster.store.read(view -> view.task(before.id()).orElseThrow());
        gate.holds(before, after);
        turn();
        gate.published();
        long now = System.nanoTime();

        // nodes that have confirmed before are busy, not silent
        sessions.forEach(session -> session.appliedRevision = 1);
        assertThat(gate.release(now + DrainGate.SILENT_TIMEOUT.toNanos() * 2)).isEmpty();
        sessions.forEach(
                session -> session.appliedRevision = ((Told) session.link).table.revision());
        long confirmed = now + DrainGate.SILENT_TIMEOUT.toNanos() * 3;
        assertThat(gate.release(confirmed)).isEmpty();
        assertThat(gate.release(confirmed + DispatcherSettings.DEFAULT.linger().toNanos()))
                .containsExactly(before.id());
    }

    @Test
    void aSilentNodeHoldsNothingUpForLong() {
        ServiceId web = create(service("web", 1, 8080));
        cluster.settle();
        turn();
        Task before = cluster.running(web).getFirst();
        cluster.propose(new Action.DesireTasks(List.of(before.number()), TaskState.SHUTDOWN));
        Task after = cluster.store.read(view -> view.task(before.id()).orElseThrow());
        gate.holds(before, after);
        turn();
        gate.published();

        long later = System.nanoTime() + DrainGate.SILENT_TIMEOUT.toNanos() + 1_000_000_000L;

        assertThat(gate.release(later)).containsExactly(before.id());
    }

    @Test
    void aHostNameWithATemplateIsKnownOnEveryNode() {
        ServiceSpec plain = service("peer", 4, 8080, "front");
        create(
                plain.withTask(
                        plain.task()
                                .withContainer(
                                        plain.task()
                                                .container()
                                                .change()
                                                .hostname("{{.Service.Name}}-{{.Task.Slot}}")
                                                .build())));
        cluster.settle();
        turn();
        assertThat(told.values())
                .allSatisfy(node ->
                        assertThat(node.table.endpoints("n-front"))
                                .flatMap(NetworkMessage.Endpoint::names)
                                .contains("peer-1", "peer-2"));
    }

    @Test
    void peersReachAHostNameBeforeItsContainerIsHealthy() {
        ServiceId member =
                create(
                        service("member", 1, 8080, "front")
                                .withDialect(Dialect.COMPOSE)
                                .changeContainer(container -> container.hostname("member1")));
        cluster.alive.clear();
        cluster.settle();
        Task task = cluster.tasks(member).getFirst();
        turn();
        var starting =
                new TaskStatus(
                        TaskState.STARTING, cluster.clock.instant(), "", "", null, List.of());
        cluster.store.soft(List.of(new SoftChange.TaskProgress(task.id(), starting)));
        turn();

        NetworkTable table = Objects.requireNonNull(told.get(task.nodeId())).table;
        assertThat(table.endpoints("n-front"))
                .extracting(NetworkMessage.Endpoint::serving)
                .containsExactly(true);
        assertThat(table.endpoints("n-ingress")).noneMatch(NetworkMessage.Endpoint::serving);
    }
}
