package belt.control.health;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.ClusterRestore;
import belt.model.health.AlertReceiver;
import belt.model.health.NodeWarning;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AlertDeliveryTest {
    private final MonitoredCluster world = new MonitoredCluster();

    private void fullDisks(String... paths) {
        world.monitor.reported(
                world.worker,
                Stream.of(paths).<NodeWarning>map(path -> new NodeWarning.Disk(path, 95)).toList());
    }

    @Test
    void aNewLeaderRepeatsNothingAndReportsWhatEndedMeanwhile() {
        fullDisks("/a", "/b");
        world.expect(30, "started disk-full w1:/a", "started disk-full w1:/b");
        world.changeLeader();
        world.expect(60);
        fullDisks("/a");
        world.expect(90, "resolved disk-full w1:/b");
        long entries = world.cluster.log.entries();
        world.expect(300);
        assertThat(world.cluster.log.entries()).isEqualTo(entries);
    }

    @Test
    void aFlappingProblemIsOneAlert() {
        for (int i = 0; i < 10; i++) {
            fullDisks("/");
            world.pass(20);
            fullDisks();
            world.pass(20);
        }
        world.expect(60, "started disk-full w1:/", "resolved disk-full w1:/");
    }

    @Test
    void aWebhookThatRecoversLearnsWhatItMissed() {
        world.addReceiver("phone", AlertReceiver.Format.NTFY);
        world.responses.put("ops", CompletableFuture.completedFuture("HTTP status 503"));
        fullDisks("/a", "/b");
        world.pass(60);
        fullDisks("/a");
        world.expect(660);
        assertThat(world.received("phone").getLast().body())
                .contains("webhook ops are failing: HTTP status 503");
        world.responses.clear();
        world.expect(70, "started disk-full w1:/a", "resolved disk-full w1:/b");
    }

    @Test
    void aHangingWebhookDelaysNoOther() {
        world.addReceiver("hanging", AlertReceiver.Format.JSON);
        world.responses.put("hanging", new CompletableFuture<>());
        fullDisks("/");
        world.expect(15, "started disk-full w1:/");
        fullDisks();
        world.expect(45, "resolved disk-full w1:/");
    }

    @Test
    void aFloodIsBoundedAndStaysText() {
        world.addReceiver("chat", AlertReceiver.Format.SLACK);
        world.addReceiver("phone", AlertReceiver.Format.NTFY);
        fullDisks(
                IntStream.range(0, 300)
                        .mapToObj(i -> "/<!channel>\näöü" + i)
                        .toArray(String[]::new));
        world.pass(30);
        assertThat(world.takeAlerts()).hasSize(51);
        assertThat(world.received("chat").getFirst().body())
                .contains("&lt;!channel&gt; ")
                .doesNotContain("<");
        assertThat(world.received("phone").getFirst().body().getBytes(StandardCharsets.UTF_8))
                .hasSizeBetween(3000, 4096);
    }

    @Test
    void heartbeatsNeedAStableLeaderAndNoTrialRestore() {
        world.addReceiver("heartbeat", AlertReceiver.Format.HEARTBEAT);
        world.pass(190);
        assertThat(world.received("heartbeat")).hasSize(3);
        for (int i = 0; i < 4; i++) {
            world.changeLeader();
            world.pass(40);
        }
        world.put(ClusterRestore.KIND, ClusterRestore.NAME, ClusterRestore.of(List.of(), true));
        fullDisks("/");
        world.expect(200);
        assertThat(world.received("heartbeat")).hasSize(3);
    }

    @Test
    void theHeartbeatStopsWhileNoWebhookAcceptsAlerts() {
        world.addReceiver("heartbeat", AlertReceiver.Format.HEARTBEAT);
        world.responses.put("ops", CompletableFuture.completedFuture("HTTP status 404"));
        fullDisks("/");
        world.pass(300);
        assertThat(world.received("heartbeat")).isEmpty();
        world.addReceiver("phone", AlertReceiver.Format.NTFY);
        world.pass(70);
        assertThat(world.received("heartbeat")).isNotEmpty();
    }
}
