package belt.control.https;

import static belt.control.https.RoutedCluster.routed;
import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.model.Availability;
import belt.model.NetworkSpec;
import belt.model.NodeId;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.route.ProxyLabels;
import belt.store.Action;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ProxyPlacementTest {
    private final RoutedCluster world = new RoutedCluster();
    private final SteppedCluster cluster = world.cluster;
    private final NodeId manager = cluster.alive.iterator().next();

    @BeforeEach
    void oneRoute() {
        route("web");
    }

    private void route(String name) {
        world.services.create(routed(name, "front", "route.1.host=" + name + ".test"));
    }

    private NodeId join(String name) {
        return cluster.join(Specs.withNetworks(Specs.node(name))).id();
    }

    private NodeId joinLabelled() {
        NodeId id = join("edge");
        cluster.propose(
                new Action.SetNodeSpec(
                        id,
                        cluster.node(id).spec().withLabels(Map.of(ProxyLabels.NODE, "true")),
                        Action.ANY_VERSION));
        return id;
    }

    private List<NodeId> serving() {
        world.keepProxy();
        return cluster.running(world.proxy().id()).stream()
                .map(task -> Objects.requireNonNull(task.nodeId()))
                .toList();
    }

    private List<Task> replaced() {
        return cluster.tasks(world.proxy().id()).stream()
                .filter(task ->
                        task.state() == TaskState.RUNNING && task.desired() == TaskState.SHUTDOWN)
                .toList();
    }

    /// Runs the cluster with proxies that never exit, as if they had open WebSockets.
    private void runWithOpenConnections(Duration time) {
        cluster.clock.advanceTo(cluster.clock.instant().plus(time));
        new ProxyKeeper(cluster.store, cluster.log, cluster.clock).run();
        for (int i = 0; i < 8; i++) {
            cluster.step();
            cluster.log.commitAll();
            cluster.agents(task -> !task.desired().after(TaskState.RUNNING));
        }
    }

    @Test
    void aDrainedNodeServesUntilAManagerHasTakenOver() {
        NodeId edge = joinLabelled();
        join("other");
        assertThat(serving()).containsExactly(edge);
        cluster.alive.remove(manager);
        cluster.availability(edge, Availability.DRAIN);
        cluster.settle();
        assertThat(serving()).containsExactly(edge);
        cluster.alive.add(manager);
        cluster.settle();
        assertThat(serving()).containsExactly(manager);

        cluster.availability(edge, Availability.ACTIVE);
        assertThat(serving()).containsExactlyInAnyOrder(edge, manager);
        assertThat(serving()).containsExactly(edge);
    }

    @Test
    void leavesNodesThatAreDownOrPaused() {
        NodeId edge = joinLabelled();
        NodeId other = join("other");
        world.keepProxy();
        cluster.down(edge);
        assertThat(serving()).containsExactly(manager);
        cluster.availability(manager, Availability.PAUSE);
        world.keepProxy();
        assertThat(serving()).containsExactly(other);
    }

    @Test
    void theSeventeenthNodeMovesNoProxy() {
        cluster.availability(manager, Availability.DRAIN);
        List<NodeId> first = IntStream.range(0, 16).mapToObj(i -> join("first" + i)).toList();
        world.keepProxy();
        List<Task> before = cluster.running(world.proxy().id());
        IntStream.range(0, 20).forEach(i -> join("later" + i));
        world.keepProxy();
        assertThat(cluster.running(world.proxy().id())).hasSize(16).isEqualTo(before);

        first.forEach(cluster::down);
        assertThat(serving()).hasSize(3);
    }

    @Test
    void replacedProxiesStayWithinALimitAndDoNotDelayARestart() {
        world.keepProxy();
        Task oldest = cluster.running(world.proxy().id()).getFirst();
        for (int i = 0; i < 17; i++) {
            route("more" + i);
            runWithOpenConnections(Duration.ofDays(1));
        }
        runWithOpenConnections(Duration.ofMinutes(1));
        assertThat(replaced()).hasSize(17);
        runWithOpenConnections(Duration.ofDays(1));
        assertThat(replaced()).hasSize(16).extracting(Task::id).doesNotContain(oldest.id());

        cluster.end(cluster.running(world.proxy().id()).getFirst(), TaskState.FAILED);
        runWithOpenConnections(Duration.ZERO);
        runWithOpenConnections(Duration.ofSeconds(6));
        assertThat(cluster.running(world.proxy().id())).hasSize(1);

        cluster.availability(manager, Availability.DRAIN);
        runWithOpenConnections(Duration.ZERO);
        assertThat(replaced()).hasSize(1);
        runWithOpenConnections(Duration.ofSeconds(31));
        assertThat(replaced()).isEmpty();
    }

    @Test
    void replacedProxiesDoNotUseUpASmallSubnet() {
        world.networks.create(
                new NetworkSpec(
                        "small",
                        Map.of(),
                        NetworkSpec.OVERLAY,
                        Map.of(),
                        false,
                        false,
                        false,
                        false,
                        "",
                        Map.of(),
                        List.of(new NetworkSpec.Range("192.0.2.0/28", "", "", Map.of())),
                        ""));
        world.services.create(routed("small", "small", "route.1.host=small.test"));
        world.keepProxy();
        for (int i = 0; i < 15; i++) {
            route("more" + i);
            runWithOpenConnections(Duration.ofDays(1));
        }
        runWithOpenConnections(Duration.ofDays(1));
        assertThat(replaced()).hasSize(4);
        assertThat(cluster.running(world.proxy().id()))
                .extracting(Task::specVersion)
                .containsExactly(world.proxy().specVersion());
    }
}
