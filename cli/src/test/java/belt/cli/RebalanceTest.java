package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.daemon.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `belt rebalance` on a cluster in this process.
@Tag("slow")
class RebalanceTest {
    @Test
    void anEmptyNodeGetsItsShareAndDataStays(@TempDir Path folder) throws IOException {
        try (ServedWorld world = ServedWorld.in(folder, 2)) {
            BeltRun run = world.run();
            TestCluster nodes = world.served().nodes();
            run.belt(0, "node", "update", "--availability", "pause", "node2");
            Files.writeString(
                    folder.resolve("compose.yaml"),
                    """
                    services:
                      web: {image: hello, deploy: {replicas: 4, update_config: {monitor: 1ms, order: start-first}}}
                      db: {image: hello, volumes: ['data:/data'], deploy: {replicas: 2, update_config: {monitor: 1ms}}}
                    volumes: {data: }
                    """);
            run.belt(0, "stack", "deploy", "--resolve-image", "never", "shop");
            run.belt(0, "node", "update", "--availability", "active", "node2");

            run.belt(0, "rebalance", "--plan");
            assertThat(run.out.lines())
                    .hasSize(2)
                    .allMatch(line -> line.matches("~ task shop_web.[34] +node1 → node2"));
            assertThat(run.err).contains("skipping shop_db: it may have data in shop_data");
            run.belt(0, "rebalance", "-y");
            String second = nodes.api().nodes().require("node2").id();
            assertThat(nodes.awaitRunning("shop_web", 4))
                    .filteredOn(task -> task.nodeId().equals(second))
                    .hasSize(2);
            run.belt(0, "rebalance");
            assertThat(run.out).contains("nothing to do");
        }
    }
}
