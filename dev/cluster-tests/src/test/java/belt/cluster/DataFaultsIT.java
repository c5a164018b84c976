package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.data.DataFaults;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// One short seed of `dev/data-faults`, with steps that are chosen to cover the most in two minutes.
@Tag("slow")
class DataFaultsIT {
    private static final String STEPS =
            "docker-deploy@database,move+power-loss@database,backup/backup@project,restore@database";

    /// With this seed the database is updated start-first, the target of the move loses power late in it, and the database
    /// is restored to the other engine. The adopted Compose project is on the node that loses power.
    private static final String SEED = "166";

    @Test
    void noAcknowledgedRowIsLost() throws Exception {
        run(STEPS);
    }

    @Test
    @Tag("full")
    void copiesOfTheDataLeaveTheirSourceUntouched() throws Exception {
        run("restore-to@database,preview@database,preview+power-loss@files");
    }

    @Test
    @Tag("full")
    void aNodeStartsAfterAPowerLossThatFollowsItsUpgrade() throws Exception {
        run("upgrade@database,scale+power-loss@database");
    }

    @Test
    @Tag("full")
    void aRollbackWithDataKeepsEveryRowFromBeforeItsDeployment() throws Exception {
        run("rollback-data@database,rollback-data+kill-beltd@database");
    }

    private static void run(String steps) throws Exception {
        Needs.assumeMet();
        List.of("restic", "rsync", "haproxy", "pg_ctlcluster", "python3", "mkfs.ext4")
                .forEach(Needs::assumeProgram);
        var test = new DataFaults(Operator.CLONE, List.of("--seeds", SEED, "--steps", steps));
        assertThat(test.run()).as("failed seeds; the test's output has the report").isEmpty();
    }
}
