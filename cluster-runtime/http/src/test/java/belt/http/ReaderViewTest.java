package belt.http;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.json.JsonObject;
import belt.http.relay.Engine;
import belt.http.relay.LeaderForwarder;
import belt.http.server.ApiServer;
import belt.http.server.ClientRights;
import belt.http.server.Listener;
import belt.http.swarm.node.OwnInfo;
import belt.http.testkit.FakeLogs;
import belt.http.testkit.RawClient;
import belt.http.testkit.ScriptedEngine;
import belt.http.testkit.StoredCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the role `read` gets of an engine's responses, which arrive in chunks of a few bytes.
class ReaderViewTest {
    @TempDir private Path folder;
    private ScriptedEngine engine;
    private ApiServer server;
    private volatile String type = "application/json";
    private volatile String body = "";

    @BeforeEach
    void start() throws IOException {
        engine =
                ScriptedEngine.start(
                        folder.resolve("engine"),
                        (_, connection) -> {
                            var text =
                                    new StringBuilder(
                                            "HTTP/1.1 200 OK\r\nConnection: close\r\nTransfer-Encoding: chunked\r\nContent-Type: "
                                                    + type
                                                    + "\r\n\r\n");
                            for (String piece : body.split("(?s)(?<=\\G.{7})")) {
                                text.append("%x\r\n%s\r\n".formatted(piece.length(), piece));
                            }
                            connection.send(text + "0\r\n\r\n");
                        });
        server =
                ApiServer.start(
                        List.of(new Listener.Unix(folder.resolve("api"), "belt")),
                        "Docker/0.1.0",
                        Duration.ofSeconds(5),
                        DockerApi.of(
                                Engine.at(folder.resolve("engine")),
                                new StoredCluster(),
                                new FakeLogs(),
                                new LeaderForwarder(
                                        () -> {
                                            throw new AssertionError("nothing is forwarded");
                                        },
                                        Duration.ZERO),
                                new OwnInfo("node1", "0.1.0", "x86_64", 1, 1, List.of()),
                                InstantSource.system()));
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        engine.close();
    }

    /// HTTP/1.0 has no chunks.
    private String get(String role, String path) throws IOException {
        try (var client = RawClient.connect(folder.resolve("api"))) {
            return client.send(
                            "GET /v1.41%s HTTP/1.0\r\n%s: %s\r\n\r\n"
                                    .formatted(path, ClientRights.ROLE, role))
                    .rest()
                    .replaceFirst("(?s).*?\r\n\r\n", "");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    /containers/c/json | {"Id":"kept","Path":"marked","Args":["-p","marked"],"Config":{"Env":["A=x=marked"],"Cmd":["marked"],"Entrypoint":["marked"],"Healthcheck":{"Test":["CMD","marked"]}}}
                    /containers/c/json | {"State":{"Status":"kept","Health":{"Log":[{"Output":"marked"}]}},"HostConfig":{"LogConfig":{"Config":{"splunk-token":"marked"}}}}
                    /containers/c/json | {"Config":{"Env":["DB_PASSWORD=marked"],"Labels":{"job":"run -pmarked","tier":"kept","belt.backup.before":"dump marked2"}}}
                    /containers/c/json | {"Config":{"Labels":{"routers.keycloak.rule":"kept","headers.api-key":"marked"}}}
                    /containers/json   | [{"Id":"} \\" {","Command":"serve marked"},{"Id":"kept\\\\","Command":"marked"}]
                    /images/i/json     | {"Id":"kept","ContainerConfig":{"Env":["A=marked"],"OnBuild":["ENV A=marked"]}}
                    /images/i/history  | [{"Id":"kept","CreatedBy":"ARG A=marked"}]
                    /exec/e/json       | {"ID":"kept","ProcessConfig":{"entrypoint":"marked","arguments":["marked"]}}
                    /volumes/logs      | {"Name":"kept","Mountpoint":"/v","Options":{"o":"user=a,password=marked"}}
                    /system/df         | {"Containers":[{"Id":"kept","Command":"marked"}],"BuildCache":[{"Description":"RUN marked"}]}
                    /events?until=1    | {"status":"exec_start: check marked","Action":"exec_start: check marked","id":"kept"}
                    """)
    void valuesAreHiddenFromReadersOnly(String path, String document) throws IOException {
        body = document + "\n";
        String seen = get("read", path);
        assertThat(seen).contains("kept").doesNotContain("marked");
        assertThat(JsonObject.parseAny(seen.getBytes(StandardCharsets.UTF_8))).isNotNull();
        assertThat(get("deploy", path)).contains("marked");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    /containers/c/json | {"Id":"kept","Args":["marked"],"State":{"Health":{"Log":[{"Output":"marked"}]}},"Config":{"Env":["A=marked"],"Labels":{"belt.stored-secrets":"7"}}}
                    /containers/json   | [{"Command":"kept"},{"Command":"marked","Labels":{"belt.stored-secrets":"7"}}]
                    /system/df         | {"Containers":[{"Command":"kept"},{"Command":"marked","Labels":{"belt.stored-secrets":"7"}}]}
                    /events?until=1    | {"Action":"exec_start: check marked","Actor":{"ID":"kept","Attributes":{"belt.stored-secrets":"7"}}}
                    """)
    void storedSecretsAreHiddenFromPipelinesToo(String path, String document) throws IOException {
        body = document + "\n";

        assertThat(get("deploy", path)).contains("kept").doesNotContain("marked");
        assertThat(get("admin", path)).contains("marked");
    }

    @Test
    void aSwitchIsNoCredential() throws IOException {
        body = "{\"Labels\":{\"tls.passthrough\":\"true\"}}";
        assertThat(get("read", "/containers/c/json")).contains("true");
    }

    @Test
    void onlyLogsMayBeSomethingOtherThanJson() throws IOException {
        type = "text/plain";
        body = "A=marked {";
        assertThat(get("read", "/containers/c/logs")).isEqualTo(body);
        assertThat(get("read", "/images/i/json")).doesNotContain("marked");
    }
}
