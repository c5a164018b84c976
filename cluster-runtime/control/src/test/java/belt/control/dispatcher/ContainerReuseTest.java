package belt.control.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.Message;
import belt.api.TaskMessage.AssignedTask;
import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.model.Availability;
import belt.model.ContainerStatus;
import belt.model.Dialect;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskState;
import belt.store.Action;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which container the leader tells a new task to continue.
class ContainerReuseTest {
    private static final ServiceSpec WEB = Specs.replicated("web", 1).withDialect(Dialect.COMPOSE);

    private final SteppedCluster cluster = new SteppedCluster();
    private final NodeId node = cluster.join(Specs.node("node1")).id();

    private record Link(NodeId nodeId, String remoteAddress) implements NodeLink {
        @Override
        public void send(Message message) {}

        @Override
        public void close() {}
    }

    private Task deploy(ServiceSpec spec) {
        cluster.reportsContainers = true;
        cluster.lead();
        ServiceId id = cluster.create(spec);
        cluster.settle();
        cluster.join(Specs.node("node2"));
        return cluster.running(id).getFirst();
    }

    /// The node's newest assignment, before the node acts on it.
    private AssignedTask next(Task first) {
        cluster.alive.remove(node);
        cluster.pass(Duration.ofSeconds(10));
        cluster.alive.add(node);
        Task newest =
                cluster.tasks(first.serviceId()).stream()
                        .max(Comparator.comparingLong(Task::number))
                        .orElseThrow();
        assertThat(newest.nodeId()).isEqualTo(node);
        return cluster.store.read(view -> {
            var session = new Session(new Link(node, ""));
            session.assign(newest, view);
            return Objects.requireNonNull(session.takeNews()).tasks().getFirst();
        });
    }

    @Test
    void aStackGetsANewContainer() {
        Task first =
                deploy(
                        WEB.withDialect(Dialect.STACK)
                                .withConstraints(List.of("node.hostname==node1")));
        cluster.end(first, TaskState.FAILED);

        assertThat(next(first).container()).isEmpty();
    }

    @Test
    void aStoppedServiceKeepsItsContainerAcrossAChangeOfLeader() {
        Task first = deploy(WEB);
        cluster.update(
                first.serviceId(), WEB.withRunState(WEB.runState().stop(Duration.ofSeconds(70))));
        assertThat(next(first).stopTimeout()).hasSeconds(70);
        cluster.stopLeading();
        cluster.lead();
        cluster.alive.forEach(cluster::ready);
        cluster.pass(Duration.ofMinutes(2));
        assertThat(cluster.running(first.serviceId())).isEmpty();

        cluster.update(first.serviceId(), WEB.restarted());

        assertThat(next(first).container()).isEqualTo(first.id().value());
    }

    @Test
    void rejectedTasksDoNotPushTheContainerOutOfTheHistory() {
        ServiceSpec pinned = WEB.withConstraints(List.of("node.hostname==node1"));
        Task first = deploy(pinned);
        cluster.update(first.serviceId(), pinned.restarted());
        cluster.rejecting.add(node);
        cluster.pass(Duration.ofMinutes(2));

        assertThat(next(first).container()).isEqualTo(first.id().value());
    }

    @Test
    void aContainerThatWasReplacedIsNotUsedAfterARollback() {
        Task first = deploy(WEB);
        cluster.update(
                first.serviceId(), WEB.changeContainer(container -> container.image("web:2")));
        cluster.pass(Duration.ofSeconds(10));
        cluster.update(first.serviceId(), WEB);

        assertThat(next(first).container()).isEmpty();
    }

    @Test
    void aSlotThatReturnsToANodeGetsANewContainer() {
        Task first = deploy(WEB);
        cluster.availability(node, Availability.DRAIN);
        cluster.pass(Duration.ofSeconds(10));
        NodeId other =
                Objects.requireNonNull(cluster.running(first.serviceId()).getFirst().nodeId());
        cluster.availability(node, Availability.ACTIVE);
        cluster.availability(other, Availability.DRAIN);

        assertThat(next(first).container()).isEmpty();
    }

    @Test
    void aCrashLoopStaysInItsContainerAlsoAcrossAReboot() {
        Task task = deploy(WEB);
        for (int crash = 0; crash < 8; crash++) {
            cluster.end(task, TaskState.FAILED);
            assertThat(next(task).container()).isEqualTo(task.id().value());
            cluster.settle();
            task = cluster.running(task.serviceId()).getFirst();
        }

        shutDown();
        boot();
        var interrupted =
                new Action.TaskReport(
                        task.number(),
                        TaskState.FAILED,
                        cluster.clock.instant(),
                        "",
                        "",
                        new ContainerStatus(task.id().value(), 0, -1),
                        List.of());
        cluster.propose(new Action.ReportTasks(List.of(interrupted)));
        assertThat(next(task).container()).isEqualTo(task.id().value());
    }

    private void shutDown() {
        cluster.announceShutdown(node, true);
        cluster.down(node);
        cluster.pass(Duration.ofSeconds(30));
    }

    private void boot() {
        cluster.up(node);
        cluster.announceShutdown(node, false);
    }

    @Test
    void aPlannedRebootKeepsTheContainerAcrossAChangeOfLeader() {
        Task first = deploy(WEB);
        shutDown();
        cluster.stopLeading();
        cluster.lead();
        cluster.alive.forEach(cluster::ready);
        cluster.pass(Duration.ofMinutes(1));
        boot();
        cluster.end(first, TaskState.FAILED);

        assertThat(next(first).container()).isEqualTo(first.id().value());
    }

    @Test
    void aRestartDuringARebootWaitsForTheContainer() {
        Task first = deploy(WEB);
        shutDown();
        cluster.update(first.serviceId(), WEB.restarted());
        cluster.pass(Duration.ofMinutes(1));
        boot();

        assertThat(next(first).container()).isEqualTo(first.id().value());
    }

    @Test
    void aContainerThatCrashedJustBeforeARebootIsKept() {
        Task first = deploy(WEB);
        cluster.end(first, TaskState.FAILED);
        cluster.settle();
        shutDown();

        assertThat(cluster.tasks(first.serviceId()))
                .extracting(Task::nodeId)
                .containsExactly(node, node);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stack", "expired", "expired while waiting", "drained"})
    void aTaskLeavesANodeThatHasShutDown(String reason) {
        Task first = deploy(reason.equals("stack") ? WEB.withDialect(Dialect.STACK) : WEB);
        shutDown();
        if (reason.endsWith("waiting")) {
            cluster.update(first.serviceId(), WEB.restarted());
            cluster.pass(Duration.ofMinutes(1));
        }
        if (reason.startsWith("expired")) {
            cluster.announceShutdown(node, false);
        } else if (reason.equals("drained")) {
            cluster.availability(node, Availability.DRAIN);
        }
        cluster.pass(Duration.ofSeconds(10));

        assertThat(cluster.running(first.serviceId()))
                .anyMatch(task -> !node.equals(task.nodeId()));
    }
}
