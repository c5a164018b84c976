package belt.control.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.ops.ClaimOps;
import belt.core.ClaimLabel;
import belt.core.StackLabel;
import belt.model.Availability;
import belt.model.ClaimChange;
import belt.model.Dialect;
import belt.model.Mount;
import belt.model.NodeId;
import belt.model.PrivatePort;
import belt.model.Protocol;
import belt.model.RestartCondition;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.TaskState;
import belt.model.placement.HostGroup;
import belt.model.placement.HostGroups;
import belt.store.Action;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HostGroupTest {
    private final SteppedCluster cluster = new SteppedCluster();
    private final List<NodeId> nodes = new ArrayList<>();

    @BeforeEach
    void threeNodes() {
        for (int i = 1; i <= 3; i++) {
            nodes.add(cluster.join(Specs.node("node" + i)).id());
        }
        cluster.lead();
    }

    private static ServiceSpec plain(String name) {
        return inProject(Specs.replicated(name, 1));
    }

    private static ServiceSpec inProject(ServiceSpec spec) {
        return spec.withLabel(StackLabel.NAME, "shop").withDialect(Dialect.COMPOSE);
    }

    private static ServiceSpec binding(String name, String path) {
        return plain(name)
                .changeContainer(container ->
                        container.mounts(List.of(Mount.of("bind", path, path, false))));
    }

    private static ServiceSpec proxy() {
        return binding("proxy", "/run/docker.sock");
    }

    private static ServiceSpec database() {
        return inProject(Specs.mounting("db", Map.of(ClaimLabel.NAME, "data"), List.of("data")));
    }

    private static ServiceSpec reserving(ServiceSpec spec, int cpus) {
        return spec.changeTask(task -> Specs.reserving(task, Specs.resources(cpus, 0)));
    }

    private List<NodeId> places(ServiceId... services) {
        cluster.pass(Duration.ofSeconds(30));
        return Stream.of(services)
                .flatMap(id -> cluster.running(id).stream())
                .map(task -> Objects.requireNonNull(task.nodeId()))
                .toList();
    }

    private NodeId commonNode(ServiceId... services) {
        List<NodeId> places = places(services);
        assertThat(places).hasSize(services.length).containsOnly(places.getFirst());
        return places.getFirst();
    }

    private static List<String> group(ServiceSpec... specs) {
        return new HostGroups(Stream.of(specs))
                .find(specs[0].name())
                .map(HostGroup::names)
                .orElse(List.of());
    }

    @Test
    void onlyServicesThatUseTheirHostFormAGroup() {
        ServiceSpec local =
                plain("local")
                        .withPrivatePorts(
                                List.of(new PrivatePort("127.0.0.1", 81, 80, Protocol.TCP)));
        ServiceSpec host = inProject(Specs.on(plain("host"), "host"));
        ServiceSpec gateway =
                plain("gateway")
                        .changeContainer(
                                container -> container.hosts(List.of("host-gateway outside")));
        assertThat(group(host, local, gateway, plain("web")))
                .containsExactly("gateway", "host", "local");
        assertThat(
                        group(
                                binding("a", "/run/php"),
                                binding("b", "/run/php/fpm.sock"),
                                binding("c", "/run/php8")))
                .containsExactly("a", "b");
        assertThat(
                        group(
                                plain("top")
                                        .changeContainer(container -> container.pidMode("host")),
                                plain("web")))
                .hasSize(2);
        assertThat(group(binding("a", "/etc/localtime"), binding("b", "/etc/localtime"))).isEmpty();
        assertThat(group(plain("web"), proxy().withDialect(Dialect.STACK))).isEmpty();
        assertThat(group(plain("web"), proxy().withLabel(ServiceSpec.ONE_OFF_LABEL, "proxy")))
                .isEmpty();
    }

    @Test
    void aProxyIsTiedToOtherProjectsOnItsNetworks() {
        assertThat(
                        group(
                                inProject(Specs.on(proxy(), "edge"))
                                        .withLabel(StackLabel.NAME, "front"),
                                inProject(Specs.on(plain("web"), "edge", "own")),
                                inProject(Specs.on(plain("cache"), "own"))))
                .containsExactly("proxy", "web");
    }

    @Test
    void aGroupGathersAndLeavesNodesTogether() {
        ServiceId web = cluster.create(plain("web"));
        ServiceId api = cluster.create(plain("api"));
        assertThat(places(web, api)).doesNotHaveDuplicates();
        ServiceId proxy = cluster.create(proxy());
        NodeId first = commonNode(web, api, proxy);
        cluster.availability(first, Availability.DRAIN);
        NodeId second = commonNode(web, api, proxy);
        cluster.down(second);
        assertThat(List.of(first, second, commonNode(web, api, proxy))).doesNotHaveDuplicates();
    }

    @Test
    void aGroupWaitsForItsDataAndFollowsIt() {
        cluster.propose(new Action.ClaimVolume("data", nodes.get(1)));
        ServiceId db = cluster.create(database());
        ServiceId proxy = cluster.create(proxy());
        assertThat(commonNode(db, proxy)).isEqualTo(nodes.get(1));
        long version =
                cluster.store.read(view -> view.claim("data")).orElseThrow().meta().version();
        new ClaimOps(cluster.store, cluster.log)
                .put(List.of(new ClaimChange("data", version, nodes.get(2), null, true)));
        assertThat(commonNode(db, proxy)).isEqualTo(nodes.get(2));
        cluster.availability(nodes.get(2), Availability.DRAIN);
        assertThat(places(db, proxy)).isEmpty();
        assertThat(cluster.tasks(proxy))
                .anyMatch(task -> task.status().error().contains("with db on node3"));
    }

    @Test
    void aGroupMovesToANodeWithRoomForAll() {
        ServiceId proxy = cluster.create(reserving(proxy(), 1));
        NodeId small = commonNode(proxy);
        commonNode(
                cluster.create(
                        reserving(Specs.replicated("other", 1), 2)
                                .withConstraints(List.of("node.id==" + small.value()))));
        assertThat(commonNode(proxy, cluster.create(reserving(plain("web"), 2))))
                .isNotEqualTo(small);
    }

    @Test
    void replicasSpreadAndConstraintsWin() {
        ServiceId proxy = cluster.create(proxy().withConstraints(List.of("node.hostname==node3")));
        ServiceId web = cluster.create(plain("web").withReplicas(2));
        ServiceId apart =
                cluster.create(plain("apart").withConstraints(List.of("node.hostname==node1")));
        assertThat(places(web)).hasSize(2).containsOnlyOnce(commonNode(proxy));
        assertThat(places(apart)).containsExactly(nodes.getFirst());
    }

    @Test
    void aNewLeaderMovesNothing() {
        ServiceId web = cluster.create(plain("web"));
        ServiceId proxy = cluster.create(proxy().withDialect(Dialect.STACK));
        List<NodeId> before = places(web, proxy);
        cluster.stopLeading();
        cluster.update(proxy, proxy());
        cluster.lead();
        assertThat(places(web, proxy)).doesNotHaveDuplicates().isEqualTo(before);
    }

    @Test
    void aSingleReplicaKeepsItsNodeWhileItFits() {
        ServiceSpec spec = reserving(plain("web"), 3);
        ServiceId web = cluster.create(spec);
        NodeId node = commonNode(web);
        commonNode(
                cluster.create(
                        reserving(Specs.replicated("other", 1), 1)
                                .withConstraints(List.of("node.id==" + node.value()))));
        cluster.update(web, spec.forceUpdated());
        assertThat(commonNode(web)).isEqualTo(node);
        cluster.availability(node, Availability.PAUSE);
        cluster.end(cluster.running(web).getFirst(), TaskState.FAILED);
        assertThat(commonNode(web)).isEqualTo(node);
        cluster.availability(node, Availability.ACTIVE);
        cluster.update(web, reserving(spec, 4));
        assertThat(commonNode(web)).isNotEqualTo(node);
    }

    @Test
    void aCrashDoesNotSeparateAGroupWhoseNodeIsFull() {
        ServiceId proxy = cluster.create(proxy());
        ServiceId web = cluster.create(plain("web"));
        ServiceId setup =
                cluster.create(
                        reserving(plain("setup"), 2)
                                .changeTask(task ->
                                        task.withRestart(
                                                task.restart()
                                                        .withCondition(
                                                                RestartCondition.ON_FAILURE))));
        NodeId node = commonNode(proxy, web, setup);
        cluster.end(cluster.running(setup).getFirst(), TaskState.COMPLETE);
        commonNode(
                cluster.create(
                        reserving(Specs.replicated("other", 1), 3)
                                .withConstraints(List.of("node.id==" + node.value()))));

        cluster.end(cluster.running(web).getFirst(), TaskState.COMPLETE);
        assertThat(commonNode(proxy, web)).isEqualTo(node);
        cluster.update(web, plain("web").restarted());
        assertThat(commonNode(proxy, web)).isEqualTo(node);
    }
}
