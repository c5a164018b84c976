package belt.daemon.api;

import static org.assertj.core.api.Assertions.assertThat;

import belt.daemon.testkit.TestCluster;
import belt.model.NetworkAttachmentConfig;
import belt.model.NetworkSpec;
import belt.model.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ConcurrentRoutesTest {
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
}
