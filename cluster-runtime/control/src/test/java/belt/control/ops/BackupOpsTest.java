package belt.control.ops;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.VolumeMessage;
import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.core.RandomId;
import belt.model.NodeId;
import belt.model.Placement;
import belt.model.Resources;
import belt.model.RestartPolicy;
import belt.model.ServiceId;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskOption;
import belt.model.TaskRuntime;
import belt.model.TaskSpec;
import belt.model.TaskState;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.model.backup.BackupEvent;
import belt.model.backup.BackupPlan;
import belt.model.backup.BackupScope;
import belt.model.backup.RepositoryRequest;
import belt.model.backup.SnapshotListing;
import belt.model.backup.SnapshotPage;
import belt.model.backup.VolumeSnapshot;
import belt.model.setting.BackupSettings;
import belt.model.setting.RunState;
import belt.pki.ClusterCa;
import belt.store.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BackupOpsTest {
    private final SteppedCluster cluster = new SteppedCluster();
    private final BackupOps backups = new BackupOps(cluster.store, cluster.log);
    private final NodeId node = cluster.join(Specs.node("node1")).id();

    @BeforeEach
    void claimVolumes() {
        cluster.propose(new Action.PutCluster(Specs.cluster(ClusterCa.create(cluster.clock)), 0));
        cluster.lead();
        for (String volume : List.of("data", "wal", "logs", "other")) {
            cluster.propose(
                    new Action.PutClaim(
                            VolumeClaim.of(volume, cluster.node(node))
                                    .withIdentity(VolumeIdentity.create()),
                            0));
        }
        cluster.create(Specs.mounting("db", Map.of(), List.of("data", "wal", "logs")));
    }

    private Task start(String volume, String repository) {
        return start(volume, repository, "db", "");
    }

    private Task start(String volume, String repository, String service, String before) {
        var settings =
                new BackupSettings(
                        volume,
                        repository,
                        3,
                        service,
                        before,
                        BackupSettings.DEFAULT_BEFORE_TIMEOUT,
                        before.isEmpty() ? BackupSettings.DEFAULT_MAX_PAUSE : Duration.ZERO,
                        BackupSettings.DEFAULT_TIMEOUT);
        var task =
                new TaskSpec(
                        TaskRuntime.EXEC,
                        Specs.container(""),
                        Resources.NONE,
                        Resources.NONE,
                        RestartPolicy.DEFAULT,
                        Placement.NONE,
                        null,
                        List.of(),
                        0);
        ServiceId job =
                cluster.create(
                        new ServiceSpec(
                                volume + "-backup",
                                settings.labels(),
                                task,
                                new ServiceMode.ReplicatedJob(1, 1),
                                null,
                                null,
                                null));
        cluster.settle();
        return cluster.tasks(job).getFirst();
    }

    private BackupPlan call(Task task, @Nullable BackupEvent event) {
        return Objects.requireNonNull(
                backups.answer(
                                node,
                                new VolumeMessage.BackupCall(1, task.id(), event, List.of(), null))
                        .plan());
    }

    private Task startRequestJob(String name) {
        ServiceId job =
                cluster.create(
                        TaskOption.REPOSITORY_REQUEST.addTo(
                                ServiceSpec.ofProcess(name, List.of("false"))
                                        .withMode(new ServiceMode.ReplicatedJob(1, 1))));
        cluster.settle();
        return cluster.tasks(job).getFirst();
    }

    private void store(Task task, RepositoryRequest request) {
        cluster.propose(
                new Action.PutResource(
                        RepositoryRequest.KIND.encode(task.serviceId().value(), request), 0));
    }

    /// Each call reaches a new leader.
    private VolumeMessage.BackupReply send(Task task, @Nullable SnapshotPage page) {
        return new BackupOps(cluster.store, cluster.log)
                .answer(
                        Objects.requireNonNull(task.nodeId()),
                        new VolumeMessage.BackupCall(1, task.id(), null, List.of(), page));
    }

    private List<SnapshotPage> storedPages() {
        return cluster.store.read(view ->
                view.resources(SnapshotPage.KIND).stream().map(SnapshotPage.KIND::decode).toList());
    }

    private static SnapshotListing listing(int size) {
        var snapshots = new ArrayList<VolumeSnapshot>();
        for (int i = 0; i < size; i++) {
            snapshots.add(
                    new VolumeSnapshot(
                            "s" + i,
                            Instant.EPOCH,
                            "data",
                            BackupScope.UNKNOWN,
                            "",
                            "c" + i,
                            "data",
                            VolumeSnapshot.Pass.SINGLE,
                            1,
                            1,
                            true,
                            false,
                            new VolumeSnapshot.Conditions(true, false)));
        }
        return new SnapshotListing(BackupScope.UNKNOWN, snapshots);
    }

    private RepositoryRequest listRequest() {
        return new RepositoryRequest(
                call(start("data", "/a"), null).settings(),
                RepositoryRequest.Operation.LIST,
                List.of(),
                "");
    }

    @Test
    void aRequestAndItsListingLastAsLongAsTheirJob() {
        RepositoryRequest request = listRequest();
        cluster.join(Specs.withContainerFeatures(Specs.node("node2")));
        Task task = startRequestJob("list");
        Task concurrent = startRequestJob("concurrent");
        assertThat(send(task, null).plan()).as("the node repeats the call").isNull();
        store(task, request);
        store(concurrent, request);
        assertThat(send(task, null).request()).isEqualTo(request);

        for (int size : List.of(6000, 501, 0)) { // the task starts over twice
            for (SnapshotPage page : SnapshotPage.split(listing(size))) {
                assertThat(send(task, page).error()).isEmpty();
                assertThat(SnapshotPage.join(storedPages()).isPresent())
                        .isEqualTo(page.index() == page.count() - 1);
            }
            assertThat(SnapshotPage.join(storedPages())).contains(listing(size));
        }

        new ServiceOps(cluster.store, cluster.log, (_, _, _) -> List.of(), cluster.clock)
                .remove(task.serviceId());
        assertThat(storedPages()).isEmpty();
        assertThat(send(task, null).request()).isNull();
        assertThat(send(concurrent, null).request()).isEqualTo(request);
    }

    @Test
    void volumesOfOneServiceAndRepositoryAreCapturedTogether() {
        start("data", "/a");
        start("other", "/a");
        Task logs = start("logs", "/b");
        BackupPlan plan = call(start("wal", "/a"), null);
        assertThat(plan.members())
                .extracting(BackupPlan.Member::volume)
                .containsExactly("wal", "data");
        assertThat(plan.exclusion()).isEqualTo(call(logs, null).exclusion());
        assertThat(BackupSettings.of(plan.settings().labels())).contains(plan.settings());
    }

    @Test
    void oneTaskCreatesARepositoryAndThenItIsKnownToExist() {
        Task data = start("data", "rest:a");
        Task other = start("other", "rest:a");
        assertThat(call(data, null).mayCreate()).isTrue();
        assertThat(call(other, null)).matches(plan -> !plan.mayCreate() && !plan.repositoryUsed());
        call(data, new BackupEvent.Opened("id"));
        assertThat(call(data, null).status().repositoryId()).isEqualTo("id");
        assertThat(call(other, null).repositoryUsed()).isTrue();
    }

    @Test
    void knowsOnlyTheLockOwnersOfItsOwnCluster() {
        Task data = start("data", "/a");
        Task other = start("other", "/a");
        String own = call(data, null).scope().lockOwner(node, other.id());
        var question =
                new VolumeMessage.BackupCall(
                        1,
                        data.id(),
                        null,
                        List.of(
                                own,
                                "node1",
                                new BackupScope("staging", "").lockOwner(node, other.id())),
                        null);
        assertThat(backups.answer(node, question).running()).isEqualTo(Map.of(own, true));
        cluster.end(other, TaskState.FAILED);
        assertThat(backups.answer(node, question).running()).isEqualTo(Map.of(own, false));
        assertThat(backups.answer(new NodeId(RandomId.next()), question).plan()).isNull();
    }

    @Test
    void damageConcernsEveryVolumeUntilAllDataWasRead() {
        Task data = start("data", "/a");
        Task other = start("other", "/a");
        call(data, new BackupEvent.Opened("id"));
        call(other, new BackupEvent.Opened("id"));
        var damage = new BackupEvent.Checked(cluster.clock.instant(), true, false);
        var repaired = new BackupEvent.Checked(cluster.clock.instant(), false, true);
        call(data, damage);
        call(other, new BackupEvent.Checked(cluster.clock.instant(), false, false));
        assertThat(call(other, null).status().check()).isEqualTo(damage);
        call(other, repaired);
        assertThat(call(data, null).status().check()).isEqualTo(repaired);
    }

    @Test
    void skipsTheBeforeCommandOnlyOfAStoppedOrRemovedService() {
        cluster.create(
                Specs.mounting("idle", Map.of(), List.of("other"))
                        .withRunState(RunState.INITIAL.stop(null)));
        assertThat(
                        List.of(
                                start("data", "/a", "db", "dump"),
                                start("other", "/b", "idle", "dump"),
                                start("wal", "/c", "removed", "dump"),
                                start("logs", "/d", "idle", "")))
                .extracting(task -> call(task, null).members().getFirst().skipsHook())
                .containsExactly(false, true, true, false);
    }

    @Test
    void theBeforeCommandWaitsForAStartingServiceButNotForACrashingOne() {
        Task dump = start("data", "/a", "db", "dump");
        Task files = start("wal", "/b");
        var db = cluster.store.read(view -> view.serviceByName("db").orElseThrow());
        cluster.end(cluster.running(db.id()).getFirst(), TaskState.FAILED);
        cluster.settle();
        assertThat(call(dump, null).serviceStarting()).isTrue();
        assertThat(call(files, null).serviceStarting()).isFalse();

        cluster.pass(Duration.ofMinutes(1));
        assertThat(call(dump, null).serviceStarting()).isFalse();

        cluster.crashingImages.add(db.spec().image());
        cluster.pass(Duration.ofMinutes(1));
        assertThat(call(dump, null).serviceStarting()).isFalse();
    }

    @Test
    void aBackupWaitsForTheTaskThatCreatesItsVolume() {
        Task backup = start("new", "/a", "app", "");
        cluster.alive.remove(node);
        cluster.create(Specs.mounting("app", Map.of(), List.of("new")));
        cluster.settle();
        assertThat(call(backup, null).serviceStarting()).isTrue();
        cluster.alive.add(node);
        cluster.settle();
        assertThat(call(backup, null).serviceStarting()).isFalse();
    }
}
