package belt.daemon.membership;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.ClusterPorts;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class NeighbourBundlesTest {
    @Test
    void aWorkerFreesThePortForAVolumeMove() throws IOException {
        try (var cluster = TestCluster.builder().managers(1).workers(1).start()) {
            TestNode worker = cluster.node("node2");
            Path bundle =
                    Files.createDirectories(BundleCache.folder(worker.config()))
                            .resolve("a".repeat(64));
            Files.writeString(bundle, "bundle");
            worker.restart();
            Await.until("a session", worker::hasSession);
            assertThat(canListen(worker)).isFalse();

            worker.api().membership().stopServingBundle();
            Await.until("the port is free", () -> canListen(worker));
            assertThat(bundle).doesNotExist();
            worker.api().membership().stopServingBundle();
        }
    }

    private static boolean canListen(TestNode node) {
        try (var socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(node.address(), ClusterPorts.PROBES));
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
