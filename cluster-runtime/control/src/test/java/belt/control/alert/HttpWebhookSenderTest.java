package belt.control.alert;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Secret;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HttpWebhookSenderTest {
    private static String send(int port) {
        return new HttpWebhookSender(Duration.ofSeconds(1))
                .send(
                        Secret.of("http://127.0.0.1:" + port + "/token"),
                        new WebhookSender.Request(Map.of(), "text"))
                .join();
    }

    @Test
    void givesUpOnASilentServer() throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(send(silent.getLocalPort())).isEqualTo("no response within 1s");
        }
    }
}
