package belt.daemon.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `-Dbelt.seed=N` sets the first seed, and `-Dbelt.seeds=N` how many run.
@Tag("slow")
class DataSimulationTest {
    @Test
    void aRecoveryNeverCreatesASecondWriter() throws InterruptedException {
        long first = Long.getLong("belt.seed", 1);
        long count = Long.getLong("belt.seeds", 40);
        long recoveries = 0;
        for (long seed = first; seed < first + count; seed++) {
            try {
                recoveries += new RecoverySimulation(seed).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("-Dbelt.seed=" + seed + " fails", e);
            }
        }
        // The end of each schedule recovers at most three.
        assertThat(recoveries).as("recovered volumes").isGreaterThanOrEqualTo(count / 10 * 35);
    }

    @Test
    void noTaskStartsOnAnEmptyOrStaleCopy() throws InterruptedException {
        long first = Long.getLong("belt.seed", 1);
        long count = Long.getLong("belt.seeds", 2_000);
        long moves = 0;
        for (long seed = first; seed < first + count; seed++) {
            var simulation = new DataSimulation(seed);
            try {
                moves += simulation.run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(
                        "-Dbelt.seed=" + seed + " fails after " + simulation.trace(), e);
            }
        }
        assertThat(moves).as("completed moves").isGreaterThanOrEqualTo(count / 20);
    }
}
