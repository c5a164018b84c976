package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.spot.MockMetadata;
import belt.core.spot.SpotLabels;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.FakeTask;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.Availability;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A spot notice from a mock on loopback, on a cluster in this process.
@Tag("full")
class SpotNoticeTest {
    @Test
    void theNodeIsDrainedAndEventsSayWhy(@TempDir Path folder) throws IOException {
        try (var metadata = new MockMetadata();
                ServedWorld world = ServedWorld.in(folder, 1)) {
            BeltRun run = world.run();
            TestCluster nodes = world.served().nodes();
            TestNode spot = nodes.machine("node2", "127.98.0.2");
            spot.machine().labels(List.of(SpotLabels.NOTICES + "=" + metadata.address()));
            spot.start();
            spot.join(nodes.leader(), nodes.workerToken());
            nodes.awaitReady();
            run.belt(0, "service", "create", "-d", "--name", "web", "--replicas", "2", "hello");
            nodes.awaitRunning("web", 2);
            Await.until("the node asks", metadata::questions, count -> count > 0);
            assertThat(nodes.api().nodes().require("node2").availability())
                    .isEqualTo(Availability.ACTIVE);

            metadata.announce("{\"action\": \"terminate\", \"time\": \"2026-05-04T10:02:00Z\"}");
            Await.until(
                    "the tasks have moved",
                    () -> nodes.tasks().running().stream().map(FakeTask::node).toList(),
                    List.of("node1", "node1")::equals);
            String reason = "EC2 will terminate this spot instance at 2026-05-04T10:02:00Z";
            run.belt(0, "events", "--since", "1h", "--until", "0s");
            assertThat(run.out)
                    .containsOnlyOnce("node node2: availability active → drain; " + reason);
            run.belt(0, "why", "node2");
            assertThat(run.out).contains("the leader has drained it: " + reason);

            spot.stop();
            run.belt(0, "node", "update", "--availability", "active", "node2");
            assertThat(
                            nodes.api()
                                    .nodes()
                                    .require("node2")
                                    .labels()
                                    .containsKey(SpotLabels.DRAIN_REASON))
                    .isFalse();
        }
    }
}
