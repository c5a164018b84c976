package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestCluster;
import belt.operations.access.api.NodeIndex;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// Lists of nodes leave out what repeats, and some commands read only the nodes that they name.
class NodeListTest {
    private static TestCluster cluster;

    @BeforeAll
    static void begin() {
        cluster =
                TestCluster.builder()
                        .managers(1)
                        .workers(4)
                        .machines(machine -> {
                            switch (machine.name()) {
                                case "node3" -> machine.labels(List.of("disk=ssd"));
                                case "node4" -> machine.resources(1_000_000_000L, 1L << 29);
                                default -> {}
                            }
                        })
                        .heartbeat(Duration.ofMinutes(1))
                        .start();
        cluster.api().nodes().change("node2", spec -> spec.withLabel("rack", "a"));
    }

    @AfterAll
    static void end() {
        cluster.close();
    }

    @Test
    void eachNodeOfAListIsAsItIsAlone() {
        ClusterClient api = cluster.api();
        Await.until(
                "no node changes between the two reads",
                () ->
                        api.nodes().list().stream()
                                .filter(node -> !node.equals(api.nodes().require(node.id())))
                                .toList(),
                List::isEmpty);
        assertThat(api.nodes().list())
                .hasSize(5)
                .allMatch(node -> !node.description().tls().trustRoot().isEmpty());
    }

    @Test
    void anIndexFindsNodesAmongAnyNumberOfUnknownIds() {
        String id = cluster.node("node3").id();
        for (int unknown : List.of(0, 150, 500)) {
            var index = new NodeIndex(cluster.api());
            index.read(
                    Stream.concat(
                                    IntStream.range(0, unknown).mapToObj("%025d"::formatted),
                                    Stream.of("", id))
                            .toList());
            assertThat(index.find(id)).map(NodeSummary::hostname).hasValue("node3");
            assertThat(index.find("")).isEmpty();
            assertThat(index.find(id.substring(0, 12))).isEmpty();
        }
    }
}
