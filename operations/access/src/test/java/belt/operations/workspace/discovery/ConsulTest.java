package belt.operations.workspace.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Debian has no Consul. These are the bytes that version 1.7.3 sent for such keys.
class ConsulTest {
    private static final String FOUND =
            """
            HTTP/1.1 200 OK
            Content-Type: application/json
            Vary: Accept-Encoding
            X-Consul-Index: 9
            X-Consul-Knownleader: true
            X-Consul-Lastcontact: 0
            Date: Wed, 23 Dec 2026 02:44:32 GMT
            Content-Length: 377

            [{"LockIndex":0,"Key":"swarm/docker/swarm/nodes","Flags":0,"Value":null,"CreateIndex":7,"ModifyIndex":7},\
            {"LockIndex":0,"Key":"swarm/docker/swarm/nodes/10.0.0.7:2376","Flags":0,"Value":"MTAuMC4wLjc6MjM3Ng==",\
            "CreateIndex":8,"ModifyIndex":8},{"LockIndex":0,"Key":"swarm/docker/swarm/nodes/10.0.0.8:2376","Flags":0,\
            "Value":"MTAuMC4wLjg6MjM3Ng==","CreateIndex":9,"ModifyIndex":9}]\
            """;
    private static final String MISSING =
            """
            HTTP/1.1 404 Not Found
            Vary: Accept-Encoding
            X-Consul-Index: 9
            X-Consul-Knownleader: true
            X-Consul-Lastcontact: 0
            Date: Wed, 23 Dec 2026 02:44:32 GMT
            Content-Length: 0

            """;
    private static final String WANTED =
            "GET /v1/kv/swarm/docker/swarm/nodes?recurse=true HTTP/1.1";

    private ServerSocket server;

    @BeforeEach
    void start() throws IOException {
        server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::serve);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    private void serve() {
        while (!server.isClosed()) {
            try (var client = server.accept()) {
                var request =
                        new BufferedReader(
                                new InputStreamReader(
                                        client.getInputStream(), StandardCharsets.UTF_8));
                String first = request.readLine();
                while (!request.readLine().isEmpty()) {
                    // the rest of the head
                }
                String head = (first.equals(WANTED) ? FOUND : MISSING);
                int end = head.indexOf("\n\n");
                String answer = head.substring(0, end).replace("\n", "\r\n") + "\r\n\r\n";
                client.getOutputStream()
                        .write((answer + head.substring(end + 2)).getBytes(StandardCharsets.UTF_8));
            } catch (IOException _) {
                // closed
            }
        }
    }

    private List<HostPort> read(String path) throws InterruptedException {
        String text = "consul://127.0.0.1:" + server.getLocalPort() + path;
        return Discovery.parse(text, Path.of(""), Discovery.StoreOptions.DEFAULT).read();
    }

    @Test
    void listsTheEnginesBelowAPath() throws Exception {
        assertThat(read("/swarm"))
                .containsExactly(new HostPort("10.0.0.7", 2376), new HostPort("10.0.0.8", 2376));
    }

    @Test
    void saysThatThereIsNothing() {
        assertThatThrownBy(() -> read("/other"))
                .isInstanceOf(BeltException.NotFound.class)
                .hasMessageEndingWith(" has nothing at other/docker/swarm/nodes");
    }
}
