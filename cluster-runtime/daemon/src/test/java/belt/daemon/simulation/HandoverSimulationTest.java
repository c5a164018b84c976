package belt.daemon.simulation;

import static belt.daemon.simulation.HandoverWorld.Source.COMMAND;
import static belt.daemon.simulation.HandoverWorld.Source.NONE;
import static belt.daemon.simulation.HandoverWorld.Source.RETAINED;
import static belt.daemon.simulation.HandoverWorld.Source.SNAPSHOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.control.Specs;
import belt.control.ops.ClaimOps;
import belt.control.recovery.LatestSnapshots;
import belt.core.BeltException;
import belt.daemon.simulation.HandoverWorld.Source;
import belt.model.ClaimChange;
import belt.model.ClusterRestore;
import belt.model.DiskOrder;
import belt.model.DiskOrder.Kind;
import belt.model.Edit;
import belt.model.PastChange;
import belt.model.VolumeClaim;
import belt.model.backup.BackupEvent;
import belt.model.backup.BackupStatus;
import belt.model.backup.HandoverRequest;
import belt.model.backup.VolumeHandover;
import belt.model.backup.VolumeHandover.Cause;
import belt.model.backup.VolumeHandover.Signal;
import belt.model.backup.VolumeHandover.State;
import belt.model.backup.VolumeSnapshot;
import belt.model.setting.RecoveryPolicy;
import belt.store.Action;
import belt.store.ChangeAuthor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Restores and moves with a leader that dies. `-Dbelt.seed=N` sets the first seed, and `-Dbelt.seeds=N` how many run.
class HandoverSimulationTest {
    private static final List<String> UNCHANGED =
            List.of("node1 data=latest", "node1 wal=latest", "node1 path=latest");

    /// @param target the index of a node; the volumes are on the first
    /// @param outcome lines of the final state
    private record Scenario(
            int target, List<Source> sources, boolean homeDown, List<String> outcome) {
        Scenario(int target, Source data, Source wal, Source path, String... outcome) {
            this(target, List.of(data, wal, path), false, List.of(outcome));
        }

        HandoverWorld begin() throws InterruptedException {
            var world = new HandoverWorld();
            if (homeDown) {
                world.cluster.down(world.home().id);
            }
            world.submit(world.agents.get(target), sources.toArray(Source[]::new));
            return world;
        }
    }

    private static final List<Scenario> SCENARIOS =
            List.of(
                    new Scenario(
                            0,
                            SNAPSHOT,
                            SNAPSHOT,
                            SNAPSHOT,
                            "started node1 data=snapshot",
                            "started node1 path=snapshot",
                            "node1 retains data=latest",
                            "node1 retains path=latest"),
                    new Scenario(
                            1,
                            SNAPSHOT,
                            SNAPSHOT,
                            SNAPSHOT,
                            "started node2 wal=snapshot",
                            "started node2 path=snapshot",
                            "node1 retains wal=latest",
                            "node1 has path=latest"),
                    new Scenario(
                            1,
                            List.of(SNAPSHOT, NONE, NONE),
                            true,
                            List.of(
                                    "started node2 data=snapshot",
                                    "started node2 wal=empty",
                                    "node1 has data=latest")),
                    new Scenario(
                            1,
                            SNAPSHOT,
                            COMMAND,
                            SNAPSHOT,
                            "started node2 data=snapshot",
                            "started node2 wal=latest",
                            "node1 retains wal=latest"),
                    new Scenario(
                            2,
                            COMMAND,
                            COMMAND,
                            NONE,
                            "started node3 data=latest",
                            "started node3 wal=latest",
                            "node1 retains data=latest"),
                    new Scenario(
                            1,
                            RETAINED,
                            RETAINED,
                            NONE,
                            "started node2 data=retained",
                            "node1 retains data=latest"),
                    new Scenario(
                            1,
                            NONE,
                            NONE,
                            NONE,
                            "started node2 data=empty",
                            "node1 has data=latest"));

    private interface Trial {
        void run(int scenario, Random random) throws InterruptedException;
    }

    private static void forEachSeed(Trial trial) throws InterruptedException {
        long first = Long.getLong("belt.seed", 1);
        for (long seed = first; seed < first + Long.getLong("belt.seeds", 28); seed++) {
            try {
                trial.run(
                        Math.floorMod(seed, SCENARIOS.size()),
                        new Random(new SplittableRandom(seed).nextLong()));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("-Dbelt.seed=" + seed + " fails", e);
            }
        }
    }

    private static void disturb(HandoverWorld world, Random random) {
        world.kill = () -> random.nextInt(6) == 0;
        world.ready = () -> random.nextInt(4) > 0;
    }

    private static List<List<String>> undisturbed() throws InterruptedException {
        var states = new ArrayList<List<String>>();
        for (Scenario scenario : SCENARIOS) {
            HandoverWorld world = scenario.begin();
            world.finish();
            assertThat(world.state())
                    .contains("COMMITTED")
                    .containsAll(scenario.outcome())
                    .noneMatch(line -> line.matches(".*(STALE|held|staged|job).*"));
            states.add(world.state());
        }
        return states;
    }

    @Test
    void killingTheLeaderChangesNoOutcome() throws InterruptedException {
        List<List<String>> expected = undisturbed();
        var kills = new AtomicInteger();
        forEachSeed((scenario, random) -> {
            HandoverWorld world = SCENARIOS.get(scenario).begin();
            disturb(world, random);
            world.finish();
            assertThat(world.state()).isEqualTo(expected.get(scenario));
            kills.addAndGet(world.kills);
        });
        assertThat(kills).hasPositiveValue();
    }

    @Test
    void aCancellationChangesNothingUnlessItIsRefused() throws InterruptedException {
        List<List<String>> expected = undisturbed();
        forEachSeed((scenario, random) -> {
            HandoverWorld world = SCENARIOS.get(scenario).begin();
            disturb(world, random);
            world.run(random.nextInt(14));
            try {
                world.signal(Signal.CANCEL);
            } catch (BeltException.Conflict _) {
                world.finish();
                assertThat(world.state()).isEqualTo(expected.get(scenario));
                return;
            }
            world.cluster.up(world.home().id);
            assertGivenUp(world, Cause.CANCELED);
        });
    }

    private static void assertGivenUp(HandoverWorld world, Cause cause)
            throws InterruptedException {
        world.finish();
        assertThat(world.handover().cause()).as(world.handover().error()).isEqualTo(cause);
        assertThat(world.starts()).isSubsetOf(UNCHANGED);
        assertThat(world.state())
                .contains(
                        "FAILED",
                        "data on node1",
                        "wal on node1",
                        "node1 has data=latest",
                        "node1 has path=latest")
                .noneMatch(line -> line.matches(".*(held|staged|job).*"));
    }

    @Test
    void aFailedDownloadStopsNoTask() throws InterruptedException {
        HandoverWorld world = SCENARIOS.get(1).begin();
        var downloads = new AtomicInteger();
        world.agents.get(1).downloads = () -> downloads.incrementAndGet() == 1;
        assertGivenUp(world, Cause.DOWNLOAD);
        assertThat(world.starts()).isEmpty();
    }

    @Test
    void aDownloadThatDoesNotStartIsGivenUp() throws InterruptedException {
        HandoverWorld world = SCENARIOS.get(1).begin();
        world.ready = () -> false;
        world.run(55);
        assertThat(world.handover().state()).isEqualTo(State.FETCHING);
        world.run(10);
        assertThat(world.handover().error()).contains("has not started on node2");
        world.ready = () -> true;
        assertGivenUp(world, Cause.DOWNLOAD);
        assertThat(world.starts()).isEmpty();
    }

    @Test
    void aRestoreDoesNotContinueDaysLater() throws InterruptedException {
        HandoverWorld world = SCENARIOS.get(1).begin();
        world.run(1);
        world.cluster.stopLeading();
        world.cluster.clock.advanceTo(world.cluster.clock.instant().plus(Duration.ofDays(2)));
        world.cluster.lead();
        assertGivenUp(world, Cause.DOWNLOAD);
        assertThat(world.starts()).isEmpty();
    }

    @Test
    void theTasksRunWhileARetainedCopyIsPrepared() throws InterruptedException {
        HandoverWorld world = SCENARIOS.get(5).begin();
        SimulatedDisk target = world.agents.get(1).disk;
        target.hangs = order -> order.kind() == Kind.RESTAGE;
        world.run(80);
        assertThat(world.home().uses("data")).isTrue();
        target.hangs = _ -> false;
        world.finish();
        assertThat(world.state()).containsAll(SCENARIOS.get(5).outcome());
    }

    @Test
    void theTasksRunUntilTheCommandHasPrecopiedAfterTheDownload() throws InterruptedException {
        HandoverWorld world = SCENARIOS.get(3).begin();
        world.runUntil(State.PRECOPYING);
        assertThat(world.agents.get(1).disk.hasStagedCopies()).isTrue();
        world.commandAlive = false;
        assertGivenUp(world, Cause.OTHER);
        assertThat(world.starts()).isEmpty();
    }

    @Test
    void aPathThatIsNotReplacedLeavesTheNextOneAlone() throws InterruptedException {
        var world = new HandoverWorld();
        String first = HandoverWorld.PATH + "2";
        world.cluster.propose(new Action.ClaimVolume(first, world.home().id));
        var parts =
                new ArrayList<>(
                        world.request(HandoverWorld.ID, world.home(), SNAPSHOT, SNAPSHOT, SNAPSHOT)
                                .parts());
        VolumeSnapshot snapshot =
                world.snapshot(VolumeClaim.of(first, world.cluster.node(world.home().id)));
        parts.addFirst(
                new VolumeHandover.Part(first, null, snapshot, world.home().id, "data-backup", ""));
        world.home().disk.fails =
                order -> order.kind() == Kind.REPLACE_PATH && order.volume().equals(first);
        world.handovers.submit(
                new HandoverRequest(HandoverWorld.ID, world.home().id, parts, Map.of(), false));
        assertGivenUp(world, Cause.OTHER);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void onlyTheTargetChecksThePathsThatWillBeReplaced(int target) throws InterruptedException {
        HandoverWorld world = SCENARIOS.get(target).begin();
        world.runUntil(State.CHECKING);
        assertThat(world.handover().orders())
                .filteredOn(order ->
                        order.volume().equals(HandoverWorld.PATH) && order.identity() != null)
                .extracting(DiskOrder::node)
                .containsExactly(world.agents.get(target).id);
    }

    @Test
    void theTasksReturnIfAnotherNodeDoesNotReplaceItsPath() throws InterruptedException {
        HandoverWorld world = SCENARIOS.get(1).begin();
        world.agents.get(1).disk.hangs = order -> order.kind() == Kind.REPLACE_PATH;
        assertGivenUp(world, Cause.OTHER);
    }

    @Test
    void aReplacementThatHangsOnTheVolumesNodeCanBeCanceled() throws InterruptedException {
        HandoverWorld world = SCENARIOS.getFirst().begin();
        world.home().disk.hangs = order -> order.kind() == Kind.REPLACE_PATH;
        world.runUntil(State.REPLACING);
        world.run(80);
        assertThat(world.handover().state()).isEqualTo(State.REPLACING);
        world.signal(Signal.CANCEL);
        world.signal(Signal.CANCEL);
        assertGivenUp(world, Cause.CANCELED);
    }

    @Test
    void theTargetSaysWhyItCannotActivateACopy() throws InterruptedException {
        HandoverWorld world = SCENARIOS.get(4).begin();
        world.runUntil(State.ACTIVATING);
        SimulatedDisk target = world.agents.get(2).disk;
        target.foreignUser = "wal";
        world.run(6);
        assertThat(world.handover().orders())
                .filteredOn(order -> order.kind() == Kind.CHECK_ACTIVE)
                .extracting(DiskOrder::error)
                .containsExactly("volume wal is not ready: it is in use");
        target.foreignUser = "";
        world.finish();
        assertThat(world.state()).containsAll(SCENARIOS.get(4).outcome());
    }

    @Test
    void aClientCannotChangeTheClaimsOfAHandover() throws InterruptedException {
        HandoverWorld world = SCENARIOS.getFirst().begin();
        world.runUntil(State.REPLACING);
        var claims = new ClaimOps(world.cluster.store, world.cluster.log);
        long version = world.claim("data").meta().version();
        var change = new ClaimChange("data", version, world.home().id, null, false);
        assertThatThrownBy(() -> claims.put(List.of(change)))
                .hasMessageContaining(world.handover().operation());
        assertThatThrownBy(() -> claims.remove("data", version))
                .hasMessageContaining(world.handover().operation());
        world.finish();
        assertThat(world.state()).containsAll(SCENARIOS.getFirst().outcome());
    }

    @Test
    void theTasksReturnIfTheCopyingCommandDies() throws InterruptedException {
        HandoverWorld world = SCENARIOS.get(3).begin();
        world.runUntil(State.COPYING);
        world.commandAlive = false;
        assertGivenUp(world, Cause.OTHER);

        world.signal(Signal.COPIED);
        world.run(3);
        assertThat(world.state()).contains("FAILED", "data on node1");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aContainerOnEitherNodePreventsTheCommit(int node) throws InterruptedException {
        HandoverWorld world = SCENARIOS.get(1).begin();
        world.agents.get(node).disk.foreignUser = "wal";
        assertGivenUp(world, Cause.IN_USE);
    }

    @Test
    void aHoldThatWasBrokenPreventsTheCommit() throws InterruptedException {
        HandoverWorld world = SCENARIOS.get(4).begin();
        world.runUntil(State.CHECKING);
        world.cluster.propose(
                new Action.PutClaim(world.claim("wal").withMoving(false), Action.ANY_VERSION));
        assertGivenUp(world, Cause.IN_USE);
    }

    @Test
    void aRestoredClusterDoesNotContinueTheRestoreInItsBackup() throws InterruptedException {
        HandoverWorld world = SCENARIOS.getFirst().begin();
        world.cluster.propose(
                new Action.PutResource(
                        ClusterRestore.KIND.encode(
                                ClusterRestore.NAME, ClusterRestore.of(List.of(), false)),
                        0));
        assertGivenUp(world, Cause.OTHER);
    }

    @Test
    void theTasksReturnIfTheTargetGoesDown() throws InterruptedException {
        HandoverWorld world = SCENARIOS.get(1).begin();
        world.runUntil(State.CHECKING);
        world.cluster.down(world.agents.get(1).id);
        world.finish();
        assertThat(world.handover().state()).isEqualTo(State.FAILED);
        assertThat(world.starts()).containsExactlyInAnyOrderElementsOf(UNCHANGED);
    }

    @Test
    void aNodeThatGoesDownWhileItReplacesItsPathsFinishesWhenItReturns()
            throws InterruptedException {
        HandoverWorld world = SCENARIOS.getFirst().begin();
        world.runUntil(State.REPLACING);
        assertThatThrownBy(() -> world.signal(Signal.CANCEL))
                .isInstanceOf(BeltException.Conflict.class);
        world.cluster.down(world.home().id);
        world.run(80);
        world.cluster.up(world.home().id);
        world.finish();
        assertThat(world.state()).containsAll(SCENARIOS.getFirst().outcome());
    }

    @Test
    void aSourceThatWasNotSeenIdleKeepsItsCopyInPlace() throws InterruptedException {
        HandoverWorld world = SCENARIOS.get(1).begin();
        world.runUntil(State.CHECKING);
        world.cluster.down(world.home().id);
        world.runUntil(State.ACTIVATING);
        world.cluster.up(world.home().id);
        world.finish();
        assertThat(world.state()).contains("started node2 data=snapshot", "node1 has data=latest");
    }

    @Test
    void theSourceKeepsItsCopyInPlaceUntilTheTargetHasActivatedItsOwn()
            throws InterruptedException {
        HandoverWorld world = SCENARIOS.get(4).begin();
        world.runUntil(State.ACTIVATING);
        world.cluster.down(world.agents.get(2).id);
        world.run(80);
        assertThat(world.state()).contains("ACTIVATING", "node1 has data=latest");
        world.cluster.up(world.agents.get(2).id);
        world.finish();
        assertThat(world.state()).containsAll(SCENARIOS.get(4).outcome());
    }

    @Test
    void theVolumesOfARemovedNodeAreRestored() throws InterruptedException {
        var world = new HandoverWorld();
        world.cluster.down(world.home().id);
        world.cluster.propose(new Action.RemoveNode(world.home().id));
        world.submit(world.agents.get(1), SNAPSHOT, SNAPSHOT, SNAPSHOT);
        world.finish();
        assertThat(world.starts()).contains("node2 data=snapshot", "node2 wal=snapshot");
    }

    @Test
    void aVolumeWithoutAClaimIsRestored() throws InterruptedException {
        var world = new HandoverWorld();
        SimulatedAgent target = world.agents.get(1);
        world.cluster.create(
                Specs.backupJob(
                        "fresh",
                        "/fresh",
                        new RecoveryPolicy(Duration.ofDays(1), Duration.ofDays(1))));
        world.run(2);
        VolumeSnapshot snapshot =
                world.snapshot(VolumeClaim.of("fresh", world.cluster.node(target.id)));
        var part = new VolumeHandover.Part("fresh", null, snapshot, null, "fresh-backup", "");
        world.handovers.submit(
                new HandoverRequest(HandoverWorld.ID, target.id, List.of(part), Map.of(), false));
        world.finish();
        assertThat(target.disk.has(world.claim("fresh"))).isTrue();
        assertThat(target.disk.read("fresh")).isEqualTo(HandoverWorld.SNAPSHOT);
    }

    @Test
    void aVolumeHasOneHandoverAtATime() throws InterruptedException {
        HandoverWorld world = SCENARIOS.get(1).begin();
        SimulatedAgent other = world.agents.get(2);
        world.submit(world.agents.get(1), SNAPSHOT, SNAPSHOT, SNAPSHOT);
        assertThatThrownBy(
                        () -> world.handovers.submit(world.request("handover2", other, SNAPSHOT)))
                .isInstanceOf(BeltException.Conflict.class);

        HandoverRequest outdated = world.request("handover2", other, SNAPSHOT, SNAPSHOT);
        world.finish();
        List<String> restored = world.state();
        world.handovers.submit(outdated);
        world.run(20);
        assertThat(world.state()).isEqualTo(restored);
    }

    /// Records a backup of both volumes, and has the leader copy it.
    private static void copyLatest(HandoverWorld world, Map<String, String> targets) {
        for (String volume : List.of("data", "wal")) {
            var saved = new BackupEvent.Saved(List.of(world.snapshot(world.claim(volume))), null);
            world.cluster.propose(
                    new Action.PutResource(
                            BackupStatus.KIND.encode(
                                    volume,
                                    BackupStatus.initial("/" + volume).after(volume, saved)),
                            Action.ANY_VERSION));
        }
        Action start =
                world.cluster.store.read(view ->
                        new LatestSnapshots(view)
                                .copy(
                                        HandoverWorld.ID,
                                        targets,
                                        "staging",
                                        world.agents.get(1).id,
                                        new ChangeAuthor("ada", "belt volume restore")));
        world.cluster.propose(start);
    }

    @Test
    void aCopyOfTheLatestSnapshotsLeavesItsSourcesAlone() throws InterruptedException {
        forEachSeed((_, random) -> {
            var world = new HandoverWorld();
            List<VolumeClaim> sources = HandoverWorld.VOLUMES.stream().map(world::claim).toList();
            copyLatest(world, Map.of("data", "staging_data", "wal", "staging_wal"));
            disturb(world, random);
            world.finish();

            SimulatedDisk target = world.agents.get(1).disk;
            for (String volume : List.of("staging_data", "staging_wal")) {
                assertThat(target.has(world.claim(volume))).isTrue();
                assertThat(target.read(volume)).isEqualTo(HandoverWorld.SNAPSHOT);
            }
            assertThat(Objects.requireNonNull(world.claim("staging_data").identity()).id())
                    .isNotEqualTo(Objects.requireNonNull(world.claim("data").identity()).id());
            assertThat(HandoverWorld.VOLUMES.stream().map(world::claim)).isEqualTo(sources);
            assertThat(world.starts()).isEmpty();
            List<PastChange> history =
                    world.cluster.store.read(view -> List.copyOf(view.history()));
            assertThat(history)
                    .extracting(PastChange::edit)
                    .containsExactly(new Edit.OfLarge("volume", "staging_data, staging_wal"));
        });
    }

    @Test
    void aCopyNeitherSplitsACaptureNorReplacesASource() throws InterruptedException {
        var world = new HandoverWorld();
        assertThatThrownBy(() -> copyLatest(world, Map.of("data", "staging_data")))
                .hasMessageContaining("captured together with wal");
        assertThatThrownBy(() -> copyLatest(world, Map.of("data", "wal", "wal", "other")))
                .hasMessageContaining("both a source and a target");
        assertThatThrownBy(() -> copyLatest(world, Map.of(HandoverWorld.PATH, "other")))
                .hasMessageContaining("no backup");
    }
}
