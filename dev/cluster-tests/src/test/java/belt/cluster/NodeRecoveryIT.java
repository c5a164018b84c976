package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// PostgreSQL returns from its last snapshot after a power loss: automatically when it ran on the leader, and with `belt node replace`.
@Tag("full")
class NodeRecoveryIT extends SharedCluster {
    private static final String WHERE = "belt volume ls -o 'template={{node}}'";
    private static final String COUNT =
            "belt exec shop_db -- psql -Atc 'select count(*) from orders'";
    private static final String INSERT =
            "belt exec shop_db -- psql -c 'insert into orders values (0)'";

    private final Terminal sh = new Terminal();

    @Override
    List<String> programs() {
        return List.of("restic", "pg_ctlcluster");
    }

    @Override
    void make() throws IOException, InterruptedException {
        sh.open(operator);
        operator.file(
                "compose.yaml",
                VolumesIT.FILE
                        .replace("node.role==worker", "node.role==manager")
                        .replace("keep: 2", "recover: {max_age: 1h, after: 1s}"));
        // The copies of the repository stand for a directory that all nodes mount.
        sh.ok(
                VolumesIT.IMAGE
                        + """
                        belt cluster new --driver local demo; belt use demo
                        belt create 1gb 'node[1:4]'; belt init node1
                        for node in node{1..4}; do
                          belt --host $node docker import -c "ENV PATH=$bin:/bin" - postgres <postgres.tar
                        done
                        belt stack deploy --resolve-image never shop
                        belt exec shop_db -- psql -c 'create table orders as select n from generate_series(1, 1000) n'
                        belt volume backup shop_data
                        belt ssh node1 -- tar -c -C /srv backups >backups.tar
                        for node in node{2..4}; do belt ssh $node -- tar -x -C /srv <backups.tar; done
                        belt join node2 node3; belt node promote node2 node3
                        """);
        sh.await("belt node ls | grep -ciwE 'leader|reachable'", "3");
    }

    @Override
    void remove() {
        sh.ok("belt rm -y --accept-risk data-loss,lose-quorum @all");
    }

    @Override
    String portrait() {
        return sh.run("belt alert ls; belt service ls").out() + operator.portrait(Terminal.NODES);
    }

    @Test
    @UsesItUp
    void rowsUpToTheLastSnapshotSurvive() throws Exception {
        Running autoscaler = operator.begin("cluster", "autoscale");
        String node;
        try {
            sh.ok(INSERT + "; belt machine kill -y node1");
            sh.await(
                    "belt alert ls -o json",
                    ".*volume-recovered.*are lost, except on the disk of node1.*");
            sh.await(COUNT, "1000");
            node = sh.ok(WHERE);
            sh.ok("belt start node1");
            sh.await("belt node ls | grep -ci ready", "3");
            assertThat(sh.ssh("node1", "ls /var/lib/docker/volumes/shop_data/_data; docker ps"))
                    .contains("PG_VERSION")
                    .doesNotContain("shop_db");
            aPartitionRestoresNothing(node);
        } finally {
            autoscaler.kill();
        }

        sh.ok("belt machine kill -y " + node);
        String replace = "belt node replace " + node + " node4";
        assertThat(sh.ok(replace + " --plan"))
                .containsPattern("shop_data +restored on node4 from snapshot \\w{8}, \\w+ old");
        assertThat(sh.fails(10, replace + " -y")).contains("writes to shop_data after 20");
        sh.ok(replace + " -y --accept-risk data-loss");
        assertThat(sh.ok(WHERE + "; " + COUNT)).isEqualTo("node4\n1000");
        assertThat(sh.ok("belt service ls")).doesNotContain("belt-recover");
    }

    private void aPartitionRestoresNothing(String node) throws InterruptedException {
        sh.ok(INSERT);
        String others =
                sh.ok("belt ip node1")
                        + ","
                        + sh.ok("belt ip " + (node.equals("node2") ? "node3" : "node2"));
        sh.ssh(
                node,
                "iptables -t raw -I PREROUTING -s %1$s -j DROP; iptables -t raw -I OUTPUT -d %1$s -j DROP"
                        .formatted(others));
        sh.await("belt node ls | grep -i down", ".*" + node + ".*");
        assertThat(
                        sh.fails(
                                10,
                                "belt node replace -y --accept-risk data-loss --assume-off "
                                        + node
                                        + " node4"))
                .contains("its machine is running");
        assertThat(sh.ok(WHERE)).isEqualTo(node);
    }
}
