package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.agent.describe.NodeDescriber;
import belt.daemon.testkit.TestNode;
import belt.http.server.ApiServer;
import belt.http.server.Exchange;
import belt.http.server.Listener;
import belt.model.NodeDescription;
import belt.spec.ApiError;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A move between real daemons. The target's engine is a fake whose registry fails at first.
class MoveImagesTest {
    private static final String MOVE = "volume move --no-copy --accept-risk data-loss data ";

    private volatile boolean registryWorks;
    private volatile boolean pulled;

    @Test
    void noTaskStopsUntilTheTargetHasTheImage() throws Exception {
        try (var cluster = HostedCluster.start(2)) {
            cluster.belt("service create -d --name db --mount src=data,dst=/data hello");
            cluster.belt(MOVE + "node1");
            TestNode target = cluster.hosts().nodes().node("node2");
            target.machine()
                    .features(
                            Stream.concat(
                                            NodeDescriber.ON_NETWORKS.stream(),
                                            Stream.of(NodeDescription.REGISTRY_IMAGES))
                                    .toList())
                    .keepingImages();
            target.restart();
            cluster.belt("swarm join node1 node2");
            cluster.await("a running task", () -> cluster.tasks().size() == 1);
            Map<String, String> before = cluster.tasks();

            var socket = new Listener.Unix(target.config().stateDir().resolve("no-engine"), "belt");
            try (var _ =
                    ApiServer.start(
                            List.of(socket), "Docker", Duration.ofSeconds(20), this::engine)) {
                BeltRun run = cluster.operator();
                assertThat(run.run(HostedCluster.words(MOVE + "node2"))).isNotZero();
                assertThat(run.err)
                        .contains("node2 cannot get the image of db", "registry is down");
                assertThat(cluster.tasks()).isEqualTo(before);

                registryWorks = true;
                cluster.belt(MOVE + "node2");
                assertThat(pulled).isTrue();
                assertThat(cluster.api().volumes().claims().getFirst().hostname())
                        .isEqualTo("node2");
            }
        }
    }

    private void engine(Exchange exchange) throws InterruptedException {
        if (!exchange.path().endsWith("/images/create")) {
            throw ApiError.notFound("no such image");
        }
        if (!registryWorks) {
            Thread.sleep(Duration.ofSeconds(4)); // fails after the leader's first response
        }
        pulled = registryWorks;
        String progress = pulled ? "{}" : "{\"error\": \"registry is down\"}";
        exchange.send(200, "application/json", progress.getBytes(StandardCharsets.UTF_8));
    }
}
