package belt.control.upgrade;

import static belt.control.upgrade.UpgradedCluster.NEW;
import static belt.control.upgrade.UpgradedCluster.OLD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.control.upgrade.UpgradedCluster.Fault;
import belt.control.upgrade.UpgradedCluster.Machine;
import belt.core.BeltException;
import belt.model.ClusterRestore;
import belt.model.NodeBuild.Phase;
import belt.model.NodeId;
import belt.model.state.OperationRecord;
import belt.model.upgrade.UpgradeRequest;
import belt.model.upgrade.WavePace;
import belt.model.upgrade.WorkerUpgrade;
import belt.model.upgrade.WorkerUpgrade.State;
import belt.store.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorkerUpgradesTest {

    private static final WavePace PACE = new WavePace(0, 4, 0);

    private final UpgradedCluster world = new UpgradedCluster(12);

    @Test
    void wavesDoubleUpToTheLimitAndManagersAreLeftAlone() {
        world.start("a", NEW, PACE);
        var waves = new ArrayList<List<NodeId>>();
        world.runUntil(() -> {
            List<NodeId> wave =
                    world.upgrade("a").wave().stream().map(WorkerUpgrade.Member::node).toList();
            if (!wave.isEmpty() && !waves.contains(wave)) {
                waves.add(wave);
            }
            return !world.upgrade("a").isBusy();
        });

        assertThat(waves).map(List::size).containsExactly(1, 2, 4, 4, 1);
        assertThat(world.running(NEW)).hasSize(12);
        assertThat(world.managers).allMatch(each -> each.runs(OLD));
        assertThat(world.announcesRestarts()).isFalse();
    }

    @Test
    void laterWavesAskUpgradedWorkersForTheBundle() {
        world.start("a", NEW, PACE);
        world.runUntil(() -> world.upgrade("a").wave().size() == 4);

        assertThat(world.cluster.store.read(UpgradeOrders::of).installs().values())
                .hasSize(4)
                .allMatch(each -> each.peers().size() == 2);
    }

    @Test
    void aFailedCanaryStopsItWhateverIsTolerated() {
        world.worker("w2").fault = Fault.EXITS;
        world.start("a", NEW, new WavePace(2, 4, 5));

        WorkerUpgrade ended = world.finish("a");
        assertThat(ended.state()).isEqualTo(State.FAILED);
        assertThat(ended.failures())
                .singleElement()
                .satisfies(each -> assertThat(each.log()).isEqualTo("its log"));
        assertThat(world.workers.values()).filteredOn(each -> each.trials > 0).hasSize(2);
    }

    @Test
    void workersCatchUpWhenTheyReturnOrJoinWithAReplacedBuild() {
        world.worker("w5").losePower();
        world.start("a", NEW, PACE);
        assertThat(world.finish("a").upgraded()).isEqualTo(11);
        world.cluster.pass(Duration.ofDays(2));

        world.worker("w5").boot();
        Machine joined = world.join("late", OLD);
        Machine newer = world.join("newer", UpgradedCluster.bundle("3.0"));
        world.worker("w1").install(OLD);
        world.idle();

        assertThat(List.of(world.worker("w5"), joined)).allMatch(each -> each.runs(NEW));
        assertThat(newer.trials).isZero();
        assertThat(world.running(OLD)).containsExactly("w1");
    }

    @Test
    void anUpgradeOfNamedWorkersTouchesNoOtherThenOrLater() {
        world.start("a", NEW, PACE, "w3", "w4");
        world.finish("a");
        world.join("late", OLD);
        world.idle();

        assertThat(world.running(NEW)).containsExactly("w3", "w4");
        world.cluster.pass(Duration.ofHours(2));
        assertThat(
                        world.cluster.store.<Boolean>read(view ->
                                view.resources(WorkerUpgrade.KIND).isEmpty()
                                        && view.resources(UpgradeRequest.Selection.KIND).isEmpty()))
                .isTrue();
    }

    @Test
    void aWorkerThatLosesPowerInItsTrialGoesBackIfTheUpgradeHasFailedMeanwhile() {
        Machine canary = world.worker("w1");
        world.start("a", NEW, PACE);
        world.runUntil(() -> canary.build.phase() == Phase.TRIAL);
        canary.losePower();
        assertThat(world.finish("a").state()).isEqualTo(State.FAILED);

        canary.boot();
        world.idle();
        assertThat(world.running(OLD)).hasSize(12);
    }

    @Test
    void aWorkerThatGoesDownBeforeItsRestartIsNoFailure() {
        world.start("a", NEW, PACE);
        world.runUntil(() -> !world.upgrade("a").wave().isEmpty());
        world.worker("w1").losePower();

        assertThat(world.finish("a").state()).isEqualTo(State.DONE);
        assertThat(world.running(OLD)).containsExactly("w1");
    }

    @Test
    void aBundleThatFailsLaterIsNoLongerGivenToReturningWorkers() {
        world.worker("w1").losePower();
        world.worker("w2").fault = Fault.EXITS;
        world.start("a", NEW, new WavePace(0, 4, 1));
        assertThat(world.finish("a").standing()).isTrue();
        world.start("b", NEW, PACE, "w2");
        assertThat(world.finish("b").state()).isEqualTo(State.FAILED);

        world.worker("w1").boot();
        world.idle();
        assertThat(world.running(OLD)).containsExactly("w1", "w2");
    }

    @Test
    void afterAFailedUpgradeReturningWorkersGetTheLastGoodOne() {
        world.worker("w9").losePower();
        world.start("a", NEW, PACE);
        world.finish("a");
        world.worker("w1").fault = Fault.HANGS;
        world.start("b", UpgradedCluster.bundle("3.0"), PACE);
        world.worker("w9").boot();
        assertThat(world.finish("b").state()).isEqualTo(State.FAILED);
        world.idle();

        assertThat(world.running(NEW)).hasSize(12);
    }

    @Test
    void noWaveBeginsUntilAMajorityOfTheManagersHasTheBundle() {
        world.managers.subList(1, 3).forEach(each -> each.hasDiskSpace = false);
        world.start("a", NEW, PACE);

        assertThat(world.finish("a").state()).isEqualTo(State.FAILED);
        assertThat(world.workers.values()).allMatch(each -> each.build.phase() == Phase.IDLE);
    }

    @Test
    void itWaitsForACommandThatChangesNodesUntilThatFallsSilent() {
        Instant now = world.cluster.clock.instant();
        var record =
                new OperationRecord(
                        OperationRecord.State.RUNNING, "ada", "belt restart w7", now, now, "");
        world.cluster.propose(new Action.PutResource(OperationRecord.KIND.encode("1", record), 0));
        world.start("a", NEW, PACE);
        world.idle();

        assertThat(world.upgrade("a").note()).contains("belt restart w7");
        assertThat(world.running(NEW)).isEmpty();
        assertThat(world.finish("a").state()).isEqualTo(State.DONE);
    }

    @Test
    void aRepeatedRequestHasNoEffectAndASecondUpgradeIsRefused() {
        world.start("a", NEW, PACE);
        world.start("a", NEW, PACE);

        assertThatThrownBy(() -> world.start("b", NEW, PACE))
                .isInstanceOf(BeltException.Conflict.class);
    }

    @Test
    void aStartThatItsCancellationHasOvertakenHasNoEffect() {
        world.cancel("a");
        world.start("a", NEW, PACE);
        world.idle();

        assertThat(world.upgrade("a").state()).isEqualTo(State.CANCELLED);
        assertThat(world.running(OLD)).hasSize(12);
    }

    @Test
    void aSecondAttemptAlsoReplacesTheBuildsThatOnlyTheFirstHasSeen() {
        var rare = UpgradedCluster.bundle("0.9");
        world.worker("w1").install(rare);
        world.worker("w2").fault = Fault.EXITS;
        world.idle();
        world.start("a", NEW, PACE);
        assertThat(world.finish("a").state()).isEqualTo(State.FAILED);
        world.worker("w2").fault = Fault.NONE;
        world.start("b", NEW, PACE);
        world.finish("b");

        world.join("late", rare);
        world.idle();
        assertThat(world.running(NEW)).hasSize(13);
    }

    @Test
    void anUpgradeFromABackupDoesNotResume() {
        world.start("a", NEW, PACE);
        world.cluster.propose(
                new Action.PutResource(
                        ClusterRestore.KIND.encode(
                                ClusterRestore.NAME,
                                new ClusterRestore("second", false, List.of())),
                        0));

        assertThat(world.finish("a").state()).isEqualTo(State.CANCELLED);
        assertThat(world.running(OLD)).hasSize(12);
    }
}
