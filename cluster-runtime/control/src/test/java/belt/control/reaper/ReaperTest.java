package belt.control.reaper;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.loop.LoopDriver;
import belt.control.loop.Outbox;
import belt.control.ops.TaskCapacity;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ReaperTest {
    private final SteppedCluster cluster = new SteppedCluster();

    private void lead() {
        cluster.lead();
        cluster.settle();
    }

    @Test
    void keepsFiveTasksOfASlot() {
        cluster.join(Specs.node("node1"));
        lead();
        cluster.crashingImages.add("bad");
        ServiceId web = cluster.create(Specs.withImage(Specs.replicated("web", 2), "bad"));
        cluster.pass(Duration.ofMinutes(2));
        assertThat(cluster.tasks(web)).hasSizeBetween(9, 12);
        assertThat(cluster.tasks(web)).filteredOn(task -> task.slot() == 1).hasSizeBetween(4, 6);
    }

    @Test
    void deletesWhatWasScaledDownAndWhatWasRemoved() {
        cluster.join(Specs.node("node1"));
        lead();
        ServiceId web = cluster.create(Specs.replicated("web", 6));
        cluster.settle();
        cluster.scale(web, 2);
        cluster.pass(Duration.ofSeconds(1));
        assertThat(cluster.tasks(web)).hasSize(2);
        cluster.remove(web);
        cluster.pass(Duration.ofSeconds(1));
        assertThat(cluster.tasks(web)).isEmpty();
    }

    @Test
    void keepsTasksOfADeadNodeUntilTheyHaveEnded() {
        NodeId node = cluster.join(Specs.node("node1")).id();
        lead();
        ServiceId web = cluster.create(Specs.replicated("web", 2));
        cluster.settle();
        cluster.down(node);
        cluster.remove(web);
        cluster.pass(Duration.ofMinutes(5));
        assertThat(cluster.tasks(web))
                .hasSize(2)
                .allMatch(task -> task.desired() == TaskState.REMOVE);
        cluster.up(node);
        cluster.pass(Duration.ofSeconds(1));
        assertThat(cluster.tasks(web)).isEmpty();
    }

    @Test
    void aNewLeaderDeletesWhatItsPredecessorLeft() {
        NodeId node = cluster.join(Specs.node("node1")).id();
        lead();
        ServiceId web = cluster.create(Specs.replicated("web", 2));
        cluster.settle();
        cluster.stopLeading();
        cluster.remove(web);
        cluster.agents();
        assertThat(cluster.tasks(web)).hasSize(2);
        cluster.lead();
        cluster.pass(Duration.ofSeconds(1));
        assertThat(cluster.tasks(web)).isEmpty();
        assertThat(cluster.node(node).usable()).isTrue();
    }

    @Test
    void slotsKeepFewerTasksThanWouldFillTheManagersMemory() {
        cluster.join(Specs.node("node1"));
        lead();
        ServiceId web = cluster.create(Specs.replicated("web", 2));
        cluster.settle();
        for (int i = 0; i < 6; i++) {
            cluster.running(web).forEach(task -> cluster.end(task, TaskState.FAILED));
            cluster.pass(Duration.ofSeconds(30));
        }
        var outbox = new Outbox(cluster.log);
        var small =
                new LoopDriver(
                        new Reaper(outbox, cluster.clock, new TaskCapacity(10)),
                        outbox,
                        cluster.store,
                        cluster.clock);
        Runnable reap =
                () -> {
                    for (int i = 0; i < 2; i++) {
                        cluster.step(small);
                        cluster.pass(Duration.ofSeconds(1));
                    }
                };
        reap.run();
        assertThat(cluster.tasks(web)).hasSize(10);

        cluster.create(Specs.replicated("db", 3));
        cluster.settle();
        reap.run();

        assertThat(cluster.tasks(web)).hasSize(4);
        assertThat(cluster.running(web)).hasSize(2);
    }

    @Test
    void keepsTheTaskThatBeganTheLatestCrashLoop() {
        cluster.join(Specs.node("node1"));
        lead();
        ServiceId web = cluster.create(Specs.replicated("web", 1));
        cluster.settle();

        TaskId first = crashRepeatedly(web);
        assertThat(cluster.tasks(web))
                .hasSizeLessThanOrEqualTo(5)
                .extracting(Task::id)
                .contains(first);

        cluster.pass(Duration.ofMinutes(11));
        TaskId second = crashRepeatedly(web);
        assertThat(cluster.tasks(web)).extracting(Task::id).contains(second).doesNotContain(first);
    }

    private TaskId crashRepeatedly(ServiceId service) {
        TaskId first = cluster.running(service).getFirst().id();
        for (int i = 0; i < 10; i++) {
            cluster.end(cluster.running(service).getFirst(), TaskState.FAILED);
            cluster.pass(Duration.ofSeconds(30));
        }
        return first;
    }
}
