package belt.daemon.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.image.ClusterImageSummary;
import belt.core.ClusterPorts;
import belt.core.Secret;
import belt.daemon.stream.Exchange;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.FakeMachine;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.image.ClusterImage;
import belt.pki.tls.MemberCheck;
import belt.transport.DialOptions;
import belt.transport.EventLoops;
import belt.transport.StreamClient;
import belt.transport.StreamLimits;
import java.io.File;
import java.io.RandomAccessFile;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Whole daemons with their TLS and their files, and the faults of sources.
@Tag("full")
class ImageTransferTest {
    private final byte[] layer = MadeImage.layer(1, 3 << 20);
    private final MadeImage made = new MadeImage(List.of(layer, MadeImage.layer(2, 10)));

    private static TestCluster cluster(int managers, int workers) {
        return TestCluster.builder()
                .managers(managers)
                .workers(workers)
                .machines(FakeMachine::keepingImages)
                .start();
    }

    /// The manager has sent it once, so the worker is the next source.
    private ClusterImage onManagerAndWorker(TestCluster cluster) throws InterruptedException {
        ClusterImage image = made.load(cluster.node("node1"), "shop");
        MadeImage.fetch(cluster, cluster.node("node2"), image);
        awaitCopies(cluster, 2);
        return image;
    }

    private static void awaitCopies(TestCluster cluster, long count) {
        Await.until(
                count + " copies",
                () ->
                        cluster.api().images().list().stream()
                                .map(ClusterImageSummary::copies)
                                .toList(),
                List.of(count)::equals);
    }

    private void assertHasIt(TestCluster cluster, String node) {
        assertThat(MadeImage.file(cluster.node(node), layer))
                .hasSameBinaryContentAs(MadeImage.file(cluster.node("node1"), layer));
    }

    @Test
    void aDamagedLayerComesFromAnotherSourceAndIsDroppedWhereItLay() throws Exception {
        try (var cluster = cluster(1, 2)) {
            ClusterImage image = onManagerAndWorker(cluster);
            Path damaged = MadeImage.file(cluster.node("node2"), layer);
            try (var file = new RandomAccessFile(damaged.toFile(), "rw")) {
                file.seek(1 << 20);
                file.writeLong(0);
            }
            MadeImage.fetch(cluster, cluster.node("node3"), image);
            assertHasIt(cluster, "node3");
            Await.until("the damaged layer is gone", () -> !Files.exists(damaged));
        }
    }

    @Test
    void aSourceThatIsKilledInATransferIsReplaced() throws Exception {
        try (var cluster = cluster(1, 2)) {
            ClusterImage image = onManagerAndWorker(cluster);
            TestNode receiver = cluster.node("node3");
            try (var file =
                    new RandomAccessFile(
                            MadeImage.file(cluster.node("node2"), layer).toFile(), "rw")) {
                file.setLength(1L << 30); // so that the transfer lasts
            }
            var fetch =
                    new FutureTask<>(() -> {
                        MadeImage.fetch(cluster, receiver, image);
                        return true;
                    });
            Thread.ofVirtual().start(fetch);
            File blobs = receiver.config().stateDir().resolve("images/blobs").toFile();
            Await.until(
                    "the transfer has begun",
                    () ->
                            Arrays.stream(
                                            Objects.requireNonNullElse(
                                                    blobs.listFiles(), new File[0]))
                                    .anyMatch(each -> each.length() > 2L * layer.length));
            cluster.node("node2").kill();
            fetch.get();
            assertHasIt(cluster, "node3");
        }
    }

    @Test
    void aWorkerThatCannotBeReachedLeavesTheManager() throws Exception {
        try (var cluster = cluster(1, 2)) {
            ClusterImage image = made.load(cluster.node("node1"), "shop");
            try (var taken = new ServerSocket()) {
                taken.bind(
                        new InetSocketAddress(
                                cluster.node("node2").address(), ClusterPorts.IMAGES));
                MadeImage.fetch(cluster, cluster.node("node2"), image);
                MadeImage.fetch(cluster, cluster.node("node3"), image);
            }
            assertHasIt(cluster, "node3");
        }
    }

    @Test
    void anImageWithItsNameOutlivesTheLeaderThatGotItAndReachesALateNode() throws Exception {
        try (var cluster = cluster(3, 1)) {
            TestNode first = cluster.leader();
            ClusterImage image = made.load(first, "shop");
            first.api().images().tag(image, _ -> {});
            awaitCopies(cluster, 3);
            first.kill();
            TestNode late = cluster.addWorker();
            assertThat(late.api().images().distribution(image.name(), Secret.of("")).digest())
                    .isEqualTo(image.digest());
            MadeImage.fetch(cluster, late, image);
            assertHasIt(cluster, late.name());
        }
    }

    @Test
    void aClientWithoutACertificateIsTurnedAway() throws Exception {
        try (var cluster = cluster(1, 1);
                var loops = EventLoops.start(1)) {
            var client = new StreamClient(loops, StreamLimits.Buffers.DEFAULT);
            onManagerAndWorker(cluster);
            TestNode worker = cluster.node("node2");
            var anonymous =
                    new DialOptions(
                            new InetSocketAddress(worker.address(), ClusterPorts.IMAGES),
                            null,
                            MemberCheck.anyMember(
                                    worker.membership().identity(), Clock.systemUTC()),
                            DialOptions.DEADLINE);
            assertThatThrownBy(() -> Exchange.open(client, anonymous).close())
                    .hasMessageContaining("only cluster members");
        }
    }
}
