package belt.http.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.http.server.ApiServer;
import belt.http.server.Listener;
import belt.http.testkit.Certificates;
import belt.http.testkit.ScriptedEngine;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A client can tell the end of a relayed stream from a lost connection.
class StreamEndTest {
    private static final String EXEC =
            "POST /exec/x/start HTTP/1.1\r\nHost: docker\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n";
    private static final String UPGRADED =
            "HTTP/1.1 101 UPGRADED\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n\r\n";

    @TempDir private Path folder;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    private record Session(ApiServer server, Socket client) {
        void send(String text) throws IOException {
            client.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        }

        void skipTo(char mark) throws IOException {
            for (int next = 0; next != mark; next = client.getInputStream().read()) {
                assertThat(next).isNotNegative();
            }
        }

        String rest() throws IOException {
            return new String(client.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    private Session open(String request, ScriptedEngine.Script script) throws Exception {
        var certificates = new Certificates();
        opened.push(ScriptedEngine.start(folder.resolve("engine"), script));
        ApiServer server =
                ApiServer.start(
                        List.of(
                                new Listener.Tls(
                                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                                        certificates.server())),
                        "Docker/0.1.0",
                        Duration.ofSeconds(30),
                        new EnginePassThrough(Engine.at(folder.resolve("engine"))));
        opened.push(server);
        InetSocketAddress address = server.tlsAddress().orElseThrow();
        var session =
                new Session(
                        server,
                        certificates
                                .client()
                                .getSocketFactory()
                                .createSocket(address.getAddress(), address.getPort()));
        opened.push(session.client());
        session.send(request + "\r\n");
        return session;
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    @Test
    void theEndIsConfirmedEvenIfTheProcessLeavesItsInputUnread() throws Exception {
        Session session =
                open(
                        EXEC + "X-Belt-Confirm-End: 1\r\n",
                        (_, engine) -> {
                            engine.send(UPGRADED + ">");
                            engine.send(engine.read(3));
                        });
        session.skipTo('>');
        session.send("x".repeat(2 << 20));
        assertThat(session.rest()).isEqualTo("xxx\177\0\0\0\0\0\0\0");
    }

    @Test
    void aServerThatStopsResetsTheConnection() throws Exception {
        Session session =
                open(
                        EXEC,
                        (_, engine) -> {
                            engine.send(UPGRADED + ">");
                            engine.read(1);
                        });
        session.skipTo('>');
        session.server().close();
        assertThatThrownBy(session::rest).hasMessageContaining("reset");
    }

    @Test
    void aTruncatedArchiveLacksItsLastChunkOnAConnectionThatIsNotReused() throws Exception {
        Session session =
                open(
                        "GET /images/x/get HTTP/1.1\r\nHost: docker\r\nConnection: close\r\n",
                        (_, engine) ->
                                engine.send(
                                        "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3\r\ntar\r\n"));
        assertThat(session.rest())
                .contains("Transfer-Encoding: chunked", "tar")
                .doesNotContain("\r\n0\r\n");
    }
}
