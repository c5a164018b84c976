package belt.daemon.api;

import static org.assertj.core.api.Assertions.assertThat;

import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.http.testkit.RawClient;
import belt.http.testkit.ScriptedEngine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a node of a swarm adds to its engine's answers about containers.
class ContainerViewsTest {
    private static final String TASK =
            """
            {"Id":"task","Labels":{"com.docker.swarm.task.id":"t1"},"HostConfig":{"NetworkMode":"engine-shop"},\
            "NetworkSettings":{"Networks":{"shop":{"NetworkID":"engine-shop"}}}}\
            """;

    @TempDir private Path folder;
    private final TestCluster cluster = TestCluster.builder().start();
    private final TestNode node = cluster.machine("node1");
    private ScriptedEngine engine;

    @BeforeEach
    void begin() throws IOException {
        engine = ScriptedEngine.start(folder.resolve("engine"), ContainerViewsTest::answer);
        node.machine().engineSocket(folder.resolve("engine"));
        node.start();
        node.init();
    }

    @AfterEach
    void end() throws Exception {
        cluster.close();
        engine.close();
    }

    private static void answer(String head, ScriptedEngine.Connection connection)
            throws IOException {
        String target = head.split(" ", 3)[1].replaceFirst("^/v1\\.\\d+", "");
        String plain = "{\"Id\":\"plain\",\"Labels\":{}}";
        String body =
                switch (target.replaceFirst("\\?.*", "")) {
                    case "/containers/json" ->
                            "[" + plain + (target.contains("limit=1") ? "" : "," + TASK) + "]";
                    case "/containers/task/json" -> TASK;
                    case "/events" ->
                            "{\"Type\":\"network\",\"Action\":\"connect\",\"Actor\":{\"ID\":\"engine-shop\",\"Attributes\":{\"type\":\"belt\"}}}\n";
                    case "/networks" ->
                            "[{\"Id\":\"engine-shop\",\"Labels\":{\"belt.network\":\"cluster-shop\"}}]";
                    default -> "{}";
                };
        connection.send(
                "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: "
                        + body.length()
                        + "\r\n\r\n"
                        + body);
    }

    private String get(String target) throws Exception {
        try (RawClient client = RawClient.connect(node.socket())) {
            return client.send("GET " + target + " HTTP/1.1\r\nHost: docker\r\n\r\n").half().rest();
        }
    }

    private static String list(String filter, String value) {
        return "/containers/json?filters="
                + java.net.URLEncoder.encode(
                        "{\"" + filter + "\":[\"" + value + "\"]}", StandardCharsets.UTF_8);
    }

    @Test
    void aTasksNetworkHasTheClustersId() throws Exception {
        for (String target : List.of("/containers/json", "/containers/task/json")) {
            assertThat(get(target))
                    .contains("\"NetworkID\":\"cluster-shop\"", "\"NetworkMode\":\"cluster-shop\"")
                    .doesNotContain("engine-shop");
        }
        get(list("network", "cluster-shop"));
        assertThat(engine.heads())
                .anyMatch(
                        head -> head.contains("/containers/json") && head.contains("engine-shop"));
    }

    @Test
    void soHaveItsEvents() throws Exception {
        assertThat(
                        get(
                                list("network", "cluster-shop")
                                                .replace("/containers/json", "/events")
                                        + "&until=1"))
                .contains("\"ID\":\"cluster-shop\"", "\"type\":\"overlay\"");
        assertThat(engine.heads())
                .anyMatch(head -> head.contains("/events") && head.contains("engine-shop"));
    }

    @Test
    void tasksCanBeToldFromOtherContainers() throws Exception {
        assertThat(get(list("is-task", "true"))).contains("\"task\"").doesNotContain("plain");
        assertThat(get(list("is-task", "false"))).contains("plain").doesNotContain("\"task\"");
        assertThat(get(list("is-task", "true") + "&limit=1"))
                .contains("\"task\"")
                .doesNotContain("plain");
        assertThat(get(list("is-task", "perhaps")))
                .contains("400 Bad Request", "invalid filter 'is-task=[perhaps]'");
    }
}
