package belt.daemon.api;

import static org.assertj.core.api.Assertions.assertThat;

import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.http.testkit.RawClient;
import belt.http.testkit.ScriptedEngine;
import belt.model.AttachedContainer;
import belt.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A follower reads the cluster's networks from the leader, and adds those of its own engine.
class FollowerNetworksTest {
    @TempDir private Path folder;
    private final TestCluster cluster = TestCluster.start(1, 0);
    private final TestNode node = cluster.machine("node2");
    private ScriptedEngine engine;

    @BeforeEach
    void begin() throws IOException {
        engine = ScriptedEngine.start(folder.resolve("engine"), FollowerNetworksTest::answer);
        node.machine().engineSocket(folder.resolve("engine"));
        node.start();
        node.join(cluster.leader(), cluster.managerToken());
        cluster.awaitReady();
    }

    @AfterEach
    void end() throws IOException {
        cluster.close();
        engine.close();
    }

    private static void answer(String head, ScriptedEngine.Connection connection)
            throws IOException {
        String answer = "[]";
        String status = "200 OK";
        if (head.contains("/networks/")) {
            status = "404 Not Found";
            answer = "{\"message\":\"no such network\"}";
        } else if (head.contains("/containers/create")) {
            connection.until("belt.attachment\":\"");
            connection.until("}");
            status = "201 Created";
            answer = "{\"Id\":\"c1\"}";
        } else if (head.contains("/containers/json")) {
            status = "500 Internal Server Error"; // beltd cannot list the containers
        }
        connection.send(
                "HTTP/1.1 %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
                        .formatted(status, answer.length(), answer));
    }

    private String ask(String method, String target, String body) throws Exception {
        try (RawClient client = RawClient.connect(node.socket())) {
            String sent = body.replace('\'', '"');
            return client.send(
                            "%s %s HTTP/1.1\r\nHost: docker\r\nContent-Length: %d\r\n\r\n%s"
                                    .formatted(method, target, sent.length(), sent))
                    .half()
                    .rest();
        }
    }

    @Test
    void networksAreTheLeaders() throws Exception {
        assertThat(
                        ask(
                                "POST",
                                "/networks/create",
                                "{'Name':'shop','Driver':'overlay','Attachable':true}"))
                .contains("201 Created");
        assertThat(ask("GET", "/networks?filters=%7B%22name%22%3A%5B%22shop%22%5D%7D", ""))
                .contains("\"Name\":\"shop\"")
                .doesNotContain("ingress");
        assertThat(ask("GET", "/networks/shop", "")).contains("\"Attachable\":true");
        assertThat(ask("GET", "/networks/nope", "")).contains("404 Not Found", "no such network");

        assertThat(
                        ask(
                                "POST",
                                "/containers/create?name=one",
                                "{'HostConfig':{'NetworkMode':'shop'}}"))
                .contains("201 Created");
        AttachedContainer one =
                cluster.store().read(view -> view.attachedContainers().iterator().next());
        assertThat(one.node()).isEqualTo(new NodeId(node.id()));
        assertThat(one.container()).isEqualTo("one");
        assertThat(ask("DELETE", "/networks/shop", ""))
                .contains("400 Bad Request", "is in use by container one");

        cluster.control().detachContainers(List.of(one.id()));
        assertThat(ask("POST", "/networks/prune", "")).contains("[\"shop\"]");
    }

    @Test
    void whatTheLeaderRefusesIsSaidInItsWords() throws Exception {
        ask("POST", "/networks/create", "{'Name':'closed','Driver':'overlay'}");
        assertThat(ask("POST", "/containers/create", "{'HostConfig':{'NetworkMode':'closed'}}"))
                .contains("403 Forbidden", "network closed not manually attachable");
    }
}
