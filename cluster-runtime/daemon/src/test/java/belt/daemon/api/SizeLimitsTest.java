package belt.daemon.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.MirrorClient;
import belt.core.Bytes;
import belt.daemon.testkit.TestCluster;
import belt.http.testkit.RawClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The size limits of a manager's API that `docs/reference/guarantees.md` states.
@Tag("full")
class SizeLimitsTest {
    @AutoClose private final TestCluster cluster = TestCluster.start(1, 0);

    @Test
    void aRequestBodyIsLimitedTo4MiB() throws IOException {
        String config = "{\"Name\":\"large\",\"Data\":\"eA==\"}";
        int limit = 4 << 20;

        assertThat(createConfig(limit + 1, config)).startsWith("HTTP/1.1 413 ");
        assertThat(createConfig(limit, " ".repeat(limit - config.length()) + config))
                .startsWith("HTTP/1.1 201 ");
    }

    @Test
    void theStateMirrorIsLimitedTo32MiB() {
        MirrorClient mirror = cluster.node("node1").api().mirror();
        Duration lease = Duration.ofMinutes(10);
        mirror.lease("holder", "", "ada", "create", lease);
        // Leaves room for the overhead of encryption.
        Bytes part = Bytes.of(new byte[511 << 10]);
        for (int i = 0; i < 64; i++) {
            mirror.write("holder", lease, Map.of("open-" + i, part));
        }

        assertThatThrownBy(() -> mirror.write("holder", lease, Map.of("open-more", part)))
                .hasMessageContaining("33554432 in total");
    }

    private String createConfig(int length, String body) throws IOException {
        String head =
                "POST /configs/create HTTP/1.1\r\nHost: docker\r\nContent-Type: application/json\r\nContent-Length: "
                        + length;
        try (RawClient client = RawClient.connect(cluster.node("node1").socket())) {
            return client.send(head + "\r\n\r\n" + body).until("}");
        }
    }
}
