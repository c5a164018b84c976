package belt.control.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.TaskMessage.TaskUpdate;
import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.TaskId;
import belt.model.TaskSpec;
import belt.model.TaskState;
import belt.model.TaskStatus;
import belt.store.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class StatusIntakeTest {
    /// The log refuses a transaction that is too large, and nodes report each state only once.
    @Test
    void storesManyReportsInSmallTransactions() {
        int many = 2 * StatusIntake.REPORTS_PER_CHANGE + 1;
        var cluster = new SteppedCluster();
        NodeId node = cluster.join(Specs.node("node1")).id();
        cluster.lead();
        ServiceId web = cluster.create(Specs.replicated("web", many));
        cluster.settle();
        var sizes = new ArrayList<Integer>();
        var intake =
                new StatusIntake(
                        cluster.store,
                        actions -> {
                            sizes.add(((Action.ReportTasks) actions.getFirst()).reports().size());
                            return cluster.log.propose(actions);
                        },
                        cluster.clock);

        List<TaskUpdate> ended =
                cluster.tasks(web).stream()
                        .map(task ->
                                new TaskUpdate(
                                        task.id(),
                                        TaskStatus.of(TaskState.SHUTDOWN, cluster.clock.instant())))
                        .toList();
        intake.take(node, ended);
        intake.flush();

        assertThat(sizes)
                .containsExactly(
                        StatusIntake.REPORTS_PER_CHANGE, StatusIntake.REPORTS_PER_CHANGE, 1);
        assertThat(cluster.tasks(web)).allMatch(task -> task.state() == TaskState.SHUTDOWN);
    }

    @Test
    void aRemovedServicesTaskGoesWithItsLastReportAndFreesItsRoom() {
        var cluster = new SteppedCluster();
        NodeId node = cluster.join(Specs.node("node1", Map.of(), Specs.resources(1, 100))).id();
        cluster.lead();
        UnaryOperator<TaskSpec> wholeNode = task -> Specs.reserving(task, Specs.resources(1, 100));
        ServiceId web = cluster.create(Specs.withTask(Specs.replicated("web", 1), wholeNode));
        cluster.settle();
        TaskId task = cluster.running(web).getFirst().id();
        ServiceId next = cluster.create(Specs.withTask(Specs.replicated("next", 1), wholeNode));
        cluster.remove(web);
        var intake = new StatusIntake(cluster.store, cluster.log, cluster.clock);
        var ended =
                List.of(
                        new TaskUpdate(
                                task, TaskStatus.of(TaskState.SHUTDOWN, cluster.clock.instant())));

        intake.take(new NodeId("another"), ended);
        intake.flush();
        assertThat(cluster.tasks(web)).hasSize(1);
        intake.take(node, ended);
        intake.flush();

        assertThat(cluster.tasks(web)).isEmpty();
        cluster.settle();
        assertThat(cluster.running(next)).hasSize(1);
    }
}
