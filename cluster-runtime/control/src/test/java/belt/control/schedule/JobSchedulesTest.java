package belt.control.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.ops.ServiceOps;
import belt.model.ClusterRestore;
import belt.model.NodeId;
import belt.model.RestartCondition;
import belt.model.RestartPolicy;
import belt.model.ServiceId;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskRuntime;
import belt.model.TaskState;
import belt.model.schedule.Schedule;
import belt.model.setting.BackupSettings;
import belt.store.Action;
import belt.store.Entry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class JobSchedulesTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final SteppedCluster cluster = new SteppedCluster();
    private final ServiceOps services =
            new ServiceOps(cluster.store, cluster.log, (_, _, _) -> List.of(), cluster.clock);

    @BeforeEach
    void oneNode() {
        cluster.join(Specs.node("node1"));
        cluster.lead();
        cluster.settle();
    }

    private static ServiceSpec hourly(String image, String overlap) {
        return new ServiceSpec(
                "report",
                Map.of(Schedule.CRON, "@hourly", Schedule.OVERLAP, overlap),
                Specs.task(image),
                new ServiceMode.ReplicatedJob(1, 1),
                null,
                null,
                null);
    }

    private ServiceId begun(String overlap) {
        ServiceId job = services.create(hourly("hello", overlap));
        cluster.settle();
        assertThat(cluster.tasks(job)).isEmpty();
        cluster.pass(HOUR);
        assertThat(cluster.running(job)).hasSize(1);
        return job;
    }

    private void complete(ServiceId job) {
        cluster.end(cluster.running(job).getFirst(), TaskState.COMPLETE);
        cluster.pass(Duration.ofSeconds(2));
    }

    private long runs(ServiceId job) {
        return cluster.service(job).jobIteration();
    }

    @Test
    void aChangeOfTheJobStartsNoRun() {
        ServiceId job = begun("skip");
        complete(job);
        services.update(job, cluster.service(job).meta().version(), hourly("hello:2", "skip"));
        cluster.settle();
        assertThat(cluster.running(job)).isEmpty();
        cluster.pass(HOUR);
        assertThat(cluster.running(job))
                .singleElement()
                .extracting(Task::specVersion)
                .isEqualTo(cluster.service(job).specVersion());
    }

    @Test
    void aNewLeaderRepeatsNoRunAndMakesUpForMissedOnesOnce() {
        ServiceId job = begun("skip");
        complete(job);
        cluster.stopLeading();
        cluster.lead();
        cluster.settle();
        assertThat(runs(job)).isEqualTo(1);

        cluster.stopLeading();
        cluster.clock.advance(HOUR.multipliedBy(5));
        cluster.lead();
        cluster.settle();
        complete(job);
        assertThat(runs(job)).isEqualTo(2);
    }

    @Test
    void runsContinueAfterAClockThatWasFarAheadIsCorrected() {
        ServiceId job = begun("replace");
        cluster.clock.advance(Duration.ofDays(400));
        cluster.settle();
        long before = runs(job);
        cluster.clock.advance(Duration.ofDays(-400));
        cluster.settle();
        assertThat(runs(job)).isEqualTo(before);
        cluster.pass(HOUR);
        assertThat(runs(job)).isEqualTo(before + 1);
    }

    @Test
    void aSkippedRunIsNotMadeUpFor() {
        ServiceId job = begun("skip");
        cluster.pass(HOUR);
        cluster.stopLeading();
        cluster.lead();
        complete(job);
        assertThat(runs(job)).isEqualTo(1);
        cluster.pass(HOUR);
        assertThat(runs(job)).isEqualTo(2);
    }

    @Test
    void aRunThatWaitsFollowsTheLastOne() {
        ServiceId job = begun("wait");
        cluster.pass(HOUR);
        assertThat(runs(job)).isEqualTo(1);
        complete(job);
        assertThat(runs(job)).isEqualTo(2);
        assertThat(cluster.running(job)).hasSize(1);
    }

    @Test
    void aRunThatReplacesStopsTheLastOne() {
        ServiceId job = begun("replace");
        TaskId first = cluster.running(job).getFirst().id();
        cluster.pass(HOUR);
        assertThat(cluster.running(job)).singleElement().extracting(Task::id).isNotEqualTo(first);
    }

    @Test
    void aTrialRestoreSuspendsTheScheduleUntilItIsResumed() {
        ServiceId job = begun("skip");
        complete(job);
        cluster.stopLeading();
        var trial = ClusterRestore.of(List.of(cluster.service(job)), true);
        store(trial);
        cluster.lead();
        cluster.pass(HOUR.multipliedBy(3));
        assertThat(runs(job)).isEqualTo(1);

        store(trial.resumed());
        cluster.settle();
        assertThat(runs(job)).isEqualTo(2);
        assertThat(cluster.running(job)).hasSize(1);
    }

    private void store(ClusterRestore restore) {
        Action put =
                new Action.PutResource(
                        ClusterRestore.KIND.encode(ClusterRestore.NAME, restore),
                        Action.ANY_VERSION);
        cluster.store.apply(new Entry(cluster.clock.instant(), List.of(List.of(put))));
    }

    @Test
    void oldRunsAndAttemptsAreDeletedButNotTheLastSuccess() {
        ServiceId job = begun("skip");
        for (int run = 0; run < 12; run++) {
            complete(job);
            cluster.pass(HOUR);
        }
        complete(job);
        assertThat(cluster.tasks(job))
                .extracting(Task::jobIteration)
                .containsExactlyInAnyOrder(9L, 10L, 11L, 12L, 13L);

        cluster.crashingImages.add("hello");
        cluster.pass(HOUR.plusMinutes(2));
        assertThat(cluster.tasks(job))
                .hasSizeBetween(6, 7)
                .filteredOn(task -> task.state() == TaskState.COMPLETE)
                .extracting(Task::jobIteration)
                .containsExactly(13L);
    }

    @Test
    void everyRunGetsAllItsAttempts() {
        cluster.crashingImages.add("hello");
        ServiceId job =
                services.create(
                        hourly("hello", "skip")
                                .changeTask(task ->
                                        task.withRestart(
                                                RestartPolicy.DEFAULT.withMaxAttempts(7))));
        cluster.pass(HOUR.multipliedBy(3).plusMinutes(5));
        assertThat(cluster.tasks(job))
                .hasSize(8)
                .allMatch(task -> task.jobIteration() == 3 && task.state() == TaskState.FAILED);
    }

    private ServiceId hourlyBackup() {
        ServiceSpec job =
                hourly("hello", "skip")
                        .changeTask(task ->
                                task.withRuntime(TaskRuntime.EXEC)
                                        .withRestart(
                                                RestartPolicy.DEFAULT.withCondition(
                                                        RestartCondition.NONE)));
        var settings = new BackupSettings("data", "/backups", 0, "db", "", HOUR, HOUR, HOUR);
        return cluster.create(job.withSettings(job.settings().withBackup(settings)));
    }

    private void deployDatabase() {
        cluster.create(Specs.mounting("db", Map.of(), List.of("data")));
    }

    @Test
    void aBackupThatIsDueBeforeItsVolumeExistsRunsAfterwards() {
        ServiceId job = hourlyBackup();
        cluster.pass(HOUR);
        assertThat(runs(job)).isZero();
        deployDatabase();
        cluster.pass(MINUTE);
        assertThat(cluster.running(job)).hasSize(1);
    }

    @Test
    void aBackupThatLostItsNodeIsRepeatedOnce() {
        deployDatabase();
        ServiceId job = hourlyBackup();
        cluster.pass(HOUR);
        NodeId node = cluster.alive.iterator().next();
        cluster.down(node);
        cluster.pass(MINUTE.multipliedBy(5));
        cluster.up(node);
        cluster.pass(MINUTE);
        complete(job);
        cluster.pass(MINUTE);
        assertThat(runs(job)).isEqualTo(2);
    }

    @Test
    void aFailedBackupIsRepeatedOnlyByANewLeader() {
        deployDatabase();
        ServiceId job = hourlyBackup();
        cluster.pass(HOUR);
        for (int run = 1; run <= 2; run++) {
            cluster.end(cluster.running(job).getFirst(), TaskState.FAILED);
            cluster.pass(MINUTE);
            assertThat(runs(job)).isEqualTo(run);
            cluster.stopLeading();
            cluster.lead();
            cluster.pass(MINUTE);
        }
        assertThat(runs(job)).isEqualTo(3);
    }
}
