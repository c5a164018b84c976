package belt.control.orchestrator;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.model.Availability;
import belt.model.NodeCondition.Kind;
import belt.model.NodeId;
import belt.model.Resources;
import belt.model.ServiceId;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A node with a condition gets tasks only as a last resort, and keeps those that run.
class ImpairedNodeTest {
    private static final Duration LONG = Duration.ofMinutes(3);

    private final SteppedCluster cluster = new SteppedCluster();
    private NodeId first;
    private NodeId second;

    @BeforeEach
    void twoNodes() {
        first = cluster.join(Specs.node("node1")).id();
        second = cluster.join(Specs.node("node2")).id();
        cluster.lead();
        cluster.settle();
    }

    private ServiceId create(ServiceSpec spec) {
        ServiceId id = cluster.create(spec);
        cluster.settle();
        return id;
    }

    private List<NodeId> where(ServiceId service) {
        return cluster.running(service).stream()
                .map(task -> Objects.requireNonNull(task.nodeId()))
                .toList();
    }

    /// Places a service on the first node, where its start hangs.
    private ServiceId hang(ServiceSpec spec) {
        cluster.availability(second, Availability.PAUSE);
        cluster.alive.remove(first);
        ServiceId id = create(spec);
        cluster.availability(second, Availability.ACTIVE);
        cluster.settle();
        assertThat(cluster.tasks(id)).extracting(Task::nodeId).contains(first);
        return id;
    }

    @Test
    void newTasksAvoidItUntilItWorksAgain() {
        ServiceId old = create(Specs.replicated("old", 2));
        cluster.conditions(first, Kind.STORAGE);
        assertThat(where(create(Specs.replicated("few", 3)))).containsOnly(second).hasSize(3);
        assertThat(where(create(Specs.replicated("many", 100)))).containsOnly(second).hasSize(100);
        cluster.pass(LONG);
        assertThat(where(old)).containsExactlyInAnyOrder(first, second);
        assertThat(cluster.tasks(old)).hasSize(2);
        cluster.conditions(first, Kind.RAFT_LOG);
        assertThat(where(create(Specs.replicated("late", 1)))).containsExactly(first);
    }

    @Test
    void aFaultOnAllEligibleNodesBlocksNothing() {
        cluster.conditions(first, Kind.NAMES);
        assertThat(
                        where(
                                create(
                                        Specs.replicated("pinned", 1)
                                                .withConstraints(List.of("node.hostname==node1")))))
                .containsExactly(first);
        assertThat(where(create(Specs.global("everywhere"))))
                .containsExactlyInAnyOrder(first, second);
        cluster.conditions(second, Kind.NAMES);
        assertThat(where(create(Specs.replicated("both", 2))))
                .containsExactlyInAnyOrder(first, second);
        cluster.conditions(first, Kind.ENGINE, Kind.NAMES);
        assertThat(where(create(Specs.replicated("milder", 2)))).containsExactly(second, second);
    }

    @Test
    void aWaitingTaskNamesItAndGoesThereWhenTheOthersFailToo() {
        cluster.conditions(first, Kind.NAMES);
        ServiceId big =
                create(
                        Specs.withTask(
                                Specs.replicated("big", 2),
                                task ->
                                        Specs.reserving(
                                                task,
                                                cluster.node(second).description().resources())));
        cluster.pass(Duration.ofSeconds(2));
        assertThat(cluster.tasks(big))
                .extracting(task -> task.status().error())
                .contains("no suitable node (insufficient resources on 1 node; 1 node impaired)");
        cluster.conditions(second, Kind.NAMES);
        cluster.settle();
        assertThat(where(big)).containsExactlyInAnyOrder(first, second);
    }

    @Test
    void anOverdueStartGoesElsewhereWithoutWaitingForTheNode() {
        ServiceId web = hang(Specs.replicated("web", 1));
        cluster.conditions(first, Kind.ENGINE);
        cluster.settle();
        assertThat(cluster.tasks(web)).hasSize(1);
        cluster.pass(OverdueStarts.LIMIT);
        assertThat(where(web)).containsExactly(second);
        cluster.conditions(first);
        cluster.alive.add(first);
        cluster.pass(LONG);
        assertThat(cluster.tasks(web))
                .extracting(Task::state)
                .containsExactlyInAnyOrder(TaskState.SHUTDOWN, TaskState.RUNNING);
    }

    @Test
    void aStartThatWasMovedGetsTwiceTheTime() {
        NodeId third = cluster.join(Specs.node("node3")).id();
        cluster.availability(third, Availability.PAUSE);
        ServiceId web = hang(Specs.replicated("web", 1));
        cluster.alive.remove(second);
        cluster.conditions(first, Kind.TASK_START);
        cluster.pass(OverdueStarts.LIMIT);
        assertThat(cluster.tasks(web))
                .extracting(Task::nodeId)
                .containsExactlyInAnyOrder(first, second);

        cluster.availability(third, Availability.ACTIVE);
        cluster.conditions(second, Kind.TASK_START);
        cluster.pass(OverdueStarts.LIMIT.plusSeconds(10));
        assertThat(cluster.tasks(web)).hasSize(2);
        cluster.pass(Duration.ofSeconds(15));
        assertThat(where(web)).containsExactly(third);
    }

    @Test
    void aSlowStartStaysUntilItsNodeIsImpairedAndAnotherIsNot() {
        ServiceId web = hang(Specs.replicated("web", 1));
        cluster.pass(LONG);
        cluster.conditions(second, Kind.STORAGE);
        cluster.conditions(first, Kind.TASK_START);
        cluster.pass(LONG);
        assertThat(cluster.tasks(web)).hasSize(1);
        cluster.conditions(second);
        cluster.settle();
        assertThat(where(web)).containsExactly(second);
    }

    @Test
    void overdueStartsMoveOnlyAsFarAsThereIsRoom() {
        Resources all = cluster.node(second).description().resources();
        ServiceId other =
                create(reserving("other", 1, all).withConstraints(List.of("node.hostname==node2")));
        ServiceId web =
                hang(reserving("web", 2, new Resources(0, all.memoryBytes() / 2, 0, List.of())));
        cluster.conditions(first, Kind.ENGINE);
        cluster.pass(LONG);
        assertThat(cluster.tasks(web)).extracting(Task::nodeId).containsExactly(first, first);

        cluster.update(
                other,
                reserving("other", 1, new Resources(0, all.memoryBytes() / 2, 0, List.of()))
                        .withConstraints(List.of("node.hostname==node2")));
        cluster.pass(LONG);
        assertThat(where(web)).containsExactly(second);
        assertThat(cluster.tasks(web)).hasSize(3);
    }

    private static ServiceSpec reserving(String name, int replicas, Resources each) {
        return Specs.withTask(
                Specs.replicated(name, replicas), task -> Specs.reserving(task, each));
    }

    @Test
    void anUpdateContinuesPastAStartThatWasMoved() {
        cluster.availability(first, Availability.PAUSE);
        ServiceSpec spec = Specs.replicated("web", 2);
        ServiceId web = create(spec);
        cluster.availability(first, Availability.ACTIVE);
        cluster.alive.remove(first);
        cluster.update(web, Specs.withImage(spec, "next"));
        cluster.pass(Duration.ofSeconds(5));
        assertThat(cluster.tasks(web)).extracting(Task::nodeId).contains(first);
        cluster.conditions(first, Kind.ENGINE);
        cluster.pass(LONG);
        assertThat(cluster.running(web))
                .hasSize(2)
                .allMatch(task -> task.specVersion() == cluster.service(web).specVersion());
    }

    @Test
    void jobsWritersAndGlobalTasksAreNeverStartedTwice() {
        List<ServiceId> tied =
                List.of(
                        hang(
                                Specs.replicated("job", 1)
                                        .withMode(new ServiceMode.ReplicatedJob(1, 1))),
                        hang(Specs.mounting("db", Map.of(), List.of("data"))),
                        hang(
                                Specs.global("agent")
                                        .withConstraints(List.of("node.hostname==node1"))));
        cluster.conditions(first, Kind.ENGINE);
        cluster.pass(LONG);
        cluster.conditions(first);
        cluster.alive.add(first);
        cluster.settle();
        for (ServiceId each : tied) {
            assertThat(cluster.tasks(each)).hasSize(1);
            assertThat(where(each)).containsExactly(first);
        }
    }

    @Test
    void aTaskRestartsBesideItsData() {
        ServiceId db = create(Specs.mounting("db", Map.of(), List.of("data")));
        NodeId home = where(db).getFirst();
        cluster.conditions(home, Kind.NAMES);
        cluster.end(cluster.running(db).getFirst(), TaskState.FAILED);
        cluster.pass(LONG);
        assertThat(where(db)).containsExactly(home);
    }
}
