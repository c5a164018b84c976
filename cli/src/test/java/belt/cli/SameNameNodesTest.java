package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.NodeClient;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.Availability;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// An unrelated host has joined under the name of one of the inventory's machines.
class SameNameNodesTest {
    @Test
    void whyDrainAndUpgradeChooseTheMachinesNode() throws Exception {
        try (HostedCluster cluster = HostedCluster.start(2, "swarm join node1 node2")) {
            String own = cluster.node("node2").id();
            assertThat(cluster.folder().resolve(".belt/demo/became-nodes"))
                    .content()
                    .contains(" node2 " + own, " node1 " + cluster.node("node1").id());
            String other = joinAs(cluster, "node2");
            NodeClient nodes = cluster.api().nodes();
            nodes.change(other, spec -> spec.withAvailability(Availability.PAUSE));

            assertThat(cluster.belt("why node2").out).doesNotContain("pause");
            cluster.belt("node drain node2");
            assertThat(nodes.require(own).availability()).isEqualTo(Availability.DRAIN);
            assertThat(cluster.belt("why node2").out).contains("its availability is drain");
            cluster.belt("node update --availability active node2");

            long ownVersion = nodes.require(own).version();
            long otherVersion = nodes.require(other).version();
            cluster.belt("node upgrade --reboot node2");
            assertThat(nodes.require(own).version()).isGreaterThan(ownVersion);
            assertThat(nodes.require(other).version()).isEqualTo(otherVersion);
            assertThat(nodes.require(other).availability()).isEqualTo(Availability.PAUSE);

            // Whoever removes one of them probably does not mean the machine's node.
            assertThat(cluster.belt(2, "node rm --force node2").err).contains(own, other);
        }
    }

    @Test
    void upRecordsTheIdsThatAnOlderVersionLeftOut() throws Exception {
        try (HostedCluster cluster = HostedCluster.startAlone()) {
            Path ids = Files.writeString(cluster.folder().resolve(".belt/demo/became-nodes"), "");
            Files.writeString(
                    cluster.folder().resolve("belt.yaml"),
                    "cluster: demo\nprovider: hosted\nmachines: [{name: node1, size: 512mb, role: manager}]\n");
            cluster.belt("up --plan");
            assertThat(ids).isEmptyFile();
            cluster.belt("up");
            assertThat(ids).content().contains(" node1 " + cluster.node("node1").id());
        }
    }

    private static String joinAs(HostedCluster cluster, String name) {
        TestCluster nodes = cluster.hosts().nodes();
        TestNode host = nodes.add(name);
        host.join(nodes.leader(), nodes.workerToken());
        nodes.awaitState(host, "ready");
        return host.id();
    }
}
