package belt.daemon.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import belt.daemon.testkit.Await;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.http.json.JsonBodies;
import belt.http.testkit.RawClient;
import belt.http.testkit.ScriptedEngine;
import belt.model.AttachedContainer;
import belt.model.Network;
import belt.spec.json.NetworkSpecJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Containers without a service on a worker, which uses its session to query the leader.
class WorkerNetworksTest {
    @TempDir private Path folder;
    private final TestCluster cluster = TestCluster.start(1, 0);
    private final TestNode node = cluster.machine("worker1");
    private ScriptedEngine engine;
    private Network shop;
    private volatile String created = "";
    private volatile boolean refuses;

    @BeforeEach
    void begin() throws IOException {
        shop =
                cluster.control()
                        .createNetwork(
                                NetworkSpecJson.read(
                                        JsonBodies.parse(
                                                "{\"Name\":\"shop\",\"Attachable\":true}"
                                                        .getBytes(UTF_8))));
        engine = ScriptedEngine.start(folder.resolve("engine"), this::answer);
        node.machine().engineSocket(folder.resolve("engine"));
        node.start();
        node.join(cluster.leader(), cluster.workerToken());
    }

    @AfterEach
    void end() throws IOException {
        cluster.close();
        engine.close();
    }

    private void answer(String head, ScriptedEngine.Connection connection) throws IOException {
        String status = "404 Not Found";
        String answer = "{\"message\":\"no such network\"}";
        if (head.contains("/containers/create")) {
            created = connection.until("\"Dns\":[") + connection.until("}");
            status = refuses ? "400 Bad Request" : "201 Created";
            answer = "{\"Id\":\"c1\"}";
        } else if (head.contains("/containers/json")) {
            status = "500 Internal Server Error"; // beltd cannot list the containers
        } else if (head.contains("/networks/own")) {
            status = "200 OK";
            answer = "{\"Name\":\"own\",\"Labels\":{}}";
        }
        connection.send(
                "HTTP/1.1 %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
                        .formatted(status, answer.length(), answer));
    }

    private String create(String network) throws Exception {
        String body = "{\"HostConfig\":{\"NetworkMode\":\"" + network + "\",\"Dns\":[]}}";
        try (RawClient client = RawClient.connect(node.socket())) {
            return client.send(
                            "POST /containers/create?name=one HTTP/1.1\r\nHost: docker\r\nContent-Length: %d\r\n\r\n%s"
                                    .formatted(body.length(), body))
                    .half()
                    .rest();
        }
    }

    private List<AttachedContainer> attached() {
        return cluster.store().read(view -> List.copyOf(view.attachedContainers()));
    }

    @Test
    void aContainerGetsItsAddressFromTheLeader() throws Exception {
        assertThat(create("shop")).contains("201 Created");
        assertThat(created).contains("engine-shop").doesNotContain("\"shop\"");
        assertThat(attached())
                .singleElement()
                .satisfies(each -> {
                    assertThat(each.container()).isEqualTo("one");
                    assertThat(each.attachment().network()).isEqualTo(shop.id());
                });
    }

    @Test
    void whatTheEngineRefusesKeepsNoAddress() throws Exception {
        refuses = true;
        assertThat(create("shop")).contains("400 Bad Request");
        Await.until("the address is free", this::attached, List::isEmpty);
    }

    @Test
    void theEnginesOwnNetworksAreItsBusiness() throws Exception {
        assertThat(create("own")).contains("201 Created");
        assertThat(created).contains("\"own\"");
        assertThat(attached()).isEmpty();
    }
}
