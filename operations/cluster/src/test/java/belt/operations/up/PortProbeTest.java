package belt.operations.up;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import belt.operations.up.PortProbe.Answer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class PortProbeTest {
    private interface Server {
        void serve(Socket client) throws IOException;
    }

    @Test
    void aWebServerSpeaksHttp() throws Exception {
        assertThat(probe(PortProbeTest::respond)).isEqualTo(new Answer(true, true, ""));
    }

    @Test
    void aWebServerThatStartsDuringTheProbeSpeaksHttp() throws Exception {
        var started = new AtomicBoolean();
        Answer answer =
                probe(client -> {
                    if (started.getAndSet(true) && client.getInputStream().read() >= 0) {
                        respond(client);
                    }
                });

        assertThat(answer).isEqualTo(new Answer(true, true, ""));
    }

    @Test
    void aServerThatHangsUpOnHttpAnswers() throws Exception {
        Answer answer = probe(client -> client.getInputStream().readNBytes(4)); // as PostgreSQL

        assertThat(answer).isEqualTo(new Answer(true, false, ""));
    }

    @Test
    void aForwarderWithoutATargetDoesNotAnswer() throws Exception {
        assertThat(probe(_ -> {}))
                .isEqualTo(
                        new Answer(false, false, "the connection was closed without a response"));
    }

    private static void respond(Socket client) throws IOException {
        client.getOutputStream().write("HTTP/1.1 204 \r\n\r\n".getBytes(US_ASCII));
        client.getInputStream().readAllBytes();
    }

    private static Answer probe(Server server) throws Exception {
        try (var listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            Thread.ofVirtual().start(() -> accept(listener, server));
            return new PortProbe(
                            listener.getInetAddress().getHostAddress(), listener.getLocalPort())
                    .await(Duration.ZERO);
        }
    }

    private static void accept(ServerSocket listener, Server server) {
        while (!listener.isClosed()) {
            try (Socket client = listener.accept()) {
                server.serve(client);
            } catch (IOException _) {
                // the probe or the test has ended
            }
        }
    }
}
