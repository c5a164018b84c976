package belt.agent.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.engine.DockerEngine;
import belt.model.Meta;
import belt.model.Network;
import belt.model.NetworkSpec;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EngineMirrorTest {
    private static final String FORMER =
            """
            [{"Id":"e1","Name":"old_default","Labels":{"belt.network":"removed"},"IPAM":{"Config":[{"Subnet":"10.0.1.0/24"}]}}]\
            """;

    private volatile String networks = FORMER;
    private final List<String> created = new CopyOnWriteArrayList<>();

    /// `stack rm`, and `deploy` at once: the engine would refuse the range with "Pool overlaps", which fails the task.
    @Test
    void aNetworkWaitsUntilTheEngineHasGivenUpItsRange(@TempDir Path folder) throws Exception {
        Path socket = folder.resolve("docker.sock");
        var spec =
                new NetworkSpec(
                        "shop_default",
                        Map.of(),
                        NetworkSpec.OVERLAY,
                        Map.of(),
                        false,
                        false,
                        false,
                        false,
                        "default",
                        Map.of(),
                        List.of(),
                        "");
        var network =
                new Network(
                        "n".repeat(25),
                        Meta.NEW,
                        spec,
                        4097,
                        List.of(new Network.Subnet("10.0.1.0/24", "10.0.1.1", "", List.of(), "")));
        try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
                var engine = DockerEngine.at(socket)) {
            server.bind(UnixDomainSocketAddress.of(socket));
            Thread.ofVirtual().start(() -> serve(server));
            var mirror = new EngineMirror(engine.networks());
            assertThatThrownBy(() -> mirror.ensure(network))
                    .isInstanceOf(BeltException.Unreachable.class)
                    .hasMessageContaining("the removed network old_default");
            assertThat(created).isEmpty();
            networks = "[]";
            assertThat(mirror.ensure(network)).isEqualTo("e2");
        }
    }

    private void serve(ServerSocketChannel server) {
        while (server.isOpen()) {
            try (SocketChannel client = server.accept()) {
                var in =
                        new java.io.BufferedReader(
                                Channels.newReader(client, StandardCharsets.UTF_8));
                String request = Objects.requireNonNullElse(in.readLine(), "");
                String body =
                        request.contains("/version")
                                ? "{\"ApiVersion\":\"1.41\",\"MinAPIVersion\":\"1.12\"}"
                                : request.startsWith("POST") ? "{\"Id\":\"e2\"}" : networks;
                if (request.startsWith("POST")) {
                    created.add(request);
                }
                client.write(
                        StandardCharsets.UTF_8.encode(
                                "HTTP/1.1 200 OK\r\nApi-Version: 1.41\r\nConnection: close\r\nContent-Length: "
                                        + body.length()
                                        + "\r\n\r\n"
                                        + body));
                in.transferTo(java.io.Writer.nullWriter());
            } catch (IOException _) {
                // the client has left, or the test is over
            }
        }
    }
}
