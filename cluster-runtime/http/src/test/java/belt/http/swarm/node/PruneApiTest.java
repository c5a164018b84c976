package belt.http.swarm.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import belt.http.relay.Engine;
import belt.http.server.ApiServer;
import belt.http.server.ClientRights;
import belt.http.server.Listener;
import belt.http.server.Router;
import belt.http.testkit.RawClient;
import belt.http.testkit.ScriptedEngine;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PruneApiTest {
    private static final InstantSource CLOCK = InstantSource.fixed(Instant.ofEpochSecond(10_000));
    private static final Map<String, String> LISTS =
            Map.of(
                    "/containers/json",
                            """
                            [{'Id':'needed','Names':['/needed'],'State':'exited'}, {'Id':'running','State':'running'},
                             {'Id':'old','State':'exited','Labels':{'keep':'yes'}}, {'Id':'new','State':'created','Created':9000}]\
                            """,
                    "/volumes",
                            """
                            {'Volumes':[{'Name':'needed','Driver':'local'}, {'Name':'named','Driver':'local'}, {'Name':'plugin','Driver':'other'},
                             {'Name':'nfs','Driver':'local','Options':{'type':'nfs'}},
                             {'Name':'anonymous','Driver':'local','Labels':{'com.docker.volume.anonymous':''}}]}\
                            """,
                    "/images/json",
                            "[{'Id':'needed'}, {'Id':'dangling','RepoTags':['<none>:<none>']}, {'Id':'tagged','RepoTags':['tag']}]");

    @TempDir private Path folder;

    private record Needed(boolean isMember, Set<String> volumes, Set<String> images)
            implements PruneApi.Needs {
        @Override
        public boolean container(String name, Map<String, String> labels) {
            return name.equals("needed");
        }
    }

    private static void answer(String head, ScriptedEngine.Connection connection)
            throws IOException {
        String body = LISTS.getOrDefault(head.split("[ ?]", 3)[1], "{}").replace('\'', '"');
        connection.send("HTTP/1.1 200 OK\r\nContent-Length: " + body.length() + "\r\n\r\n" + body);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    1.45/containers | {}                         | 200 | old new
                    1.45/containers | {"label!":["keep"]}        | 200 | new
                    1.45/containers | {"label":["keep=no"]}      | 200 | ''
                    1.45/containers | {"until":["1h"]}           | 200 | old
                    1.45/containers | {"until":["2020-01-01"]}   | 200 | old new
                    1.45/containers | {"until":["two days"]}     | 400 | ''
                    1.45/containers | {"name":["old"]}           | 400 | ''
                    1.45/volumes    | {}                         | 200 | anonymous
                    1.45/volumes    | {"all":{"true":true}}      | 200 | named anonymous
                    1.41/volumes    | {}                         | 200 | named anonymous
                    1.45/images     | {}                         | 200 | dangling
                    1.45/images     | {"dangling":["false"]}     | 200 | dangling tag tagged
                    """)
    void removesWhatMatchesAndIsNotNeeded(String kind, String filters, int status, String removed)
            throws Exception {
        var router =
                new Router(
                        Set.of(),
                        new ClientRights(_ -> false, CLOCK),
                        exchange -> exchange.empty(404));
        new PruneApi(
                        Engine.at(folder.resolve("engine")),
                        new Needed(true, Set.of("needed"), Set.of("needed")),
                        CLOCK)
                .addTo(router);
        try (var engine =
                        ScriptedEngine.start(
                                folder.resolve("engine"), "1.24", "1.50", PruneApiTest::answer);
                var _ =
                        ApiServer.start(
                                List.of(new Listener.Unix(folder.resolve("s"), "belt")),
                                "Docker/0.1.0",
                                Duration.ofSeconds(5),
                                router);
                var client = RawClient.connect(folder.resolve("s"))) {
            client.send(
                            "POST /v%s/prune?filters=%s HTTP/1.1\r\nHost: docker\r\n\r\n"
                                    .formatted(kind, URLEncoder.encode(filters, UTF_8)))
                    .half();
            assertThat(client.rest()).startsWith("HTTP/1.1 " + status);
            assertThat(
                            engine.heads().stream()
                                    .filter(head -> head.startsWith("DELETE"))
                                    .map(head -> head.split("[ /]", 5)[3])
                                    .collect(Collectors.joining(" ")))
                    .isEqualTo(removed);
        }
    }
}
