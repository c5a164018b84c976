package belt.control.health;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.model.ClusterRestore;
import belt.model.ContainerFeatures;
import belt.model.LocalVolume;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.StoredResource;
import belt.model.TaskState;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.model.backup.BackupEvent;
import belt.model.backup.BackupStatus;
import belt.model.backup.ForcedStop;
import belt.model.backup.PowerCoverage;
import belt.model.backup.PowerOff;
import belt.model.backup.SizeDrop;
import belt.model.backup.VolumeHandover;
import belt.model.backup.VolumeSnapshot;
import belt.model.health.ClusterProblem;
import belt.model.health.ProblemKind;
import belt.model.setting.RecoveryPolicy;
import belt.model.state.GroupStatus;
import belt.store.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// When a volume is recovered automatically, and what the alerts say.
class RecoveryRulesTest {
    private final MonitoredCluster world = new MonitoredCluster();
    private final SteppedCluster cluster = world.cluster;
    private final NodeId holder = cluster.join(Specs.withContainerFeatures(Specs.node("w2"))).id();

    @BeforeEach
    void backUp() {
        Node manager = cluster.node(world.manager);
        NodeDescription said = manager.description();
        List<String> features =
                Stream.concat(
                                said.features().stream(),
                                ContainerFeatures.CURRENT.supported().stream())
                        .toList();
        cluster.propose(
                new Action.DescribeNode(
                        manager.id(),
                        new NodeDescription(
                                said.hostname(),
                                said.platform(),
                                said.resources(),
                                said.engine(),
                                said.tls(),
                                said.beltVersion(),
                                features,
                                List.of()),
                        ""));
        cluster.propose(
                Specs.backedUp(claim("data"), "/backups", "4bba301e", cluster.clock.instant()));
        cluster.create(Specs.mounting("db", Map.of(), List.of("data", "wal")));
        cluster.create(
                Specs.backupJob(
                        "data",
                        "/backups",
                        new RecoveryPolicy(Duration.ofHours(1), Duration.ofMinutes(1))));
    }

    private VolumeClaim claim(String volume) {
        VolumeClaim claim =
                VolumeClaim.of(volume, cluster.node(holder)).withIdentity(VolumeIdentity.create());
        cluster.propose(new Action.PutClaim(claim, 0));
        return claim;
    }

    private void cutPower() {
        cluster.down(holder);
        world.put(
                PowerOff.KIND, holder.value(), new PowerOff(cluster.node(holder).meta().version()));
    }

    private List<String> messages(ProblemKind kind) {
        return world.monitor.problems().stream()
                .filter(each -> each.kind() == kind)
                .map(ClusterProblem::message)
                .toList();
    }

    private List<StoredResource> recoveries() {
        return cluster.store.read(view -> List.copyOf(view.resources(VolumeHandover.KIND)));
    }

    private void assertBlocked(String reason) {
        world.pass(620);
        assertThat(recoveries()).isEmpty();
        assertThat(messages(ProblemKind.RECOVERY_BLOCKED))
                .singleElement()
                .asString()
                .contains(reason);
    }

    @Test
    void aSnapshotWithoutAPauseIsNotRecovered() {
        BackupStatus status =
                cluster.store.read(view -> view.find(BackupStatus.KIND, "data")).orElseThrow();
        VolumeSnapshot good = Objects.requireNonNull(status.lastGood());
        var torn =
                new VolumeSnapshot(
                        good.id(),
                        good.time(),
                        "data",
                        good.scope(),
                        good.dataSet(),
                        good.capture(),
                        "data",
                        good.pass(),
                        1,
                        1,
                        true,
                        false,
                        new VolumeSnapshot.Conditions(false, false));
        world.put(
                BackupStatus.KIND,
                "data",
                status.after("data", new BackupEvent.Saved(List.of(torn))));
        cutPower();
        assertBlocked("was taken without a pause");
    }

    @Test
    void theAlertStatesWhatWasLostForADay() {
        Instant saved = cluster.clock.instant();
        cutPower();
        world.pass(55);
        assertThat(recoveries()).isEmpty();
        cluster.alive.remove(world.manager); // its agent would stop the job
        world.pass(10);
        cluster.store
                .read(view -> List.copyOf(view.tasksOn(world.manager)))
                .forEach(task -> cluster.end(task, TaskState.COMPLETE));
        cluster.alive.add(world.manager);
        world.changeLeader();
        world.pass(30);
        assertThat(messages(ProblemKind.VOLUME_RECOVERED))
                .containsExactly(
                        "volume data was restored on m1 from snapshot 4bba301e; writes after "
                                + saved
                                + " are lost, except on the disk of w2");
        assertThat(world.takeAlerts())
                .anyMatch(each -> each.startsWith("started volume-recovered data:"));
        cluster.clock.advanceTo(saved.plus(Duration.ofHours(25)));
        world.pass(10);
        assertThat(messages(ProblemKind.VOLUME_RECOVERED)).isEmpty();
    }

    @Test
    void aNodeThatIsOnlyDownKeepsItsVolumes() {
        cluster.down(holder);
        assertBlocked("confirms that a machine is off");
    }

    @Test
    void whatWouldPreventARecoveryIsReportedBeforeTheFailure() {
        assertBlocked("is not running");
        world.put(
                GroupStatus.KIND,
                GroupStatus.NAME,
                GroupStatus.NONE.at(cluster.clock.instant().plus(Duration.ofDays(1))));
        world.put(
                PowerCoverage.KIND, PowerCoverage.NAME, new PowerCoverage(List.of(holder.value())));
        assertBlocked("cannot get the machine's power state");
        world.put(PowerCoverage.KIND, PowerCoverage.NAME, new PowerCoverage(List.of()));
        world.pass(300);
        assertThat(messages(ProblemKind.RECOVERY_BLOCKED)).isEmpty();
        cluster.create(
                Specs.mounting("pinned", Map.of(), List.of("data"))
                        .withConstraints(List.of("node.hostname==w2")));
        assertBlocked("if w2 failed: no other node");
    }

    private boolean isStopRequested() {
        return cluster.store.read(view -> view.find(ForcedStop.KIND, holder.value())).isPresent();
    }

    @Test
    void aMachineIsToBeForcedOffOnlyWhileARecoveryWaitsForThat() {
        cluster.down(holder);
        world.pass(55);
        assertThat(isStopRequested()).isFalse();
        world.pass(15);
        assertThat(isStopRequested()).isTrue();
        claim("wal"); // it has no snapshot
        world.pass(10);
        assertThat(isStopRequested()).isFalse();
    }

    @Test
    void aMachineThatRebootsIsNotForcedOff() {
        cluster.announceShutdown(holder, true);
        cluster.down(holder);
        assertBlocked("was shut down");
        assertThat(isStopRequested()).isFalse();
    }

    @Test
    void noMachineIsForcedOffWhenManyVanishTogether() {
        world.put(
                GroupStatus.KIND,
                GroupStatus.NAME,
                GroupStatus.NONE.at(cluster.clock.instant().plus(Duration.ofDays(1))));
        cluster.down(holder);
        cluster.down(world.worker);
        assertBlocked("2 of 3 nodes are down");
        assertThat(isStopRequested()).isFalse();

        world.put(
                PowerOff.KIND,
                world.worker.value(),
                new PowerOff(cluster.node(world.worker).meta().version()));
        assertBlocked("has not confirmed");
        assertThat(isStopRequested()).isTrue();
        world.put(
                ForcedStop.KIND,
                holder.value(),
                ForcedStop.of(cluster.node(holder).meta().version())
                        .blockedBy("it still responds"));
        assertBlocked("it still responds");
    }

    @Test
    void aCleanShutdownLosesNothing() {
        cluster.announceShutdown(holder, true);
        cutPower();
        assertBlocked("was shut down");
    }

    @Test
    void aVolumeThatHasShrunkIsNotRestored() {
        BackupStatus status =
                cluster.store.read(view -> view.find(BackupStatus.KIND, "data")).orElseThrow();
        VolumeSnapshot last = Objects.requireNonNull(status.lastGood());
        BackupStatus shrunk =
                status.after("data", new BackupEvent.Saved(List.of(last), new SizeDrop(last, last)))
                        .after("data", new BackupEvent.Pruned(last.time(), ""));
        world.put(BackupStatus.KIND, "data", shrunk);
        cutPower();
        assertBlocked("data shrank");
        assertThat(shrunk.after("data", new BackupEvent.Saved(List.of(last))).drop()).isNull();
    }

    @Test
    void anOldSnapshotIsNotRestored() {
        cluster.pass(Duration.ofHours(1));
        cutPower();
        assertBlocked("older than max_age");
    }

    @Test
    void anotherVolumeWithoutABackupIsReportedBeforeTheFailure() {
        claim("wal");
        assertBlocked("if w2 failed: wal has no snapshot");
        cutPower();
        assertBlocked("from w2: wal has no snapshot");
    }

    @Test
    void otherDataOfTheSameNameIsNotReplaced() {
        world.put(
                NodeVolumes.KIND,
                world.manager.value(),
                new NodeVolumes(List.of(new LocalVolume("data", false, null, false)), List.of()));
        cutPower();
        assertBlocked("no other node");
    }

    @Test
    void aTrialClusterRecoversNothing() {
        world.put(ClusterRestore.KIND, ClusterRestore.NAME, ClusterRestore.of(List.of(), true));
        cutPower();
        world.pass(120);
        assertThat(recoveries()).isEmpty();
    }
}
