package belt.daemon;

import static belt.daemon.Stored.known;
import static org.assertj.core.api.Assertions.assertThat;

import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// How beltd announces the shutdown of its machine.
class ShutdownTest {
    @AutoClose private final TestCluster cluster = TestCluster.start(3, 0);

    @Test
    void aWorkerAndTheLeaderAreExpectedBackUntilTheyReturn() throws IOException {
        for (TestNode node : List.of(cluster.addWorker(), cluster.leader())) {
            Path marker = Files.createFile(node.config().runDir().resolve(Daemon.SHUTDOWN));
            node.stop();
            Await.until(
                    "it is expected back",
                    () -> known(cluster.leader(), node.id()).isExpectedBack());

            node.start();
            Await.until("it takes tasks again", () -> known(cluster.leader(), node.id()).usable());
            assertThat(marker).doesNotExist();
        }
    }
}
