package belt.http.relay;

import static org.assertj.core.api.Assertions.assertThat;

import belt.http.server.ApiServer;
import belt.http.server.Listener;
import belt.http.testkit.Certificates;
import belt.http.testkit.ScriptedEngine;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Clients of every TLS version may half-close the connection and keep reading.
class TlsHijackTest {
    @TempDir private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void outputGoesOnAfterTheEndOfTheInput(String version) throws Exception {
        Certificates certificates = new Certificates();
        ScriptedEngine.Script count =
                (_, c) -> {
                    c.send("HTTP/1.1 101 UPGRADED\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n\r\n");
                    c.send("got " + c.until("\0never") + "x".repeat(100_000) + "end");
                };
        try (ScriptedEngine _ = ScriptedEngine.start(folder.resolve("engine"), count);
                ApiServer front =
                        ApiServer.start(
                                List.of(
                                        new Listener.Tls(
                                                new InetSocketAddress(
                                                        InetAddress.getLoopbackAddress(), 0),
                                                certificates.server())),
                                "Docker/0.1.0",
                                Duration.ofSeconds(5),
                                new EnginePassThrough(Engine.at(folder.resolve("engine"))));
                SSLSocket client = connect(certificates, front, version)) {
            client.getOutputStream()
                    .write(
                            ("POST /exec/x/start HTTP/1.1\r\nHost: docker\r\nConnection: Upgrade\r\n"
                                            + "Upgrade: tcp\r\n\r\ninput ")
                                    .getBytes(StandardCharsets.US_ASCII));
            client.shutdownOutput();
            assertThat(
                            new String(
                                    client.getInputStream().readAllBytes(),
                                    StandardCharsets.US_ASCII))
                    .contains("101 Switching Protocols", "\r\n\r\ngot input x")
                    .endsWith("xend");
            assertThat(client.getSession().getProtocol()).isEqualTo(version);
        }
    }

    private static SSLSocket connect(Certificates certificates, ApiServer front, String version)
            throws Exception {
        InetSocketAddress address = front.tlsAddress().orElseThrow();
        SSLSocket socket =
                (SSLSocket)
                        certificates
                                .client()
                                .getSocketFactory()
                                .createSocket(address.getAddress(), address.getPort());
        socket.setEnabledProtocols(new String[] {version});
        return socket;
    }
}
