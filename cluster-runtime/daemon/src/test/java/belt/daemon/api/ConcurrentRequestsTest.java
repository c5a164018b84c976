package belt.daemon.api;

import static org.assertj.core.api.Assertions.assertThat;

import belt.daemon.testkit.TestCluster;
import belt.http.swarm.node.ClusterControl;
import belt.model.NetworkAttachmentConfig;
import belt.model.NetworkSpec;
import belt.model.NodeId;
import belt.model.ServiceSpec;
import belt.model.backup.HandoverRequest;
import belt.model.backup.VolumeHandover;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ConcurrentRequestsTest {
    private static final int CLIENTS = 8;

    @AutoClose
    private final TestCluster cluster = TestCluster.builder().managers(1).workers(0).start();

    @Test
    void onlyOneOfSeveralSimultaneousRequestsGetsAHostName() throws InterruptedException {
        var start = new CyclicBarrier(CLIENTS);
        List<Callable<String>> requests =
                IntStream.range(0, CLIENTS)
                        .mapToObj(i ->
                                ServiceSpec.ofImage("web" + i, "hello")
                                        .withLabel("belt.route.1.host", "shop.test")
                                        .withLabel("belt.route.1.https", "false")
                                        .changeTask(task ->
                                                task.withNetworks(
                                                        List.of(
                                                                new NetworkAttachmentConfig(
                                                                        "front", List.of(),
                                                                        Map.of())))))
                        .<Callable<String>>map(spec ->
                                () -> {
                                    start.await();
                                    return cluster.api().services().create(spec);
                                })
                        .toList();
        cluster.api().networks().create(NetworkSpec.overlay("front"));

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(threads.invokeAll(requests))
                    .filteredOn(each -> each.state() == Future.State.FAILED)
                    .hasSize(CLIENTS - 1)
                    .allSatisfy(each ->
                            assertThat(each.exceptionNow()).hasMessageContaining("already routed"));
        }
    }

    @Test
    void onlyOneOfSeveralSimultaneousHandoversGetsAVolume() throws InterruptedException {
        var start = new CyclicBarrier(CLIENTS);
        var node = new NodeId(cluster.leader().id());
        List<Callable<Boolean>> requests =
                IntStream.range(0, CLIENTS)
                        .mapToObj(i ->
                                new HandoverRequest(
                                        "move" + i,
                                        node,
                                        List.of(
                                                new VolumeHandover.Part(
                                                        "data", null, null, null, "", "")),
                                        Map.of(),
                                        true))
                        .<Callable<Boolean>>map(request ->
                                () -> {
                                    ClusterControl control = cluster.control();
                                    start.await();
                                    control.submitHandover(request);
                                    return true;
                                })
                        .toList();

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(threads.invokeAll(requests))
                    .filteredOn(each -> each.state() == Future.State.FAILED)
                    .hasSize(CLIENTS - 1)
                    .allSatisfy(each ->
                            assertThat(each.exceptionNow())
                                    .hasMessageContaining("is being moved or restored"));
        }
    }
}
