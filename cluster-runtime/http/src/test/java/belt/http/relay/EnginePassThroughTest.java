package belt.http.relay;

import static org.assertj.core.api.Assertions.assertThat;

import belt.http.server.ApiServer;
import belt.http.server.Listener;
import belt.http.testkit.RawClient;
import belt.http.testkit.ScriptedEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnginePassThroughTest {
    @TempDir private Path folder;

    private ApiServer front() {
        return ApiServer.start(
                List.of(new Listener.Unix(folder.resolve("s"), "belt")),
                "Docker/0.1.0",
                Duration.ofSeconds(5),
                new EnginePassThrough(Engine.at(folder.resolve("engine"))));
    }

    private ScriptedEngine engine(ScriptedEngine.Script script) throws Exception {
        return ScriptedEngine.start(folder.resolve("engine"), script);
    }

    private RawClient client() throws Exception {
        return RawClient.connect(folder.resolve("s"));
    }

    private static String post(String path, String headers, String body) {
        return "POST " + path + " HTTP/1.1\r\nHost: docker\r\n" + headers + "\r\n" + body;
    }

    @Test
    void theVersionIsTheNewestThatBothKnow() throws Exception {
        try (ScriptedEngine engine =
                        engine((_, c) -> c.send("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n"));
                ApiServer _ = front()) {
            for (String path : List.of("/v1.50/a%2Fb?x=y", "/v1.30/c", "/d")) {
                try (RawClient client = client()) {
                    client.send("GET " + path + " HTTP/1.1\r\nHost: docker\r\nX-A: b\r\n\r\n")
                            .half();
                    assertThat(client.rest()).contains("200 OK");
                }
            }
            assertThat(engine.heads().get(0))
                    .startsWith("GET /v1.41/a%2Fb?x=y HTTP/1.1\r\n")
                    .contains("X-A: b\r\n");
            assertThat(engine.heads().get(1)).startsWith("GET /v1.30/c HTTP/1.1\r\n");
            assertThat(engine.heads().get(2)).startsWith("GET /v1.41/d HTTP/1.1\r\n");
        }
    }

    @RepeatedTest(
            10) // the engine answers before it has read the body, at any moment of its copying
    void documentsAreLimitedAndArchivesAreNot() throws Exception {
        long length = 64L << 20;
        try (ScriptedEngine engine = engine((_, c) -> answer(c, "200 OK", ""));
                ApiServer _ = front()) {
            try (RawClient client = client()) {
                client.send(
                        post(
                                "/containers/create",
                                "Content-Length: " + ((8 << 20) + 1) + "\r\n",
                                "{"));
                assertThat(client.until("}"))
                        .startsWith("HTTP/1.1 413 ")
                        .contains("larger than 8388608 bytes");
            }
            try (RawClient client = client()) {
                client.send(post("/images/load", "Content-Length: " + length + "\r\n", "tar"));
                assertThat(client.until("}")).startsWith("HTTP/1.1 200 ");
            }
            assertThat(engine.heads())
                    .singleElement()
                    .asString()
                    .contains("POST /v1.41/images/load ");
        }
    }

    @Test
    void anOlderClientIsPassedOnInTheOldestVersionThatTheEngineTakes() throws Exception {
        try (ScriptedEngine engine =
                        ScriptedEngine.start(
                                folder.resolve("engine"),
                                "1.44",
                                "1.52",
                                (_, c) -> answer(c, "200 OK", ""));
                ApiServer _ = front()) {
            for (String request :
                    List.of(
                            "GET /v1.41/containers/json",
                            "POST /v1.41/volumes/prune",
                            "POST /v1.45/volumes/prune")) {
                try (RawClient client = client()) {
                    client.send(request + " HTTP/1.1\r\nHost: docker\r\n\r\n").half();
                    assertThat(client.rest()).contains("200 OK");
                }
            }
            assertThat(engine.heads())
                    .extracting(head -> head.substring(0, head.indexOf(" HTTP")))
                    .containsExactly(
                            "GET /v1.44/containers/json",
                            // before 1.42 this included named volumes
                            "POST /v1.44/volumes/prune?filters=%7B%22all%22%3A%5B%22true%22%5D%7D",
                            "POST /v1.45/volumes/prune");
        }
    }

    @Test
    void withoutAnEngineTheAnswerSaysSo() throws Exception {
        try (ApiServer _ = front();
                RawClient client = client()) {
            client.send("GET /containers/json HTTP/1.1\r\nHost: docker\r\n\r\n").half();
            assertThat(client.rest())
                    .contains("503 Service Unavailable")
                    .contains(
                            "{\"message\":\"the container engine of this node is not responding on ");
        }
    }

    @Test
    void aHijackWithoutUpgradeKeepsBytesBehindTheHeadAndHalfClose() throws Exception {
        ScriptedEngine.Script attach =
                (_, c) -> {
                    c.send(
                            "HTTP/1.1 200 OK\r\nContent-Type: application/vnd.docker.raw-stream"
                                    + "\r\n\r\nearly ");
                    c.send("got " + c.until("\0never"));
                };
        try (ScriptedEngine _ = engine(attach);
                ApiServer _ = front();
                RawClient client = client()) {
            client.send(post("/v1.41/containers/x/attach?stream=1", "", "payload")).half();
            assertThat(client.rest())
                    .contains("200 OK")
                    .contains("Content-Type: application/vnd.docker.raw-stream")
                    .doesNotContain("Content-Length")
                    .endsWith("\r\n\r\nearly got payload");
        }
    }

    @Test
    void aHijackWithUpgradeAnswers101() throws Exception {
        ScriptedEngine.Script attach =
                (head, c) -> {
                    c.send(
                            "HTTP/1.1 101 UPGRADED\r\nContent-Type:"
                                    + " application/vnd.docker.raw-stream\r\nConnection:"
                                    + " Upgrade\r\nUpgrade: tcp\r\nSec-WebSocket-Accept: k\r\n\r\n");
                    c.send(head.contains("Upgrade: tcp") ? "asked " : "not asked ");
                    c.send(c.until("\0never"));
                };
        try (ScriptedEngine _ = engine(attach);
                ApiServer _ = front();
                RawClient client = client()) {
            client.send(
                    post(
                            "/v1.41/containers/x/attach",
                            "Connection: Upgrade\r\nUpgrade: tcp\r\n",
                            ""));
            assertThat(client.until("\r\n\r\n"))
                    .contains("101 Switching Protocols")
                    .contains("Upgrade: tcp", "Sec-WebSocket-Accept: k");
            assertThat(client.send("later").half().rest()).isEqualTo("asked later");
        }
    }

    /// In the newest API the Content-Type tells whether output is framed; this engine has 1.41, which does not.
    @Test
    void outputIsCalledWhatItIs() throws Exception {
        ScriptedEngine.Script script =
                (head, c) -> {
                    if (head.startsWith("GET /containers/") || head.startsWith("GET /exec/")) {
                        boolean tty = head.contains("/tty/");
                        answer(
                                c,
                                "200 OK",
                                "{\"Config\":{\"Tty\":%s},\"ProcessConfig\":{\"tty\":%s}}"
                                        .formatted(tty, tty));
                    } else if (head.contains("Upgrade: tcp")) {
                        c.send(
                                "HTTP/1.1 101 UPGRADED\r\nContent-Type: application/vnd.docker."
                                        + "raw-stream\r\nConnection: Upgrade\r\n"
                                        + "Upgrade: tcp\r\n\r\n");
                    } else {
                        c.send("HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n");
                    }
                };
        String upgrade = "Connection: Upgrade\r\nUpgrade: tcp\r\n";
        try (ScriptedEngine _ = engine(script);
                ApiServer _ = front()) {
            for (String path : List.of("/containers/%s/attach", "/exec/%s/start")) {
                assertThat(head(post("/v1.51" + path.formatted("tty"), upgrade, "")))
                        .contains("vnd.docker.raw-stream");
                assertThat(head(post("/v1.51" + path.formatted("plain"), upgrade, "")))
                        .contains("vnd.docker.multiplexed-stream")
                        .doesNotContain("raw-stream");
                assertThat(head(post("/v1.41" + path.formatted("plain"), upgrade, "")))
                        .contains("vnd.docker.raw-stream");
            }
            String end = " HTTP/1.1\r\nHost: docker\r\n\r\n";
            assertThat(head("GET /v1.51/containers/plain/logs?stdout=1" + end))
                    .contains("vnd.docker.multiplexed-stream");
            assertThat(head("GET /v1.51/containers/tty/logs?stdout=1" + end))
                    .contains("vnd.docker.raw-stream");
            assertThat(head("GET /v1.41/containers/plain/logs?stdout=1" + end))
                    .doesNotContain("vnd.docker");
        }
    }

    private String head(String request) throws Exception {
        try (RawClient client = client()) {
            return client.send(request).until("\r\n\r\n");
        }
    }

    @Test
    void aChunkedBodyArrivesChunkedAndItsAnswerMayComeFirst() throws Exception {
        ScriptedEngine.Script build =
                (_, c) -> {
                    c.until("one");
                    c.send("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nout\r\n");
                    String rest = c.until("0\r\n\r\n");
                    c.send(rest.contains("two") ? "3\r\nend\r\n0\r\n\r\n" : "0\r\n\r\n");
                };
        try (ScriptedEngine _ = engine(build);
                ApiServer _ = front();
                RawClient client = client()) {
            client.send(post("/v1.41/build", "Transfer-Encoding: chunked\r\n", "3\r\none\r\n"));
            assertThat(client.until("out")).contains("200 OK");
            client.send("3\r\ntwo\r\n0\r\n\r\n").half();
            assertThat(client.rest()).contains("end").endsWith("0\r\n\r\n");
        }
    }

    @Test
    void aBrokenAnswerIsNotMadeToLookComplete() throws Exception {
        try (ScriptedEngine _ =
                        engine((_, c) ->
                                c.send(
                                        "HTTP/1.1 200 OK\r\nTransfer-Encoding:"
                                                + " chunked\r\n\r\n3\r\nabc\r\n"));
                ApiServer _ = front();
                RawClient client = client()) {
            client.send("GET /v1.41/logs HTTP/1.1\r\nHost: docker\r\n\r\n");
            assertThat(client.rest()).contains("abc").doesNotContain("0\r\n\r\n");
        }
    }

    @Test
    void aClientThatGoesIsSeenByTheEngine() throws Exception {
        CountDownLatch seen = new CountDownLatch(1);
        ScriptedEngine.Script silent =
                (_, c) -> {
                    c.send("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n");
                    c.until("\0never");
                    seen.countDown();
                };
        try (ScriptedEngine _ = engine(silent);
                ApiServer _ = front()) {
            try (RawClient client = client()) {
                client.send("GET /v1.41/events HTTP/1.1\r\nHost: docker\r\n\r\n");
                assertThat(client.until("\r\n\r\n")).contains("200 OK");
            }
            assertThat(seen.await(20, TimeUnit.SECONDS)).isTrue();
        }
    }

    private String createOnTwoNetworks(ScriptedEngine.Script script) throws Exception {
        String json =
                "{\"HostConfig\":{\"NetworkMode\":\"b\"},\"NetworkingConfig\":{\"EndpointsConfig\":"
                        + "{\"a\":{\"Aliases\":[\"x\"]},\"b\":{}}}}";
        try (ScriptedEngine engine = engine(script);
                ApiServer _ = front();
                RawClient client = client()) {
            String length = "Content-Length: " + json.length() + "\r\n";
            client.send(post("/v1.44/containers/create?name=n", length, json)).half();
            return client.rest()
                    + engine.heads().stream()
                            .map(head -> head.substring(0, head.indexOf(" HTTP")))
                            .toList();
        }
    }

    private static void answer(ScriptedEngine.Connection c, String status, String body)
            throws IOException {
        c.send("HTTP/1.1 " + status + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body);
    }

    @Test
    void aContainerJoinsItsFurtherNetworksBeforeTheClientHearsOfIt() throws Exception {
        List<String> bodies = new CopyOnWriteArrayList<>();
        String seen =
                createOnTwoNetworks((head, c) -> {
                    boolean create = head.contains("/containers/create");
                    bodies.add(c.until(create ? "\"b\":{}}}}" : "]}}"));
                    answer(c, create ? "201 Created" : "200 OK", create ? "{\"Id\":\"c1\"}" : "");
                });
        assertThat(seen)
                .contains("201 Created", "{\"Id\":\"c1\"}")
                .endsWith("[POST /v1.41/containers/create?name=n, POST /v1.41/networks/a/connect]");
        assertThat(bodies)
                .containsExactly(
                        "{\"HostConfig\":{\"NetworkMode\":\"b\"},\"NetworkingConfig\":"
                                + "{\"EndpointsConfig\":{\"b\":{}}}}",
                        "{\"Container\":\"c1\",\"EndpointConfig\":{\"Aliases\":[\"x\"]}}");
    }

    @Test
    void aContainerThatCannotJoinANetworkIsRemoved() throws Exception {
        String seen =
                createOnTwoNetworks((head, c) -> {
                    if (head.contains("/containers/create")) {
                        c.until("\"b\":{}}}}");
                        answer(c, "201 Created", "{\"Id\":\"c1\"}");
                    } else if (head.startsWith("POST")) {
                        c.until("]}}");
                        answer(c, "404 Not Found", "{\"message\":\"network a not found\"}");
                    } else {
                        answer(c, "204 No Content", "");
                    }
                });
        assertThat(seen)
                .contains("404 Not Found", "network a not found")
                .endsWith("DELETE /v1.41/containers/c1?force=1&v=1]");
    }

    @Test
    void whatTheEngineWouldDropIsRefusedAndTheRestTranslated() throws Exception {
        ScriptedEngine.Script echo =
                (_, c) -> {
                    String body = c.until("}}");
                    c.send(
                            "HTTP/1.1 201 Created\r\nContent-Length: "
                                    + body.length()
                                    + "\r\n\r\n"
                                    + body);
                };
        String json = "{\"Image\":\"a\",\"HostConfig\":{\"Annotations\":{\"a\":\"b\"}}}";
        try (ScriptedEngine engine = engine(echo);
                ApiServer _ = front();
                RawClient client = client()) {
            client.send(
                    post(
                            "/v1.50/containers/create",
                            "Content-Type: application/json\r\nContent-Length: "
                                    + json.length()
                                    + "\r\n",
                            json));
            assertThat(client.until("}\n")).contains("400 ").contains("HostConfig.Annotations");
            assertThat(engine.heads()).isEmpty();
        }
    }
}
