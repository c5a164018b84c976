package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Two operators, each in a folder of their own, and the loss of those folders.
@Tag("full")
class TeamIT {
    private static final String REMOVE = "belt rm -y --accept-risk data-loss,lose-quorum ";

    /// OpenSSH with one key and nothing else.
    private static String ssh(String key, String address) {
        return "ssh -F /dev/null -o BatchMode=yes -o IdentitiesOnly=yes -o IdentityAgent=none -o UserKnownHostsFile=owner/.belt/team/known_hosts -i "
                + key
                + " root@"
                + address
                + " hostname";
    }

    @Test
    void anAdminWorksBesideTheOwnerIsRevokedAndALostFolderIsRebuilt(@TempDir Path folder)
            throws Exception {
        Needs.assumeMet();
        var sh = new Terminal();
        sh.open(new Operator(Operator.CLONE, folder));
        sh.ok("mkdir owner heir; cd owner; belt cluster new --driver local team; belt use team");
        try {
            sh.ok(
                    """
                    cd owner
                    belt create 1gb node1
                    belt init node1
                    mv "$(belt operator create ada --role admin)" ../ada
                    """);
            assertThat(folder.resolve("ada/.belt/team/pki/ca-key.pem")).doesNotExist();
            assertThat(sh.ok("cat ada/.belt/team/id_ed25519.pub"))
                    .isNotEqualTo(sh.ok("cat owner/.belt/team/id_ed25519.pub"));

            String both =
                    sh.ok(
                            """
                            (cd owner; belt create 1gb node2) 2>&1 & first=$!
                            (cd ada; belt create 1gb node3) 2>&1
                            wait $first
                            """);
            assertThat(both).contains("waiting: cluster team is being changed by 'create'");
            sh.ok(
                    "cd ada; belt swarm join node1 node2 node3; belt restart -y node2; belt machine regenerate-certs -f node2");
            var addresses = new ArrayList<String>();
            for (String node : List.of("node1", "node2", "node3")) {
                addresses.add(sh.ok("cd owner; belt ip " + node));
                assertThat(sh.ok("cd owner; belt ssh " + node + " -- hostname")).isEqualTo(node);
                assertThat(sh.ok(ssh("ada/.belt/team/id_ed25519", addresses.getLast())))
                        .isEqualTo(node);
            }

            sh.ok("cd owner; " + REMOVE + "node3");
            assertThat(sh.ok("cd ada; belt ls -q").lines()).containsExactly("node1", "node2");

            // all of the owner's folder is lost but the machines' disks, which a cloud would have
            sh.ok(
                    """
                    find owner/.belt/team -mindepth 1 -maxdepth 1 ! -name local -exec rm -rf {} +
                    cd heir
                    belt adopt root@%s --ssh-key ../ada/.belt/team/id_ed25519
                    cp .belt/team/known_hosts ../owner/.belt/team/
                    """
                            .formatted(addresses.getFirst()));
            assertThat(sh.ok("cd heir; belt node ls -q | wc -l")).isEqualTo("2");
            assertThat(sh.ok("cd heir; belt --strict-host-keys ssh node2 -- hostname"))
                    .isEqualTo("node2");

            sh.ok("cd ada; belt operator create bob --role admin");
            String bobKey = "ada/.belt/team/operators/bob/.belt/team/id_ed25519";
            sh.ok(ssh(bobKey, addresses.getFirst()));
            assertThat(sh.ok("cd heir; belt operator ls")).containsPattern("bob.*valid.*ada");
            sh.ok("cd heir; belt stop -y node2");
            assertThat(sh.fails(9, "cd heir; belt operator revoke ada"))
                    .contains("node2", "stopped", "bob", "ada received the cluster's keys");
            sh.ok("cd heir; belt start node2");
            for (String address : addresses.subList(0, 2)) {
                assertThat(sh.fails(255, ssh("ada/.belt/team/id_ed25519", address)))
                        .contains("Permission denied");
                assertThat(sh.fails(255, ssh(bobKey, address))).contains("Permission denied");
                sh.ok(ssh("heir/.belt/team/id_ed25519", address));
            }
            assertThat(sh.ok("cd heir; belt history"))
                    .contains(
                            "operator bob created",
                            "operator bob revoked",
                            "cluster keys lent to ada");
            assertThat(sh.fails(4, "cd ada; belt create 1gb node3")).contains("was revoked");
            sh.ok("cd heir; belt operator revoke ada");
            assertThat(sh.ok("cd heir; belt operator revoke ada 2>&1")).contains("nothing to do");
        } finally {
            sh.run("cd owner; " + REMOVE + "@all");
            sh.run("cd heir; " + REMOVE + "@all");
        }
    }
}
