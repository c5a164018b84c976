package belt.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.link.Patience;
import belt.client.link.Route;
import belt.client.link.Upload;
import belt.core.BeltException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadOnlyClientTest {
    @TempDir private Path folder;

    @Test
    void refusesChangesBeforeConnectingButSendsReads() throws Exception {
        Route closed =
                _ -> {
                    throw new IOException("tried to connect");
                };
        Duration timeout = Duration.ofSeconds(1);
        try (TestNode node = TestNode.listen(folder);
                ClusterClient own =
                        ClusterClient.of(
                                node.credentials(),
                                "127.0.0.1",
                                1,
                                closed,
                                Patience.of(timeout, timeout),
                                ChangePolicy.READ_ONLY)) {
            for (ClusterClient client : List.of(own, own.orElse(() -> own))) {
                List<Runnable> changes =
                        List.of(
                                () -> client.disk().removeCopy("data", "1"),
                                () -> client.nodes().remove("node1", true),
                                () ->
                                        client.membership()
                                                .putTicket(
                                                        "id", "worker", "", List.of(), timeout,
                                                        Map.of()),
                                () -> client.images().load(Upload.NOTHING, _ -> {}));
                for (Runnable change : changes) {
                    assertThatThrownBy(change::run)
                            .isInstanceOf(BeltException.Bug.class)
                            .hasMessageContaining("nothing was changed");
                }
                assertThatThrownBy(client.disk()::volumes).hasMessageContaining("tried to connect");
            }
        }
    }
}
