package belt.agent.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.agent.journal.FileJournal;
import belt.agent.problem.AgentProblem;
import belt.agent.testing.FakeExecutor;
import belt.agent.testing.FakeTimer;
import belt.agent.testing.Specs;
import belt.agent.testing.Wait;
import belt.api.TaskMessage.Assignments;
import belt.api.TaskMessage.SpecDelivery;
import belt.core.BeltException;
import belt.model.GenericResource;
import belt.model.NodeDescription;
import belt.model.TaskId;
import belt.model.TaskState;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResourceSharesTest {
    private static final NodeDescription NODE =
            Specs.description(
                    new GenericResource("gpu", "UUID1", 0),
                    new GenericResource("gpu", "UUID2", 0),
                    new GenericResource("gpu", "UUID3", 0),
                    new GenericResource("ssd", "", 4));

    private static List<GenericResource> reserved(String kind, int count) {
        return List.of(new GenericResource(kind, "", count));
    }

    private static TaskId task(String name) {
        return new TaskId(name);
    }

    @Test
    void namesGoRoundInTheNodesOrder() {
        var shares = new ResourceShares(() -> NODE, TaskJournal.NONE);
        assertThat(shares.of(task("a"), reserved("gpu", 2)))
                .isEqualTo(Map.of("gpu", "UUID1,UUID2"));
        assertThat(shares.of(task("b"), reserved("gpu", 1))).isEqualTo(Map.of("gpu", "UUID3"));
        assertThat(shares.of(task("a"), reserved("gpu", 2)))
                .isEqualTo(Map.of("gpu", "UUID1,UUID2"));
        assertThat(shares.of(task("c"), reserved("ssd", 2))).isEqualTo(Map.of("ssd", "2"));
    }

    @Test
    void whatAnotherTaskHasIsWaitedFor() {
        var shares = new ResourceShares(() -> NODE, TaskJournal.NONE);
        shares.of(task("a"), reserved("gpu", 2));
        assertThatThrownBy(() -> shares.of(task("b"), reserved("gpu", 2)))
                .isInstanceOf(BeltException.Unreachable.class)
                .hasMessageContaining("1 free, 2 required")
                .hasFieldOrPropertyWithValue("code", AgentProblem.RESOURCE_TAKEN);
        shares.release(task("a"));
        assertThat(shares.of(task("b"), reserved("gpu", 2)))
                .isEqualTo(Map.of("gpu", "UUID1,UUID2"));
    }

    @Test
    void aKindThatIsGoneRejectsTheTask() {
        var shares = new ResourceShares(() -> NODE, TaskJournal.NONE);
        assertThatThrownBy(() -> shares.of(task("a"), reserved("fpga", 1)))
                .isInstanceOf(BeltException.Refused.class)
                .hasMessageContaining("no longer has any fpga");
    }

    @Test
    void aRestartKeepsWhatTasksHave(@TempDir Path folder) {
        try (FileJournal journal = FileJournal.open(folder)) {
            for (String name : List.of("a", "b", "c")) {
                journal.assigned(Specs.task(name, TaskState.RUNNING), Specs.service());
            }
            var shares = new ResourceShares(() -> NODE, journal);
            shares.of(task("a"), reserved("gpu", 1));
            shares.of(task("b"), reserved("gpu", 1));
            journal.removed(task("a"));
        }
        try (FileJournal journal = FileJournal.open(folder)) {
            var shares = new ResourceShares(() -> NODE, journal);
            assertThat(shares.of(task("c"), reserved("gpu", 2)))
                    .isEqualTo(Map.of("gpu", "UUID1,UUID3"));
            assertThat(shares.of(task("b"), reserved("gpu", 1))).isEqualTo(Map.of("gpu", "UUID2"));
        }
    }

    /// The table frees the resources of an ended task.
    @Test
    void anEndedTaskHoldsNothing() throws InterruptedException {
        var executor = new FakeExecutor();
        var table =
                new TaskTable(
                        executor,
                        () -> Specs.NODE,
                        () -> NODE,
                        (_, _) -> {},
                        TaskJournal.NONE,
                        TaskFiles.NONE,
                        VolumeCheck.NONE,
                        LogKeeper.NONE,
                        new FakeTimer(),
                        () -> Instant.EPOCH);
        var task = Specs.task("a", TaskState.RUNNING);
        var spec = new SpecDelivery(task.serviceId(), task.specVersion(), Specs.service());
        table.apply(new Assignments(true, List.of(spec), List.of(task), List.of()));
        Wait.until("running", () -> executor.box("a").calls.contains("exit"));
        ResourceShares shares = executor.work("a").shares();
        shares.of(task("a"), reserved("gpu", 3));
        executor.box("a").exit.complete(Exit.of(1, Observation.NONE));
        assertThat(shares.of(task("b"), reserved("gpu", 3)))
                .isEqualTo(Map.of("gpu", "UUID1,UUID2,UUID3"));
    }

    @Test
    void aNameThatIsAskedForIsGivenOrWaitedFor() {
        var shares = new ResourceShares(() -> NODE, TaskJournal.NONE);
        List<GenericResource> second = List.of(new GenericResource("gpu", "UUID2", 0));
        assertThat(shares.of(task("a"), second)).isEqualTo(Map.of("gpu", "UUID2"));
        assertThatThrownBy(() -> shares.of(task("b"), second))
                .isInstanceOf(BeltException.Unreachable.class);
        assertThat(shares.of(task("c"), reserved("gpu", 2)))
                .isEqualTo(Map.of("gpu", "UUID1,UUID3"));
    }
}
