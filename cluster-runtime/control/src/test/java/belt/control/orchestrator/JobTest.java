package belt.control.orchestrator;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.model.Availability;
import belt.model.NodeId;
import belt.model.RestartCondition;
import belt.model.RestartPolicy;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskState;
import belt.store.Action;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class JobTest {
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

    private ServiceId replicated(long maxConcurrent, long total) {
        return cluster.create(
                Specs.spec(
                        "migrate",
                        Specs.task("hello"),
                        new ServiceMode.ReplicatedJob(maxConcurrent, total)));
    }

    private List<Long> runningSlots(ServiceId job) {
        return cluster.running(job).stream().map(Task::slot).sorted().toList();
    }

    private long completed(ServiceId job) {
        long run = cluster.service(job).jobIteration();
        return cluster.tasks(job).stream()
                .filter(task -> task.state() == TaskState.COMPLETE && task.jobIteration() == run)
                .count();
    }

    private void again(ServiceId job, ServiceSpec spec) {
        Service next = cluster.service(job).withSpec(spec).withNextRun();
        cluster.propose(new Action.PutService(next, Action.ANY_VERSION));
        cluster.settle();
    }

    @Test
    void runsSomeAtATimeUntilAllHaveCompleted() {
        ServiceId job = replicated(2, 5);
        cluster.settle();
        assertThat(runningSlots(job)).containsExactly(0L, 1L);
        cluster.end(cluster.running(job).getFirst(), TaskState.COMPLETE);
        cluster.settle();
        assertThat(runningSlots(job)).hasSize(2).contains(2L);
        for (int i = 0; i < 4; i++) {
            cluster.end(cluster.running(job).getFirst(), TaskState.COMPLETE);
            cluster.settle();
        }
        assertThat(runningSlots(job)).isEmpty();
        assertThat(completed(job)).isEqualTo(5);
        cluster.pass(Duration.ofMinutes(1));
        assertThat(cluster.tasks(job)).hasSize(5);
    }

    @Test
    void triesAgainWhatFailedAndNotWhatCompleted() {
        ServiceId job = replicated(1, 1);
        cluster.settle();
        cluster.end(cluster.running(job).getFirst(), TaskState.FAILED);
        cluster.pass(Duration.ofSeconds(10));
        assertThat(runningSlots(job)).containsExactly(0L);
        cluster.end(cluster.running(job).getFirst(), TaskState.COMPLETE);
        cluster.pass(Duration.ofSeconds(10));
        assertThat(cluster.tasks(job)).hasSize(2);
        assertThat(completed(job)).isEqualTo(1);
    }

    @Test
    void givesUpWhereThePolicySaysSo() {
        ServiceSpec spec =
                Specs.withTask(
                        Specs.spec(
                                "once", Specs.task("hello"), new ServiceMode.ReplicatedJob(1, 1)),
                        task ->
                                Specs.restarting(
                                        task,
                                        new RestartPolicy(RestartCondition.NONE, null, 0, null)));
        ServiceId job = cluster.create(spec);
        cluster.settle();
        cluster.end(cluster.running(job).getFirst(), TaskState.FAILED);
        cluster.pass(Duration.ofMinutes(1));
        assertThat(cluster.tasks(job)).hasSize(1);
    }

    @Test
    void goesOnElsewhereWhenANodeIsLost() {
        ServiceId job = replicated(2, 2);
        cluster.settle();
        cluster.end(on(job, first), TaskState.COMPLETE);
        cluster.settle();
        cluster.down(second);
        cluster.pass(Duration.ofMinutes(2));
        assertThat(cluster.running(job)).extracting(Task::nodeId).containsExactly(first);
        assertThat(completed(job)).isEqualTo(1);
    }

    @Test
    void everyChangeRunsItAgain() {
        ServiceId job = replicated(2, 2);
        cluster.settle();
        cluster.end(on(job, first), TaskState.COMPLETE);
        cluster.settle();
        again(job, cluster.service(job).spec());
        assertThat(runningSlots(job)).containsExactly(0L, 1L);
        assertThat(cluster.running(job)).extracting(Task::jobIteration).containsOnly(1L);
        assertThat(completed(job)).isZero();
        cluster.running(job).forEach(task -> cluster.end(task, TaskState.COMPLETE));
        cluster.pass(Duration.ofMinutes(1));
        assertThat(cluster.tasks(job)) // one of the first run had completed, one was stopped
                .extracting(Task::jobIteration)
                .containsExactlyInAnyOrder(0L, 1L, 1L);
    }

    @Test
    void aGlobalJobRunsOnceOnEveryNodeAndOnThoseThatComeLater() {
        ServiceId job =
                cluster.create(
                        Specs.spec("scan", Specs.task("hello"), new ServiceMode.GlobalJob()));
        cluster.settle();
        assertThat(cluster.running(job))
                .extracting(Task::nodeId)
                .containsExactlyInAnyOrder(first, second);
        List.copyOf(cluster.running(job)).forEach(task -> cluster.end(task, TaskState.COMPLETE));
        cluster.pass(Duration.ofMinutes(1));
        assertThat(cluster.running(job)).isEmpty();
        NodeId third = cluster.join(Specs.node("node3")).id();
        cluster.settle();
        assertThat(cluster.running(job)).extracting(Task::nodeId).containsExactly(third);
        cluster.availability(third, Availability.DRAIN);
        cluster.pass(Duration.ofSeconds(30));
        assertThat(cluster.running(job)).isEmpty();
        cluster.availability(third, Availability.ACTIVE);
        cluster.pass(Duration.ofSeconds(30));
        assertThat(cluster.running(job)).extracting(Task::nodeId).containsExactly(third);
        assertThat(completed(job)).isEqualTo(2);
    }

    @Test
    void aGlobalJobDoesNotWaitForAnOutdatedNode() {
        cluster.join(Specs.outdated(Specs.node("old")));
        ServiceId job =
                cluster.create(
                        Specs.spec("scan", Specs.task("hello"), new ServiceMode.GlobalJob()));
        cluster.settle();
        assertThat(cluster.tasks(job))
                .extracting(Task::nodeId)
                .containsExactlyInAnyOrder(first, second);
    }

    @Test
    void anotherLeaderCountsLikeTheOldOne() {
        ServiceId job = replicated(1, 3);
        cluster.settle();
        cluster.end(cluster.running(job).getFirst(), TaskState.COMPLETE);
        cluster.settle();
        cluster.stopLeading();
        cluster.lead();
        cluster.pass(Duration.ofMinutes(1));
        assertThat(runningSlots(job)).containsExactly(1L);
        assertThat(cluster.tasks(job)).hasSize(2);
    }

    private Task on(ServiceId job, NodeId node) {
        return cluster.running(job).stream()
                .filter(task -> node.equals(task.nodeId()))
                .findFirst()
                .orElseThrow();
    }
}
