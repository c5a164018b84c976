package belt.control.upgrade;

import static belt.control.upgrade.UpgradedCluster.NEW;
import static belt.control.upgrade.UpgradedCluster.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import belt.control.SteppedCluster;
import belt.control.upgrade.UpgradedCluster.Fault;
import belt.control.upgrade.UpgradedCluster.Machine;
import belt.model.NodeId;
import belt.model.upgrade.WavePace;
import belt.model.upgrade.WorkerUpgrade;
import belt.model.upgrade.WorkerUpgrade.State;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Runs upgrades with broken bundles, lost power, cancellations, and leaders that die at random transactions. Set `-Dupgrade.seeds=N` for
/// more seeds, or `-Dupgrade.seed=N` to repeat one.
class UpgradeSimulationTest {

    @Test
    void everyUpgradeEndsWithinItsLimitsAndOnlyAGoodOneIsCaughtUp() {
        Long only = Long.getLong("upgrade.seed");
        long first = only == null ? 1 : only;
        long count = only == null ? Long.getLong("upgrade.seeds", 30) : 1;
        var ends = new HashSet<State>();
        for (long seed = first; seed < first + count; seed++) {
            try {
                ends.add(new Run(seed).run());
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
        if (only == null) {
            assertThat(ends).containsExactlyInAnyOrder(State.DONE, State.FAILED, State.CANCELLED);
        }
    }

    private static final class Run {
        private static final int MAX_STEPS = 20_000;

        private final RandomGenerator random;
        private final UpgradedCluster world;
        private final List<Machine> workers;
        private final WavePace pace;
        private final boolean brokenBundle;
        private final boolean losesPower;
        private final int cancelAt;

        /// The workers that may have the new build when the upgrade stops; null until then.
        private @Nullable Set<Machine> allowed;

        Run(long seed) {
            random = new SplittableRandom(seed);
            world = new UpgradedCluster(random.nextInt(5, 25));
            workers = List.copyOf(world.workers.values());
            pace = new WavePace(random.nextInt(3), random.nextInt(1, 9), random.nextInt(3));
            brokenBundle = random.nextInt(4) == 0;
            losesPower = random.nextBoolean();
            cancelAt = random.nextInt(4) == 0 ? random.nextInt(60) : -1;
            for (Machine worker : workers) {
                if (brokenBundle || random.nextInt(20) == 0) {
                    worker.fault = random.nextBoolean() ? Fault.EXITS : Fault.HANGS;
                }
            }
        }

        State run() {
            world.start("a", NEW, pace);
            for (int step = 0; world.upgrade("a").isBusy(); step++) {
                assertThat(step).isLessThan(MAX_STEPS);
                if (step == cancelAt) {
                    world.cancel("a");
                    checkLimits();
                }
                disturb();
                world.stepMachines(_ -> random.nextInt(3) > 0);
                checkLimits();
            }
            workers.stream().filter(each -> !each.on).forEach(Machine::boot);
            for (int calm = 0; calm < 150; calm = world.upgrade("a").isBusy() ? 0 : calm + 1) {
                world.step();
                checkLimits();
            }
            checkEnd();
            return world.upgrade("a").state();
        }

        private void disturb() {
            SteppedCluster cluster = world.cluster;
            cluster.step();
            if (cluster.log.waiting() > 0 && random.nextInt(5) == 0) {
                cluster.log.fail(random.nextBoolean());
                cluster.stopLeading();
                cluster.lead();
            }
            cluster.log.commitAll();
            Machine some = workers.get(random.nextInt(workers.size()));
            if (losesPower && some.on && random.nextInt(15) == 0) {
                some.losePower();
            } else if (!some.on && random.nextBoolean()) {
                some.boot();
            }
        }

        private void checkLimits() {
            WorkerUpgrade upgrade = world.upgrade("a");
            assertThat(upgrade.wave()).hasSizeLessThanOrEqualTo(pace.nextSize(upgrade.successes()));
            if (!upgrade.isInForce() && allowed == null) {
                allowed = Set.copyOf(workers.stream().filter(each -> each.runs(NEW)).toList());
            }
        }

        private void checkEnd() {
            WorkerUpgrade upgrade = world.upgrade("a");
            assertThat(world.announcesRestarts()).isFalse();
            assertThat(workers)
                    .allMatch(each -> each.trials <= 1 && (each.runs(OLD) || each.runs(NEW)));
            if (brokenBundle) {
                assertThat(workers)
                        .filteredOn(each -> each.trials > 0)
                        .hasSizeLessThanOrEqualTo(
                                pace.canary() > 0 ? pace.nextSize(0) : pace.tolerated() + 1);
            }
            if (allowed != null) {
                assertThat(workers)
                        .filteredOn(each -> each.runs(NEW))
                        .containsExactlyInAnyOrderElementsOf(allowed);
                return;
            }
            List<NodeId> failed =
                    upgrade.failed().stream().map(WorkerUpgrade.Member::node).toList();
            assertThat(failed).hasSizeLessThanOrEqualTo(pace.tolerated());
            assertThat(workers).allMatch(each -> each.runs(NEW) != failed.contains(each.id));
            assertThat(upgrade.upgraded()).isEqualTo(workers.size() - failed.size());
        }
    }
}
