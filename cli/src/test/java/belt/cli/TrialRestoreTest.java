package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.OperatorSummary;
import belt.model.group.GroupLabels;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What the operator sees of a restore beside the running original, and of one after its loss.
@Tag("slow")
class TrialRestoreTest {
    @SuppressWarnings("NullAway.Init") // started by each test
    @AutoClose
    private HostedCluster cluster;

    private BeltRun withPassphrase(String line) {
        BeltRun run = cluster.operator();
        run.env.putAll(Map.of("BELT_BACKUP_PASSPHRASE", "env:PHRASE", "PHRASE", "correct horse"));
        run.belt(0, HostedCluster.words(line));
        return run;
    }

    private void backUp() {
        cluster.belt(
                "service create -d --name report --mode replicated-job --label belt.schedule=@yearly --label belt.backup-of=data hello");
        withPassphrase("cluster backup demo.backup");
    }

    @Test
    void aRestoreBesideTheOriginalIsATrialUntilItIsResumed() throws Exception {
        cluster = HostedCluster.start();
        backUp();
        assertThat(withPassphrase("cluster restore --accept-risk data-loss demo.backup node6").err)
                .contains("are suspended (report)", "belt cluster resume");
        assertThat(cluster.belt("--host node6 why report").out)
                .contains("suspended", "trial restore");
        assertThat(cluster.belt(6, "--host node6 service update -d --force report").err)
                .contains("backups are suspended");
        assertThat(cluster.belt("--host node6 cluster resume").out).contains("demo has resumed");
        assertThat(cluster.belt("--host node6 why report").out).doesNotContain("suspended");
        assertThat(cluster.belt("--host node6 cluster resume").out).contains("nothing to do");
    }

    @Test
    void aRecoveryKeepsItsSchedulesAndNeedsTheAutoscalerInstalledAgain() throws Exception {
        cluster = HostedCluster.startAlone();
        cluster.belt(
                "node update --label-add disk=ssd --label-add " + GroupLabels.PROGRAM + "=1 node1");
        cluster.belt("operator create ada --role read --print-credential");
        backUp();
        cluster.belt("operator create bob --role read --print-credential");
        cluster.belt("operator revoke ada");
        cluster.belt("operator revoke bob");
        List<String> revoked = revokedSerials();
        cluster.api("node1").membership().leave(true);
        assertThat(withPassphrase("cluster restore demo.backup node1").err)
                .contains("continue on their schedules");
        assertThat(cluster.labels("node1")).containsOnlyKeys("disk");
        assertThat(revokedSerials()).hasSize(2).isEqualTo(revoked);
    }

    private List<String> revokedSerials() {
        return cluster.api("node1").operators().list().stream()
                .filter(each -> each.revoked() != null)
                .map(OperatorSummary::serial)
                .sorted()
                .toList();
    }
}
