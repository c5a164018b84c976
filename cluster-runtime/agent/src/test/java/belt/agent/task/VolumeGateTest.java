package belt.agent.task;

import static org.assertj.core.api.Assertions.assertThat;

import belt.agent.problem.AgentProblem;
import belt.agent.testing.FakeExecutor;
import belt.agent.testing.FakeTimer;
import belt.agent.testing.Specs;
import belt.agent.testing.Wait;
import belt.api.TaskMessage;
import belt.core.BeltException;
import belt.core.ClaimLabel;
import belt.core.StackLabel;
import belt.model.Mount;
import belt.model.ServiceId;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.TaskId;
import belt.model.TaskSpec;
import belt.model.TaskState;
import belt.model.TaskVolume;
import belt.model.VolumeWriter;
import belt.model.VolumeWriters;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeGateTest {
    private static final VolumeWriter PLAIN =
            new VolumeWriter("data", "worker-1", false, "worker", "");

    private final FakeExecutor executor = new FakeExecutor();
    private final Map<String, TaskState> states = new ConcurrentHashMap<>();
    private final AtomicBoolean overlapped = new AtomicBoolean();
    private final AtomicReference<@Nullable Thread> checking = new AtomicReference<>();
    private volatile boolean wrongCopy;
    private volatile VolumeWriters writers = VolumeWriters.NONE;
    private final TaskTable table =
            new TaskTable(
                    executor,
                    () -> Specs.NODE,
                    Specs::description,
                    (task, status) -> states.put(task.value(), status.state()),
                    TaskJournal.NONE,
                    TaskFiles.NONE,
                    new VolumeCheck() {
                        @Override
                        public Set<String> verify(List<TaskVolume> volumes) {
                            return claimedVolumes();
                        }

                        @Override
                        public VolumeWriters writers() {
                            return writers;
                        }
                    },
                    LogKeeper.NONE,
                    new FakeTimer(),
                    () -> Instant.EPOCH);

    private Set<String> claimedVolumes() {
        checking.set(Thread.currentThread());
        if (wrongCopy) {
            throw new BeltException.Refused(AgentProblem.WRONG_VOLUME, "volume data is missing");
        }
        return Set.of("data");
    }

    @BeforeEach
    void startTheOldTask() throws InterruptedException {
        executor.box("new").onStart = () -> overlapped.set(executor.box("old").runs);
        assign("old", "db", 1, Map.of());
        await("old", TaskState.RUNNING);
        checking.set(null);
    }

    @AfterEach
    void close() {
        table.close();
    }

    /// Each task has a service id of its own, as after a service was removed and created again.
    private void assign(String task, String service, long version, Map<String, String> labels) {
        TaskSpec plain = Specs.service().task();
        var mount = new Mount("volume", "data", "/data", false, "", "", false, false, null, null);
        var spec =
                new ServiceSpec(
                        service,
                        labels,
                        plain.withContainer(
                                plain.container()
                                        .change()
                                        .mounts(List.of(mount))
                                        .labels(labels)
                                        .build()),
                        new ServiceMode.Replicated(1),
                        null,
                        null,
                        null);
        var id = new ServiceId(task);
        table.apply(
                new TaskMessage.Assignments(
                        false,
                        List.of(new TaskMessage.SpecDelivery(id, version, spec)),
                        List.of(
                                new TaskMessage.AssignedTask(
                                        new TaskId(task), id, version, 1, TaskState.RUNNING)),
                        List.of()));
    }

    private void await(String task, TaskState state) throws InterruptedException {
        Wait.until(task + " is " + state, () -> states.get(task) == state);
    }

    @ParameterizedTest
    @CsvSource({"db,true", "renamed,true", "db,false"})
    void aReplacementStartsAfterTheOldTaskHasStopped(String service, boolean leaderStopsIt)
            throws InterruptedException {
        var stop = new CountDownLatch(1);
        executor.box("old").slowStop = stop;
        if (leaderStopsIt) {
            table.apply(
                    new TaskMessage.Assignments(
                            false, List.of(), List.of(), List.of(new TaskId("old"))));
        }
        assign("new", service, 2, Map.of());
        Wait.until(
                "the new task waits or runs",
                () -> {
                    Thread thread = checking.get();
                    return executor.box("new").runs
                            || (thread != null && thread.getState() == Thread.State.TIMED_WAITING);
                });
        stop.countDown();
        await("new", TaskState.RUNNING);
        assertThat(overlapped).isFalse();
    }

    @Test
    void aContainerThatOutlivedItsTaskIsStoppedFirst() throws InterruptedException {
        executor.box("old").exit.complete(new Exit(-1, "unhealthy container", Observation.NONE));
        await("old", TaskState.FAILED);
        assign("new", "db", 1, Map.of());
        await("new", TaskState.RUNNING);
        assertThat(overlapped).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"db,data", "worker,none"})
    void anAllowedOverlapOrAnotherServiceDoesNotWait(String service, String overlap)
            throws InterruptedException {
        assign("new", service, 2, Map.of(ClaimLabel.OVERLAP, overlap));
        await("new", TaskState.RUNNING);
        assertThat(overlapped).isTrue();
    }

    @Test
    void noContainerIsCreatedOnTheWrongCopy() throws InterruptedException {
        wrongCopy = true;
        assign("new", "worker", 2, Map.of());
        await("new", TaskState.REJECTED);
        assertThat(executor.box("new").calls).isEmpty();
    }

    @Test
    void aPlainContainerKeepsNewTasksOffItsVolumeUnlessTheyAllowIt() throws InterruptedException {
        writers = new VolumeWriters(List.of(PLAIN), List.of());
        assign("new", "worker", 2, Map.of());
        await("new", TaskState.REJECTED);
        assertThat(executor.box("new").calls).isEmpty();
        assertThat(executor.box("old").runs).isTrue();

        assign("allowed", "worker", 3, Map.of(ClaimLabel.OVERLAP, "data"));
        await("allowed", TaskState.RUNNING);
    }

    @Test
    void aContainerThatStartsWhileATaskWaitsIsNoticed() throws InterruptedException {
        var stop = new CountDownLatch(1);
        executor.box("old").slowStop = stop;
        assign("new", "db", 2, Map.of());
        await("new", TaskState.READY);
        writers = new VolumeWriters(List.of(PLAIN), List.of());
        stop.countDown();
        await("new", TaskState.REJECTED);
    }

    @Test
    void aTaskOfAnotherStackCountsBeforeTheEngineListsIt() throws InterruptedException {
        assign("new", "blog_db", 2, Map.of(StackLabel.NAME, "blog"));
        await("new", TaskState.REJECTED);
    }

    @Test
    void sharingFromBeforeTheUpgradeSurvivesARestartOfTheTask() throws InterruptedException {
        writers =
                new VolumeWriters(
                        List.of(PLAIN),
                        List.of(PLAIN, new VolumeWriter("data", "db.1.old", true, "db", "")));
        assign("new", "db", 2, Map.of());
        await("new", TaskState.RUNNING);
    }
}
