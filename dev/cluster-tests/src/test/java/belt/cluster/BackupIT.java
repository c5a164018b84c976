package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `belt cluster backup` and `restore`, from one cluster's machine to another's at another address.
@Tag("full")
class BackupIT {
    private static final String PHRASE =
            "PHRASE='correct horse' BELT_BACKUP_PASSPHRASE=env:PHRASE ";

    @Test
    void aMachineOfTheSameNameTakesThePlaceOfTheLostOne(@TempDir Path folder) throws Exception {
        Needs.assumeMet();
        var sh = new Terminal();
        sh.open(new Operator(Operator.CLONE, folder));
        sh.ok("belt cluster new --driver local lost; belt cluster new --driver local new");
        try {
            sh.ok(
                    """
                    belt -c lost create 1gb node1
                    belt -c new create 1gb node1
                    belt use lost
                    belt init node1
                    belt docker node update --label-add disk=ssd node1
                    echo hunter2 | belt docker secret create word -
                    belt docker service create -d --name web --secret word --constraint node.labels.disk==ssd hello
                    """);
            String address = sh.ok("belt ip node1");
            sh.ok(PHRASE + "belt cluster backup saved.backup");
            sh.ok("belt rm -y --accept-risk data-loss,lose-quorum node1; belt use new");
            assertThat(sh.ok("belt ip node1")).isNotEqualTo(address);

            sh.ok(PHRASE + "belt cluster restore -y saved.backup node1");

            assertThat(sh.ok("belt docker node ls --format '{{.Hostname}} {{.ManagerStatus}}'"))
                    .isEqualTo("node1 Leader");
            sh.await(
                    "belt ssh node1 -- 'docker exec $(docker ps -q -f name=web) busybox cat /run/secrets/word'",
                    "hunter2");
        } finally {
            sh.run("belt -c lost rm -y --accept-risk data-loss,lose-quorum node1");
            sh.run("belt -c new rm -y --accept-risk data-loss,lose-quorum node1");
        }
    }
}
