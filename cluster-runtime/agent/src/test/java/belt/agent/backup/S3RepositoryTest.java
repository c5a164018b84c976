package belt.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Bytes;
import belt.core.Sha256;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/// {@link SharedRepositoryIT} has a real server verify the signatures.
class S3RepositoryTest {
    private final Map<String, byte[]> objects = new ConcurrentHashMap<>();

    @Test
    void createsTheRepositoryWithSignedRequests() throws Exception {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::serve);
        server.start();
        try {
            S3Repository repository =
                    S3Repository.find(
                                    "s3:http://127.0.0.1:"
                                            + server.getAddress().getPort()
                                            + "/b/a+b",
                                    Map.of(
                                            "AWS_ACCESS_KEY_ID",
                                            "id",
                                            "AWS_SECRET_ACCESS_KEY",
                                            "key"),
                                    InstantSource.system())
                            .orElseThrow();
            var seed =
                    new RepositoryOpener.Seed(
                            "k", Bytes.of(new byte[] {1}), Bytes.of(new byte[] {2}));

            assertThat(repository.createIfMissing(seed)).isTrue();
            assertThat(objects).containsOnlyKeys("/b/a%2Bb/keys/k", "/b/a%2Bb/config");
            assertThat(objects.get("/b/a%2Bb/config")).containsExactly(2);
        } finally {
            server.stop(0);
        }
    }

    /// Java's URLs have no host with an underscore, so no request is sent.
    @Test
    void leavesAHostThatJavaRejectsToRestic() throws Exception {
        S3Repository repository =
                S3Repository.find(
                                "s3:http://backup_store.localhost:9000/b",
                                Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "key"),
                                InstantSource.system())
                        .orElseThrow();
        Bytes content = Bytes.of(new byte[] {1});

        assertThat(repository.createIfMissing(new RepositoryOpener.Seed("k", content, content)))
                .isFalse();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            var headers = exchange.getRequestHeaders();
            if (!headers.getFirst("Authorization").startsWith("AWS4-HMAC-SHA256 Credential=id/")
                    || !Sha256.ofBytes(body).equals(headers.getFirst("x-amz-content-sha256"))) {
                exchange.sendResponseHeaders(403, -1);
                return;
            }
            String path = exchange.getRequestURI().getRawPath();
            switch (exchange.getRequestMethod()) {
                case "PUT" ->
                        exchange.sendResponseHeaders(
                                objects.putIfAbsent(path, body) == null ? 200 : 412, -1);
                case "DELETE" ->
                        exchange.sendResponseHeaders(objects.remove(path) == null ? 404 : 204, -1);
                default -> {
                    byte[] found =
                            path.equals("/b")
                                    ? "<ListBucketResult/>".getBytes(StandardCharsets.UTF_8)
                                    : objects.get(path);
                    exchange.sendResponseHeaders(found == null ? 404 : 200, 0);
                    if (found != null) {
                        exchange.getResponseBody().write(found);
                    }
                }
            }
        }
    }
}
