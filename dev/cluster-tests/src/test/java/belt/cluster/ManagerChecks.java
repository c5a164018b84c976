package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Managers that are locked, have a damaged log, or are demoted.
abstract class ManagerChecks {
    private final Terminal sh;

    ManagerChecks(Terminal sh) {
        this.sh = sh;
    }

    @BeforeEach
    void needCluster() throws InterruptedException {
        sh.needCluster(3);
    }

    @Test
    void aLockedManagerNeedsItsKeyAndThenRebuildsItsDamagedLog() throws Exception {
        assertThat(sh.ok("docker swarm update --autolock=true")).contains("SWMKEY-1-");
        sh.await(
                "belt ssh node3 -- grep -c PRIVATE.KEY /var/lib/belt/certificates/swarm-node.pem",
                "0");
        sh.ssh(
                "node3",
                """
                /etc/belt/supervise stop beltd
                for file in /var/lib/belt/raft/group/*/sm/snapshot.*[0-9]; do
                    case $file in *.md5) ;; *) printf damage | dd of=$file bs=1 seek=100 conv=notrunc ;; esac
                done
                /etc/belt/supervise start beltd
                """);
        sh.await("on node3 node ls 2>&1", ".*Swarm is encrypted and needs to be unlocked.*");
        assertThat(sh.fails(1, "belt doctor node3"))
                .contains("fix: belt --host node3 docker swarm unlock");
        assertThat(sh.fails(1, "echo SWMKEY-1-" + "A".repeat(43) + " | on node3 swarm unlock"))
                .contains("invalid key provided");
        sh.ok("docker swarm unlock-key -q | on node3 swarm unlock");
        sh.await("belt logs --unit beltd node3", ".*rebuilding the Raft log.*");
        sh.await("on node3 node ls --format '{{.ManagerStatus}}' | grep -c Reachable", "2");
        sh.ok("docker swarm update --autolock=false");
    }

    @Test
    void theDoctorFindsAManagerThatDoesNotHearTheLeader() throws Exception {
        sh.ssh(
                "node3",
                "iptables -I INPUT -p tcp --dport 2378 -j DROP; iptables -I OUTPUT -p tcp --dport 2378 -j DROP");
        try {
            sh.await(
                    "belt doctor | grep -o '^node.*: .*\\|doctor\\.[a-z-]*'",
                    "node3: [^\n]*\ndoctor.raft-port-closed");
        } finally {
            sh.ssh(
                    "node3",
                    "iptables -D INPUT -p tcp --dport 2378 -j DROP; iptables -D OUTPUT -p tcp --dport 2378 -j DROP");
        }
        sh.await("on node3 node ls --format '{{.ManagerStatus}}' | grep -c Reachable", "2");
        sh.await("belt doctor", ".*healthy: 4 nodes");
    }

    @Test
    void plansSayHowManyFailuresAreToleratedAfterwards() throws Exception {
        assertThat(sh.ok("belt stop --plan node3 2>&1")).contains("tolerance 1 → 0");
        assertThat(sh.fails(10, "belt rm -y node3")).contains("tolerance 1 → 0");
        assertThat(sh.ok("belt node demote node2 node3 2>&1")).contains("tolerance 1 → 0");
        sh.await("docker node ls --format '{{.ManagerStatus}}'", "Leader");
        for (String node : List.of("node2", "node3")) {
            sh.await("belt ssh " + node + " -- ls /var/lib/belt/raft | wc -l", "0");
            sh.await("on " + node + " node ls 2>&1", ".*Worker nodes can't be used.*");
        }
        sh.awaitNodes();
    }
}
