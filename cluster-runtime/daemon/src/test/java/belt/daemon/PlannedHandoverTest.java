package belt.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.ClusterClient;
import belt.client.SharedFile;
import belt.core.Bytes;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.FileKind;
import belt.model.FileSpec;
import belt.model.Role;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Changes that arrive while a demoted leader transfers its leadership.
@Tag("slow")
class PlannedHandoverTest {
    private static final Bytes CONTENT = Bytes.of("x".getBytes(StandardCharsets.UTF_8));

    @AutoClose private final TestCluster cluster = TestCluster.start(3, 0);
    private final AtomicBoolean writing = new AtomicBoolean(true);

    @Test
    void everyChangeSucceedsWhileTheLeaderIsDemoted() throws Exception {
        TestNode leader = cluster.leader();
        ClusterClient other =
                cluster.nodes().stream()
                        .filter(node -> !node.equals(leader))
                        .findFirst()
                        .orElseThrow()
                        .api();
        var writers = new ArrayList<Future<List<String>>>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                for (TestNode node : cluster.nodes()) {
                    ClusterClient client = node.api().orElse(() -> other);
                    writers.add(threads.submit(() -> createConfigs(client, node.name())));
                }
                Await.until("the writers have begun", () -> configs(other).size() > 10);
                other.nodes().change(leader.id(), spec -> spec.withRole(Role.WORKER));
                Await.until(
                        "the leader is a worker", () -> leader.membership().manager().isEmpty());
            } finally {
                writing.set(false);
            }
        }

        var acknowledged = new ArrayList<String>();
        for (Future<List<String>> writer : writers) {
            acknowledged.addAll(writer.get());
        }
        assertThat(configs(other)).containsExactlyInAnyOrderElementsOf(acknowledged);
    }

    private List<String> createConfigs(ClusterClient client, String prefix) {
        var ids = new ArrayList<String>();
        while (writing.get()) {
            String name = prefix + "-" + ids.size();
            ids.add(
                    client.files()
                            .create(new FileSpec(FileKind.CONFIG, name, Map.of(), "", CONTENT)));
        }
        return ids;
    }

    private static List<String> configs(ClusterClient client) {
        return client.files().list(SharedFile.Kind.CONFIG).stream().map(SharedFile::id).toList();
    }
}
