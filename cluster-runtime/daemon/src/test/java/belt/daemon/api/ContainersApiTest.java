package belt.daemon.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import belt.core.json.JsonObject;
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
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Containers without a service, on a cluster network. The engine records the requests about them.
class ContainersApiTest {
    private static final Pattern KEY = Pattern.compile("\"belt.attachment\":\"([a-z0-9]+)\"");
    private static final String ID = "c0ffee".repeat(10);

    @TempDir private Path folder;
    private final TestCluster cluster = TestCluster.builder().start();
    private final TestNode node = cluster.machine("node1");
    private final Map<String, String> containers = new ConcurrentHashMap<>();
    private volatile String body = "";
    private volatile boolean refusing;
    private ScriptedEngine engine;
    private Network shop;

    @BeforeEach
    void begin() throws IOException {
        engine = ScriptedEngine.start(folder.resolve("engine"), this::answer);
        node.machine().engineSocket(folder.resolve("engine"));
        node.start();
        node.init();
        shop =
                cluster.control()
                        .createNetwork(
                                NetworkSpecJson.read(
                                        json(
                                                "{'Name':'shop','Attachable':true,'IPAM':{'Config':"
                                                        + "[{'Subnet':'10.9.0.0/24'}]}}")));
        cluster.control().createNetwork(NetworkSpecJson.read(json("{'Name':'closed'}")));
    }

    @AfterEach
    void end() throws Exception {
        cluster.close();
        engine.close();
    }

    private static JsonObject json(String text) {
        return JsonBodies.parse(text.replace('\'', '"').getBytes(UTF_8));
    }

    private void answer(String head, ScriptedEngine.Connection connection) throws IOException {
        String target = head.split(" ", 3)[1].replaceFirst("^/v1\\.\\d+", "");
        Matcher length = Pattern.compile("(?i)content-length: (\\d+)").matcher(head);
        if (length.find()) {
            body = connection.read(Integer.parseInt(length.group(1)));
        }
        if (target.startsWith("/events")) {
            connection.send("HTTP/1.1 200 OK\r\n\r\n");
            connection.until("never"); // until the other side closes
            return;
        }
        String answer =
                switch (target.replaceFirst("\\?.*", "")) {
                    case "/containers/create" -> create();
                    case "/containers/json" -> "[" + String.join(",", containers.values()) + "]";
                    case "/containers/web/json" ->
                            "{'Id':'" + ID + "','Name':'/web','Config':{'Labels':{}}}";

                    case "/networks" -> "[{'Id':'engine-shop','Labels':{}}]";
                    case "/networks/engine-shop/connect", "/networks/engine-shop/disconnect" ->
                            refusing ? "" : "{}";
                    default -> "";
                };
        String status = answer.isEmpty() ? "404 Not Found" : "201 Created";
        if (target.contains("json") || target.startsWith("/networks")) {
            status = status.replace("201 Created", "200 OK");
        }
        connection.send(
                "HTTP/1.1 %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
                        .formatted(status, answer.length(), answer.replace('\'', '"')));
    }

    private String create() {
        Matcher key = KEY.matcher(body);
        if (refusing) {
            return "";
        }
        String label = key.find() ? key.group(1) : "";
        containers.put(
                ID,
                "{'Id':'%s','Names':['/happy_name'],'Labels':{'belt.attachment':'%s'}}"
                        .formatted(ID, label));
        return "{'Id':'" + ID + "'}";
    }

    private String post(String target, String sent) throws Exception {
        String text = sent.replace('\'', '"');
        try (RawClient client = RawClient.connect(node.socket())) {
            return client.send(
                            "POST %s HTTP/1.1\r\nHost: docker\r\nContent-Length: %d\r\n\r\n%s"
                                    .formatted(target, text.length(), text))
                    .half()
                    .rest();
        }
    }

    private List<AttachedContainer> attached() {
        return cluster.store().read(view -> List.copyOf(view.attachedContainers()));
    }

    private void awaitAttached(int count) {
        Await.until(count + " are attached", this::attached, all -> all.size() == count);
    }

    @Test
    void aNewContainerGetsItsAddressFromTheCluster() throws Exception {
        assertThat(
                        post(
                                "/containers/create",
                                "{'Image':'x','HostConfig':{'NetworkMode':'shop'},'NetworkingConfig':"
                                        + "{'EndpointsConfig':{'shop':{'Aliases':['www']}}}}"))
                .contains("201 Created", ID);
        assertThat(body)
                .contains("\"NetworkMode\":\"engine-shop\"", "\"Dns\":[\"10.9.0.1\"]")
                .contains("\"engine-shop\":{\"IPAMConfig\":{\"IPv4Address\":\"10.9.0.2\"}}")
                .doesNotContain("Aliases");
        Await.until(
                "it has its name", () -> attached().getFirst().container(), "happy_name"::equals);
        assertThat(attached())
                .singleElement()
                .satisfies(each -> {
                    assertThat(each.container()).isEqualTo("happy_name");
                    assertThat(each.aliases()).containsExactly("www", ID.substring(0, 12));
                    assertThat(each.attachment().addresses()).containsExactly("10.9.0.2/24");
                });
        assertThat(post("/networks/prune", "")).contains("{\"NetworksDeleted\":[\"closed\"]}");

        containers.clear();
        try (RawClient client = RawClient.connect(node.socket())) {
            assertThat(
                            client.send("DELETE /networks/shop HTTP/1.1\r\nHost: d\r\n\r\n")
                                    .half()
                                    .rest())
                    .as("who is gone uses nothing")
                    .contains("204 No Content");
        }
    }

    @Test
    void addressesOfContainersThatTheEngineRefusedAreFree() throws Exception {
        refusing = true;
        assertThat(post("/containers/create?name=a", "{'HostConfig':{'NetworkMode':'shop'}}"))
                .contains("404 Not Found");
        awaitAttached(0);
        assertThat(post("/networks/shop/connect", "{'Container':'web'}")).contains("404 Not Found");
        awaitAttached(0);
    }

    @Test
    void containersJoinAndLeaveLater() throws Exception {
        containers.put(ID, "{'Id':'" + ID + "','Names':['/web'],'Labels':{}}");
        assertThat(
                        post(
                                "/networks/shop/connect",
                                "{'Container':'web','EndpointConfig':"
                                        + "{'IPAMConfig':{'IPv4Address':'10.9.0.77'}}}"))
                .contains("200 OK");
        assertThat(body).contains("\"IPv4Address\":\"10.9.0.77\"");
        awaitAttached(1);
        assertThat(
                        post(
                                "/containers/create",
                                "{'NetworkingConfig':{'EndpointsConfig':{'shop':"
                                        + "{'IPAMConfig':{'IPv4Address':'10.9.0.77'}}}}}"))
                .contains("network shop cannot allocate the address 10.9.0.77");
        assertThat(post("/networks/" + shop.id() + "/disconnect", "{'Container':'web'}"))
                .contains("200 OK");
        awaitAttached(0);
    }

    @Test
    void otherNetworksAreForServicesAlone() throws Exception {
        assertThat(post("/containers/create", "{'HostConfig':{'NetworkMode':'closed'}}"))
                .contains(
                        "Could not attach to network closed: rpc error: code = PermissionDenied desc"
                                + " = network closed not manually attachable");
        assertThat(engine.heads()).noneMatch(each -> each.contains("/containers/create"));
    }
}
