package belt.store;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Deadline;
import belt.model.Task;
import belt.model.TaskState;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RemovedServicesTest {
    private static final int TASKS = 3 * RemovedServices.TASKS_AT_ONCE + 1;

    /// A huge service is removed.
    private static final List<Action> BEGINNING =
            List.of(
                    new Action.PutNode(Samples.node(1), 0),
                    new Action.PutService(Samples.service(1), 0),
                    Samples.assign(1, 2, LongStream.rangeClosed(1, TASKS).toArray()),
                    new Action.RemoveService(Samples.serviceId(1)));

    @Test
    void aHugeServiceIsGoneAtOnceAndItsTasksFollow() throws InterruptedException {
        var store = new Store();
        BEGINNING.forEach(action -> Samples.apply(store, action));

        assertThat(store.<Boolean>read(view -> view.services().isEmpty())).isTrue();
        assertThat(
                        Deadline.in(Duration.ofMinutes(1))
                                .await(
                                        Duration.ofMillis(5),
                                        () ->
                                                store.read(view ->
                                                        view.tasks().stream()
                                                                .filter(task ->
                                                                        task.desired()
                                                                                == TaskState.REMOVE)
                                                                .count())
                                                        == TASKS))
                .isTrue();
        assertThat(store.<Boolean>read(view -> view.spec(Samples.serviceId(1), 2).isPresent()))
                .as("for the tasks that stop")
                .isTrue();
    }

    @Test
    void aSnapshotHasThemAllMarked() throws IOException {
        var store = new Store();
        BEGINNING.forEach(action -> Samples.apply(store, action));
        var saved = new ByteArrayOutputStream();

        store.save(saved);

        assertThat(SnapshotCodec.decode(saved.toByteArray()).tasks())
                .hasSize(TASKS)
                .allMatch(task -> task.desired() == TaskState.REMOVE);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void theOutcomeIsTheSameHoweverLateTasksAreMarked(long seed) {
        var random = new Random(seed);
        var actions = new ArrayList<>(BEGINNING);
        for (int i = 0; i < 300; i++) {
            long task = 1L + random.nextInt(TASKS);
            actions.add(
                    switch (random.nextInt(4)) {
                        case 0 -> Samples.report(task, TaskState.RUNNING);
                        case 1 -> Samples.report(task, TaskState.FAILED);
                        case 2 -> new Action.DesireTasks(List.of(task), TaskState.SHUTDOWN);
                        default -> new Action.RemoveTasks(List.of(task));
                    });
        }
        actions.add(
                BEGINNING.size() + random.nextInt(300), new Action.RemoveNode(Samples.nodeId(1)));

        assertThat(outcome(actions, () -> random.nextInt(200) == 0))
                .isEqualTo(outcome(actions, () -> true));
    }

    /// @param marks whether to take another step before the next transaction
    private static List<Task> outcome(List<Action> actions, BooleanSupplier marks) {
        var tables = new Tables();
        var applier = new Applier(tables);
        var changes = new ArrayList<Change>();
        Instant at = Samples.NOON;
        for (Action action : actions) {
            at = at.plusSeconds(1);
            applier.apply(List.of(action), at, changes);
            while (applier.removed().isUnfinished() && marks.getAsBoolean()) {
                applier.removed().markSome(changes);
            }
        }
        while (applier.removed().isUnfinished()) {
            applier.removed().markSome(changes);
        }
        return List.copyOf(tables.tasks());
    }
}
