package belt.control.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.model.Mount;
import belt.model.NodeId;
import belt.model.Placement;
import belt.model.RestartPolicy;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.health.ServiceFacts;
import belt.store.Action;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A service with one replica, and two nodes of which the scheduler prefers the idle one.
class FailuresTest {
    private static final ServiceSpec WEB = Specs.replicated("web", 1);

    private final SteppedCluster cluster = new SteppedCluster();
    private final NodeId idle = join("idle");
    private final NodeId busy = join("busy");

    private NodeId join(String name) {
        return cluster.join(Specs.node(name, Map.of("zone", name), Specs.resources(4, 8192))).id();
    }

    @BeforeEach
    void loadOneNode() {
        cluster.lead();
        cluster.create(
                Specs.replicated("ballast", 3).withConstraints(List.of("node.hostname==busy")));
        cluster.settle();
    }

    private static ServiceSpec mounting(String type) {
        Mount mount = Mount.of(type, type.equals("bind") ? "/srv/data" : "data", "/data", false);
        return WEB.changeContainer(container -> container.mounts(List.of(mount)));
    }

    private void expectOn(NodeId node, ServiceId service, long seconds) {
        cluster.pass(Duration.ofSeconds(seconds));
        assertThat(cluster.running(service)).extracting(Task::nodeId).containsExactly(node);
    }

    private void crash(ServiceId service) {
        cluster.end(cluster.running(service).getFirst(), TaskState.FAILED);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100, 600})
    void leavesARejectingNodeWhateverTheRestartDelay(int seconds) {
        cluster.rejecting.add(idle);
        var restart = new RestartPolicy(null, Duration.ofSeconds(seconds), 0, null);
        expectOn(
                busy,
                cluster.create(WEB.changeTask(task -> task.withRestart(restart))),
                6L * seconds);
    }

    @Test
    void leavesARejectingNodeBeforeADeploymentGivesUp() {
        cluster.rejecting.add(idle);
        ServiceId web = cluster.create(WEB);
        expectOn(busy, web, 30);
        assertThat(cluster.tasks(web))
                .filteredOn(Failures::isFailure)
                .hasSize(ServiceFacts.LOOP_FAILURES - 1);
    }

    @Test
    void countsAttemptsThatOutlastTheWindow() {
        cluster.alive.remove(idle);
        ServiceId web = cluster.create(WEB);
        for (int attempt = 0; attempt < 2; attempt++) {
            cluster.pass(Duration.ofMinutes(11));
            Task pulling =
                    cluster.tasks(web).stream()
                            .filter(task -> !task.state().terminal())
                            .findFirst()
                            .orElseThrow();
            assertThat(pulling.nodeId()).isEqualTo(idle);
            cluster.end(pulling, TaskState.REJECTED);
        }
        expectOn(busy, web, 6);
    }

    @Test
    void aPreferenceDoesNotHoldATaskInAFailingZone() {
        cluster.rejecting.add(idle);
        var spread = new Placement(List.of(), List.of("node.labels.zone"), 0, List.of());
        expectOn(busy, cluster.create(WEB.changeTask(task -> task.withPlacement(spread))), 30);
    }

    @Test
    void aNewLeaderContinuesTheCount() {
        cluster.rejecting.add(idle);
        ServiceId web = cluster.create(mounting("bind"));
        for (int term = 0; term < 5; term++) {
            cluster.pass(Duration.ofSeconds(7));
            cluster.stopLeading();
            cluster.lead();
        }
        expectOn(busy, web, 6);
    }

    @Test
    void theCountDoesNotNeedTheTaskHistory() {
        cluster.rejecting.add(idle);
        ServiceId web = cluster.create(WEB);
        for (int second = 0; second < 30; second++) {
            cluster.pass(Duration.ofSeconds(1));
            cluster.propose(
                    new Action.RemoveTasks(
                            cluster.tasks(web).stream()
                                    .filter(task -> task.desired() == TaskState.SHUTDOWN)
                                    .map(Task::number)
                                    .toList()));
        }
        expectOn(busy, web, 0);
    }

    @Test
    void keepsTryingTheOnlyEligibleNode() {
        cluster.rejecting.add(idle);
        ServiceId web = cluster.create(WEB.withConstraints(List.of("node.hostname==idle")));
        cluster.pass(Duration.ofMinutes(1));
        cluster.rejecting.clear();
        expectOn(idle, web, 11);
    }

    @Test
    void nodesStillTakeTurnsAfterALongOutage() {
        cluster.rejecting.addAll(List.of(idle, busy));
        ServiceId web = cluster.create(WEB);
        cluster.pass(Duration.ofMinutes(30));
        cluster.rejecting.remove(busy);
        expectOn(busy, web, 20);
    }

    @Test
    void usesARepairedNodeAgain() {
        cluster.rejecting.add(idle);
        ServiceId web = cluster.create(WEB);
        expectOn(busy, web, 400);
        cluster.rejecting.clear();
        crash(web);
        expectOn(idle, web, 6);
    }

    @Test
    void leavesANodeThatLacksTheSourceOfAWritableBindMount() {
        cluster.rejecting.add(idle);
        expectOn(busy, cluster.create(mounting("bind")), 30);
    }

    @Test
    void aCrashingContainerWithoutDataMoves() {
        ServiceId web = cluster.create(WEB);
        for (int attempt = 0; attempt < 5; attempt++) {
            expectOn(idle, web, 6);
            crash(web);
        }
        expectOn(busy, web, 6);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bind", "volume"})
    void failuresDoNotMoveAContainerAwayFromItsData(String type) {
        ServiceId db = cluster.create(mounting(type));
        for (int attempt = 0; attempt < 8; attempt++) {
            expectOn(idle, db, 6);
            crash(db);
        }
        cluster.rejecting.add(idle);
        cluster.pass(Duration.ofMinutes(1));
        cluster.stopLeading();
        cluster.lead();
        cluster.pass(Duration.ofMinutes(1));
        cluster.rejecting.clear();
        expectOn(idle, db, 11);
    }
}
