package belt.control.orchestrator;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskRuntime;
import belt.model.TaskSpec;
import belt.model.TaskState;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A node whose engine is dead holds no containers, and keeps its processes.
class DeadEngineTest {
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

    private Set<NodeId> where(ServiceId service) {
        return cluster.running(service).stream()
                .map(task -> Objects.requireNonNull(task.nodeId()))
                .collect(Collectors.toSet());
    }

    /// Makes the node's engine fail: no more statuses of its containers arrive.
    private void killEngine(NodeId id) {
        cluster.engine(id, false);
        cluster.alive.remove(id);
    }

    private static ServiceSpec process(ServiceSpec spec) {
        return Specs.withTask(
                spec,
                task ->
                        new TaskSpec(
                                TaskRuntime.EXEC,
                                task.container(),
                                task.limits(),
                                task.reservations(),
                                task.restart(),
                                task.placement(),
                                null,
                                List.of(),
                                0));
    }

    @Test
    void containersMoveLikeThoseOfANodeThatIsDown() {
        ServiceId web = cluster.create(Specs.replicated("web", 4));
        ServiceId agent = cluster.create(Specs.global("agent"));
        cluster.settle();
        assertThat(where(web)).containsExactlyInAnyOrder(first, second);
        killEngine(first);
        // the usual restart delay, without waiting for containers that report nothing
        cluster.pass(Duration.ofSeconds(6));
        assertThat(where(web)).containsExactly(second);
        assertThat(cluster.running(web)).hasSize(4);
        assertThat(where(agent)).containsExactly(second);
    }

    @Test
    void processesStayAndMoreOfThemCome() {
        ServiceId exec = cluster.create(process(Specs.replicated("exec", 4)));
        ServiceId everywhere = cluster.create(process(Specs.global("everywhere")));
        cluster.settle();
        Set<Task> before = Set.copyOf(cluster.running(exec));
        cluster.engine(first, false);
        cluster.pass(Duration.ofMinutes(2));
        assertThat(cluster.running(exec)).containsExactlyInAnyOrderElementsOf(before);
        assertThat(where(everywhere)).containsExactlyInAnyOrder(first, second);
        cluster.scale(exec, 8);
        cluster.settle();
        assertThat(cluster.running(exec).stream().filter(task -> first.equals(task.nodeId())))
                .hasSize(4);
    }

    @Test
    void aTaskWithoutAnotherPlaceSaysWhy() {
        cluster.down(second);
        ServiceId web = cluster.create(Specs.replicated("web", 1));
        cluster.settle();
        assertThat(where(web)).containsExactly(first);
        killEngine(first);
        cluster.pass(Duration.ofSeconds(10));
        assertThat(cluster.tasks(web))
                .filteredOn(task -> task.state() == TaskState.PENDING)
                .singleElement()
                .satisfies(task ->
                        assertThat(task.status().error())
                                .contains("container engine not answering on 1 node"));
    }

    @Test
    void theNodeTakesContainersAgainWhenItsEngineIsBack() {
        ServiceId agent = cluster.create(Specs.global("agent"));
        cluster.settle();
        killEngine(first);
        cluster.pass(Duration.ofSeconds(6));
        cluster.engine(first, true);
        cluster.alive.add(first);
        cluster.settle();
        assertThat(where(agent)).containsExactlyInAnyOrder(first, second);
        ServiceId web = cluster.create(Specs.replicated("web", 2));
        cluster.settle();
        assertThat(where(web)).containsExactlyInAnyOrder(first, second);
    }
}
