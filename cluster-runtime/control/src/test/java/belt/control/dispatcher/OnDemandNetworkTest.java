package belt.control.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.MeshPort;
import belt.api.NetworkMessage.NetworkService;
import belt.api.NetworkMessage.NetworkUpdate;
import belt.api.NetworkMessage.ServiceKey;
import belt.api.NetworkMessage.Subscribe;
import belt.control.Specs;
import belt.model.Node;
import belt.model.OnDemandLabel;
import belt.model.Service;
import belt.model.ServiceId;
import belt.store.Action;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Sixteen nodes whose networks are on-demand from their first task on.
@Tag("slow")
class OnDemandNetworkTest extends FedNodes {
    private static final String FRONT = "n-front";
    private static final String INGRESS = "n-ingress";

    private final Map<Long, Session> sessions = new TreeMap<>();
    private OnDemandNetworks.Limits limits = new OnDemandNetworks.Limits(0, 0);

    @BeforeEach
    void sixteenNodes() {
        for (int i = 4; i < 16; i++) {
            connect(cluster.join(withNetworks(Specs.node("n" + i))));
        }
        changeLeader();
    }

    private void changeLeader() {
        startLeader();
        told.values().forEach(this::reconnect);
    }

    private void startLeader() {
        turn();
        feed = new NetworkFeed(cluster.store, LIMITS, limits, queued::add);
        feed.open();
    }

    private void reconnect(Told link) {
        Node node = cluster.node(link.id);
        var session = new Session(link);
        sessions.put(node.number(), session);
        feed.restore(node.number(), link.table.subscriptions());
        feed.greet(session, node);
        turn();
    }

    private Session session(long node) {
        return Objects.requireNonNull(sessions.get(node));
    }

    private Told link(long node) {
        return (Told) session(node).link;
    }

    private void settle() {
        cluster.settle();
        turn();
    }

    private ServiceId deploy(String name, int replicas, int port) {
        ServiceId id = create(service(name, replicas, port, "front"));
        settle();
        return id;
    }

    private List<Long> hosts(ServiceId... services) {
        return Stream.of(services)
                .flatMap(each -> cluster.running(each).stream())
                .map(task -> cluster.node(Objects.requireNonNull(task.nodeId())).number())
                .distinct()
                .sorted()
                .toList();
    }

    private List<Long> receivers(String network, ServiceId service) {
        return sessions.keySet().stream()
                .filter(node ->
                        !link(node).table.targets(new ServiceKey(network, service)).isEmpty())
                .toList();
    }

    private void subscribe(long node, String network, ServiceId service, String target) {
        feed.subscribe(session(node), new Subscribe(1, new ServiceKey(network, service), target));
        turn();
    }

    private void call(ServiceId caller, String target) {
        subscribe(hosts(caller).getFirst(), FRONT, caller, target);
    }

    private NetworkService definition(long node, ServiceId service) {
        return link(node).table.service(new ServiceKey(FRONT, service)).orElseThrow();
    }

    @Test
    void aChangeReachesOnlyTheNodesOfAServiceAndOfItsPeers() {
        ServiceId web = deploy("web", 2, 8080);
        ServiceId db = deploy("db", 2, 0);
        ServiceId other = deploy("other", 8, 0);
        assertThat(receivers(FRONT, db)).isEqualTo(hosts(db));
        told.values().forEach(each -> each.updates = 0);

        call(web, "tasks.DB-alias");
        cluster.scale(web, 3);
        settle();

        assertThat(receivers(FRONT, db))
                .hasSize(5)
                .isEqualTo(hosts(web, db))
                .isEqualTo(receivers(FRONT, web));
        assertThat(hosts(other)).allMatch(node -> link(node).updates == 0);
        assertThat(feed.sendersTo(cluster.running(db).getFirst())).hasSize(5);
    }

    @Test
    void repliesOnceBothEndsHaveAppliedTheSubscription() {
        ServiceId web = deploy("web", 1, 0);
        ServiceId db = deploy("db", 1, 0);
        Session caller = session(hosts(web).getFirst());
        Session called = session(hosts(db).getFirst());
        var replies = new SubscriptionReplies();
        replies.add(caller, 1, List.of(caller, called), 0);

        caller.appliedRevision = caller.sentRevision;
        replies.sendDue(0);
        assertThat(link(caller.nodeNumber).replies).isZero();

        called.appliedRevision = called.sentRevision;
        replies.sendDue(0);
        assertThat(link(caller.nodeNumber).replies).isOne();
    }

    @Test
    void aNodeCannotSubscribeForAServiceThatItDoesNotRun() {
        ServiceId web = deploy("web", 1, 0);
        ServiceId db = deploy("db", 1, 0);
        subscribe(hosts(db).getFirst(), FRONT, web, "db");
        assertThat(receivers(FRONT, db)).isEqualTo(hosts(db));
    }

    @Test
    void nodesLearnOfSharedAndDottedNames() {
        ServiceId web = deploy("web", 1, 0);
        ServiceId db = deploy("db", 1, 0);
        call(web, "db-alias");
        ServiceId namesake = deploy("db-alias", 1, 0);
        ServiceId dotted = deploy("api.example", 1, 0);
        long node = hosts(web).getFirst();

        assertThat(definition(node, db).sharedNames()).containsExactly("db-alias");
        assertThat(definition(node, dotted).names()).contains("api.example");
        call(web, "db-alias");
        assertThat(receivers(FRONT, namesake)).contains(node);
    }

    @Test
    void aNameReachesBothAServiceAndAContainerThatShareIt() {
        ServiceId web = create(service("web", 1, 0, "back"));
        create(service("db", 1, 0, "back"));
        settle();
        long node = hosts(web).getFirst();
        long other =
                sessions.keySet().stream().filter(each -> each != node).findFirst().orElseThrow();
        String container = attach(link(other).id, "db");
        settle();

        subscribe(node, "n-back", web, "db");

        assertThat(link(node).table.endpoints("n-back"))
                .hasSize(3)
                .anyMatch(each -> each.key().id().equals(container));
    }

    @Test
    void aNewLeaderKeepsTheReplyPathsToNodesThatHaveNotReconnected() {
        ServiceId web = deploy("web", 1, 8080);
        ServiceId client = deploy("client", 1, 0);
        call(client, "web");
        subscribe(hosts(client).getFirst(), INGRESS, web, "");
        Told host = link(hosts(web).getFirst());
        List<Set<?>> before = sets(host.table.all());

        startLeader();
        reconnect(host);

        assertThat(sets(host.table.all())).isEqualTo(before);
        assertThat(host.table.gateways()).hasSize(2);
    }

    @Test
    void aNetworkSwitchesWithItsSize() {
        limits = new OnDemandNetworks.Limits(8, 0);
        changeLeader();
        ServiceId db = deploy("db", 1, 0);
        ServiceId web = deploy("web", 7, 0);
        assertThat(receivers(FRONT, db)).hasSize(8);
        for (int replicas : List.of(8, 4)) {
            cluster.scale(web, replicas);
            settle();
            assertThat(receivers(FRONT, db)).hasSize(1);
        }
        cluster.scale(web, 3);
        settle();
        assertThat(receivers(FRONT, db)).hasSize(4);
    }

    private void label(ServiceId id, String value) {
        Service service = cluster.store.read(view -> view.service(id)).orElseThrow();
        cluster.propose(
                new Action.PutService(
                        service.withSpec(service.spec().withLabel(OnDemandLabel.NAME, value)),
                        service.meta().version()));
        settle();
    }

    @Test
    void aServiceLabelOptsItsExistingNetworksOut() {
        ServiceId web = deploy("web", 1, 8080);
        ServiceId db = deploy("db", 1, 0);
        label(db, "false");
        assertThat(receivers(FRONT, web)).hasSize(2);
        assertThat(receivers(INGRESS, web)).hasSize(1);
        label(web, "false");
        changeLeader();
        assertThat(receivers(INGRESS, web)).hasSize(16);
        label(web, "true");
        assertThat(receivers(INGRESS, web)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNodeThatMissesTheSwitchStillGetsReplies(boolean noticedBefore) {
        ServiceId web = deploy("web", 1, 8080);
        ServiceId client = deploy("client", 1, 0);
        ServiceId other = deploy("other", 1, 0);
        label(web, "false");
        long host = hosts(web).getFirst();
        long absent = hosts(client).getFirst();
        if (noticedBefore) {
            feed.disconnected(session(absent));
        }
        label(web, "true");
        if (!noticedBefore) {
            feed.disconnected(session(absent));
        }
        Session confirmed = session(hosts(other).getFirst());
        confirmed.appliedRevision = confirmed.sentRevision;
        feed.disconnected(confirmed);
        turn();
        assertThat(receivers(FRONT, client)).contains(host);
        assertThat(receivers(FRONT, other)).doesNotContain(host);
        assertThat(link(host).table.gateway(absent)).isPresent();

        reconnect(link(absent));
        assertThat(receivers(FRONT, client)).doesNotContain(host);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void subscriptionsSurviveRandomChanges(long seed) {
        var random = new Random(seed);
        ServiceId anchor = deploy("anchor", 1, 7000);
        var services = new ArrayList<>(List.of(deploy("first", 2, 7001)));
        var calls = new HashSet<List<ServiceId>>();
        var entries = new HashMap<ServiceId, Long>();
        for (int step = 0; step < 80; step++) {
            ServiceId one = services.get(random.nextInt(services.size()));
            ServiceId other = services.get(random.nextInt(services.size()));
            long node = List.copyOf(sessions.keySet()).get(random.nextInt(sessions.size()));
            switch (random.nextInt(8)) {
                case 0 -> services.add(deploy("s" + step, 1 + random.nextInt(3), 8000 + step));
                case 1 -> cluster.scale(one, random.nextInt(6) == 0 ? 24 : 1 + random.nextInt(4));
                case 2 -> {
                    if (services.size() > 3) {
                        cluster.remove(one);
                        services.remove(one);
                        calls.removeIf(call -> call.contains(one));
                        entries.remove(one);
                    }
                }
                case 3 -> changeLeader();
                case 4 -> {
                    subscribe(node, INGRESS, one, "");
                    entries.put(one, node);
                }
                default -> {
                    call(
                            one,
                            definition(hosts(other).getFirst(), other)
                                    .virtualAddresses()
                                    .getFirst());
                    calls.add(List.of(one, other));
                }
            }
            settle();
            String when = "seed " + seed + ", step " + step;
            for (List<ServiceId> call : calls) {
                assertReaches(when, FRONT, hosts(call.getFirst()), call.getLast());
                assertReaches(when, FRONT, hosts(call.getLast()), call.getFirst());
            }
            entries.forEach(
                    (service, entry) -> assertReaches(when, INGRESS, List.of(entry), service));
            sessions.keySet().forEach(each -> assertCurrent(when, each));
        }
        services.forEach(cluster::remove);
        settle();
        assertThat(told.values())
                .flatMap(each -> each.table.all().services())
                .allMatch(each -> each.key().service().equals(anchor));
    }

    private void assertReaches(String when, String network, List<Long> nodes, ServiceId service) {
        int running = cluster.running(service).size();
        for (long node : nodes) {
            List<Endpoint> targets = link(node).table.targets(new ServiceKey(network, service));
            assertThat(targets)
                    .as(when)
                    .hasSizeBetween(running > LIMITS.tasks() ? 1 : running, running);
            if (network.equals(INGRESS)) {
                assertThat(link(node).table.portsOf(service))
                        .as(when)
                        .noneMatch(MeshPort::onDemand);
                assertThat(targets)
                        .as(when)
                        .allMatch(each -> link(each.node()).table.gateway(node).isPresent());
            }
        }
    }

    /// A node has nothing obsolete.
    private void assertCurrent(String when, long node) {
        NetworkUpdate all = anew(link(node).id);
        List<Endpoint> known =
                link(node).table.all().endpoints().stream().map(Endpoint::resting).toList();
        assertThat(
                        all.endpoints().stream()
                                .map(Endpoint::resting)
                                .collect(Collectors.toSet())
                                .containsAll(known))
                .as(when)
                .isTrue();
        assertThat(all.endpoints())
                .as(when)
                .filteredOn(
                        each -> cluster.running(each.owner().service()).size() <= LIMITS.tasks())
                .filteredOn(each -> each.node() == node)
                .allMatch(each -> known.contains(each.resting()));
    }
}
