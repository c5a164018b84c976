package belt.control.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.NetworkMessage;
import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.Gateway;
import belt.api.NetworkMessage.NetworkDelivery;
import belt.control.Specs;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.SubsetLabel;
import belt.model.Task;
import belt.model.TaskState;
import belt.overlay.table.NetworkTable;
import belt.store.Action;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PartialNetworkTest extends FedNodes {
    private static final String FRONT = "n-front";
    private static final String INGRESS = "n-ingress";

    private final Map<Node, Session> nodes = new LinkedHashMap<>();

    @BeforeEach
    void twelveNodes() {
        List.copyOf(told.keySet())
                .forEach(id -> nodes.put(cluster.node(id), connect(cluster.node(id))));
        for (int i = 4; i < 12; i++) {
            add(withNetworks(Specs.node("n" + i)));
        }
        turn();
    }

    private Node add(Node node) {
        Node joined = cluster.join(node);
        nodes.put(joined, connect(joined));
        return joined;
    }

    private Node node(int index) {
        return List.copyOf(nodes.keySet()).get(index);
    }

    private Session session(Node node) {
        return Objects.requireNonNull(nodes.get(node));
    }

    private void settle() {
        cluster.settle();
        turn();
    }

    private ServiceId web() {
        ServiceId web = create(service("web", 24, 8080, "front"));
        settle();
        return web;
    }

    private List<Endpoint> on(Node host, Node knownBy, String network) {
        return table(knownBy).endpoints(network).stream()
                .filter(each -> each.node() == host.number())
                .toList();
    }

    @Test
    void eachNodeUsesASubsetAndEachTaskIsUsedByAsManyNodes() {
        web();

        for (String network : List.of(FRONT, INGRESS)) {
            var users = new HashMap<String, Integer>();
            for (Node node : nodes.keySet()) {
                assertThat(table(node).network(network).orElseThrow().partial()).isTrue();
                assertThat(table(node).endpoints(network)).hasSize(6).allMatch(Endpoint::serving);
                assertThat(table(node).gateways()).hasSize(3);
                table(node)
                        .endpoints(network)
                        .forEach(each -> users.merge(each.key().id(), 1, Integer::sum));
            }
            assertThat(users).hasSize(24);
            assertThat(users.values()).containsOnly(3);
        }
    }

    @Test
    void anAddressThatIsAskedForIsToldBothWaysAndGetsNoSubset() {
        web();
        Node asker = node(0);
        Node far = node(6);
        assertThat(on(far, asker, FRONT)).isEmpty();
        List<String> addresses = on(far, far, FRONT).getFirst().addresses();

        feed.find(session(asker), new NetworkMessage.FindAddresses(FRONT, addresses));
        publish();

        assertThat(on(far, asker, FRONT)).hasSize(2).noneMatch(Endpoint::serving);
        assertThat(on(asker, far, FRONT)).hasSize(2).noneMatch(Endpoint::serving);
    }

    @Test
    void namesAreResolvedOnlyForNodesOfTheNetwork() {
        web();
        Endpoint far = on(node(6), node(6), FRONT).getFirst();
        var question = new NetworkMessage.FindName(7, FRONT, far.names().getFirst());
        Node outside = add(withNetworks(Specs.node("outside")));

        assertThat(feed.find(session(node(0)), question))
                .isEqualTo(new NetworkMessage.FoundName(7, far.addresses()));
        assertThat(feed.find(session(outside), question).addresses()).isEmpty();
        feed.find(session(outside), new NetworkMessage.FindAddresses(FRONT, far.addresses()));
        turn();
        assertThat(table(outside).endpoints(FRONT)).isEmpty();
    }

    @Test
    void theNodeOfASmallServiceUsesAllTasksAndIsKnownToAll() {
        web();
        ServiceId proxy = create(service("proxy", 1, 0, "front"));
        settle();
        Node host =
                cluster.node(Objects.requireNonNull(cluster.running(proxy).getFirst().nodeId()));

        assertThat(table(host).endpoints(FRONT)).hasSize(25).allMatch(Endpoint::serving);
        nodes.keySet().forEach(node -> assertThat(on(host, node, FRONT)).hasSize(3));

        cluster.remove(proxy);
        settle();
        nodes.keySet().forEach(node -> assertThat(table(node).endpoints(FRONT)).hasSize(6));
    }

    @Test
    void aTaskIsStoppedOnceTheNodesThatKnowItHaveConfirmed() {
        Task task = cluster.running(web()).getFirst();

        assertThat(feed.sendersTo(task))
                .containsExactlyInAnyOrderElementsOf(
                        nodes.keySet().stream()
                                .filter(node ->
                                        table(node).endpoints(FRONT).stream()
                                                .anyMatch(each ->
                                                        each.key().id().equals(task.id().value())))
                                .map(this::session)
                                .toList())
                .hasSize(3);
        assertThat(feed.isServed(task.serviceId())).isTrue();
    }

    @Test
    void aServiceBecomesLargeAndSmallAgain() {
        ServiceId web = create(service("web", 12, 8080, "front"));
        settle();
        assertThat(table(node(0)).endpoints(FRONT)).hasSize(12);

        cluster.scale(web, 24);
        settle();
        assertThat(table(node(0)).endpoints(FRONT)).hasSize(6);

        cluster.scale(web, 10);
        settle();
        isAllToldToAll("after scaling down");
    }

    private void label(ServiceId service, String value) {
        ServiceSpec spec = cluster.service(service).spec();
        cluster.update(
                service,
                new ServiceSpec(
                        spec.name(),
                        Map.of(SubsetLabel.NAME, value),
                        spec.task(),
                        spec.mode(),
                        null,
                        null,
                        spec.endpoint()));
        settle();
    }

    @Test
    void theLabelGoesBeforeTheSize() {
        ServiceId web = web();

        label(web, "all");
        isAllToldToAll("with all");

        cluster.scale(web, 12);
        settle();
        label(web, "5");
        assertThat(table(node(0)).endpoints(FRONT)).hasSize(5).allMatch(Endpoint::serving);
        check("with 5");
    }

    @Test
    void aStopWaitsUntilTheNodesHaveHadTheirTurn() {
        Task before = cluster.running(web()).getFirst();
        cluster.propose(new Action.DesireTasks(List.of(before.number()), TaskState.SHUTDOWN));
        Task after = cluster.store.read(view -> view.task(before.id()).orElseThrow());
        long later = System.nanoTime() + DrainGate.SILENT_TIMEOUT.toNanos();

        assertThat(gate.holds(before, after)).isTrue();
        publish();
        gate.published();
        nodes.values().forEach(each -> each.appliedRevision = each.sentRevision);
        assertThat(queued).hasSize(3);
        assertThat(gate.release(later)).isEmpty();
        assertThat(gate.release(later + DispatcherSettings.DEFAULT.linger().toNanos())).isEmpty();

        turn();
        nodes.values().forEach(each -> each.appliedRevision = each.sentRevision);
        assertThat(gate.release(later)).as("it lingers").isEmpty();
        assertThat(gate.release(later + DispatcherSettings.DEFAULT.linger().toNanos()))
                .containsExactly(before.id());
    }

    /// If every node were told, each change of a task would be sent 300 times.
    @Test
    void costsFollowTheTasksWhileHostsComeAndGo() {
        int tasks = 250; // what the subnets hold
        for (int i = nodes.size(); i < 150; i++) {
            add(withNetworks(Specs.node("n" + i)));
        }
        turn();
        List<NodeId> third = told.keySet().stream().skip(50).limit(50).toList();
        ServiceId web = create(service("web", tasks, 8080, "front"));
        var costs = new LinkedHashMap<String, Integer>();

        costs.put("start", cost());
        assertThat(cluster.running(web)).hasSize(tasks);
        third.forEach(cluster::down);
        costs.put("a third is down", cost());
        third.forEach(cluster::up);
        costs.put("it is back", cost());
        cluster.scale(web, 50);
        costs.put("scaled down", cost());
        cluster.scale(web, tasks);
        costs.put("scaled up", cost());
        cluster.remove(web);
        costs.put("removal", cost());

        assertThat(costs).allSatisfy((_, sent) -> assertThat(sent).isLessThan(tasks * 30));
    }

    private int cost() {
        told.values().forEach(each -> each.things = 0);
        cluster.settle();
        turns(20);
        return told.values().stream().mapToInt(each -> each.things).sum();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void whateverHappensEveryNodeHasTasksThatCanAnswerIt(long seed) {
        var random = new Random(seed);
        var services = new ArrayList<ServiceId>();
        String[][] choices = {{"front"}, {"back"}, {"front", "back"}, {}};
        int[] sizes = {0, 1, 3, 21, 30};
        for (int step = 0; step < 40; step++) {
            Node node = node(random.nextInt(nodes.size()));
            int size = sizes[random.nextInt(sizes.length)];
            switch (random.nextInt(10)) {
                case 0, 1 -> {
                    if (services.size() < 3) {
                        int port = random.nextBoolean() ? 0 : 8000 + step;
                        String[] networks = choices[random.nextInt(choices.length)];
                        services.add(create(service("s" + step, size, port, networks)));
                    }
                }
                case 2, 3 -> {
                    if (!services.isEmpty()) {
                        cluster.scale(services.get(random.nextInt(services.size())), size);
                    }
                }
                case 4 -> {
                    if (!services.isEmpty()) {
                        cluster.remove(services.remove(random.nextInt(services.size())));
                    }
                }
                case 5 -> cluster.down(node.id());
                case 6 -> cluster.up(node.id());
                case 7 -> add(withNetworks(Specs.node("new" + step)));
                case 8 -> {
                    cluster.down(node.id());
                    cluster.propose(new Action.RemoveNode(node.id()));
                    feed.disconnected(session(node));
                    nodes.remove(node);
                    told.remove(node.id());
                }
                default -> {
                    List<String> address = List.of("10.0.1." + random.nextInt(40));
                    feed.find(session(node), new NetworkMessage.FindAddresses(FRONT, address));
                }
            }
            if (random.nextBoolean()) {
                settle();
                check("seed " + seed + ", step " + step);
            }
        }
        nodes.keySet().forEach(node -> cluster.up(node.id()));
        services.forEach(cluster::remove);
        settle();
        isAllToldToAll("seed " + seed);
    }

    private void isAllToldToAll(String when) {
        for (NodeId id : told.keySet()) {
            assertThat(sets(table(cluster.node(id)).all())).as(when).isEqualTo(sets(anew(id)));
        }
    }

    private void check(String when) {
        for (Node node : nodes.keySet()) {
            var whole = new NetworkTable();
            whole.apply(anew(node.id()));
            for (NetworkDelivery delivery : whole.networks()) {
                String network = delivery.network().id();
                String where = when + ", " + network + " on " + node.description().hostname();
                Collection<Endpoint> all = whole.endpoints(network);
                Collection<Endpoint> known = table(node).endpoints(network);
                assertThat(known)
                        .as(where)
                        .containsAll(
                                all.stream().filter(each -> each.node() == node.number()).toList())
                        .allMatch(each ->
                                all.contains(each)
                                        || all.stream()
                                                .map(Endpoint::resting)
                                                .anyMatch(each::equals));
                assertThat(served(known)).as(where).isEqualTo(served(all));
                canAnswer(node, network, where);
            }
        }
    }

    private static Set<ServiceId> served(Collection<Endpoint> endpoints) {
        return endpoints.stream()
                .filter(Endpoint::serving)
                .map(each -> Objects.requireNonNull(each.service()))
                .collect(Collectors.toSet());
    }

    /// Each host of which a node knows also knows the way back to it.
    private void canAnswer(Node node, String network, String where) {
        for (Node host : nodes.keySet()) {
            if (on(host, node, network).isEmpty()) {
                continue;
            }
            if (network.equals(INGRESS)) {
                assertThat(table(host).gateways())
                        .as(where)
                        .extracting(Gateway::node)
                        .contains(node.number());
            } else {
                assertThat(on(node, host, network))
                        .as(where)
                        .hasSameSizeAs(on(node, node, network));
            }
        }
    }

    @Test
    void aGlobalProxyOnOneNodeOfALargeClusterUsesAllTasks() {
        for (int i = 12; i < 24; i++) {
            add(withNetworks(Specs.node("n" + i)));
        }
        web();
        ServiceSpec global = Specs.on(Specs.global("proxy"), "n-front");
        ServiceId proxy =
                create(global.withConstraints(List.of("node.id==" + node(5).id().value())));
        settle();
        assertThat(table(node(5)).endpoints(FRONT)).hasSize(25).allMatch(Endpoint::serving);
        assertThat(table(node(15)).endpoints(FRONT)).hasSizeLessThan(10);

        // The same service on almost all nodes is large.
        cluster.update(proxy, global.withConstraints(List.of("node.hostname!=n0")));
        settle();
        assertThat(table(node(5)).endpoints(FRONT)).hasSizeLessThan(25);
    }
}
