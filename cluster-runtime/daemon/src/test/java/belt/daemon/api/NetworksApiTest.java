package belt.daemon.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import belt.core.json.JsonObject;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.http.json.JsonBodies;
import belt.http.testkit.RawClient;
import belt.http.testkit.ScriptedEngine;
import belt.model.Network;
import belt.spec.json.NetworkSpecJson;
import belt.spec.json.ServiceSpecJson;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The cluster's networks together with those of a node's engine, which has a stand-in for each one in use there.
class NetworksApiTest {
    @TempDir private Path folder;
    private final TestCluster cluster = TestCluster.builder().start();
    private final TestNode node = cluster.machine("node1");
    private ScriptedEngine engine;
    private TestNode asked = node;
    private volatile Network shop;

    @BeforeEach
    void begin() throws IOException {
        engine = ScriptedEngine.start(folder.resolve("engine"), this::answer);
        node.machine().engineSocket(folder.resolve("engine"));
        node.start();
        node.init();
        shop = cluster.control().createNetwork(NetworkSpecJson.read(json("{'Name':'shop'}")));
    }

    @AfterEach
    void end() throws IOException {
        cluster.close();
        engine.close();
    }

    private static JsonObject json(String text) {
        return JsonBodies.parse(text.replace('\'', '"').getBytes(UTF_8));
    }

    private void answer(String head, ScriptedEngine.Connection connection) throws IOException {
        if (head.contains("/events")) {
            return; // beltd asks as soon as it starts
        }
        String stand =
                "{'Name':'shop-here','Id':'e1','Labels':{'belt.network':'"
                        + shop.id()
                        + "'},'Containers':{'c1':{'Name':'web.1'}}}";
        String target = head.split(" ", 3)[1].replaceFirst("^/v1\\.\\d+", "");
        String body =
                switch (target) {
                    case String list when list.startsWith("/networks?") && list.contains("label") ->
                            "[" + stand + "]";
                    case "/networks" -> "[{'Name':'bridge','Id':'b1','Labels':{}}," + stand + "]";
                    case "/networks/e1" -> stand;
                    case "/networks/create" -> "{'Id':'local'}";
                    case String list when list.contains("dangling") ->
                            Stream.of(
                                            "'Id':'e1','Labels':{'belt.network':'x'}",
                                            "'Id':'o1','Name':'old'",
                                            "'Id':'k1','Labels':{'keep':''}")
                                    .map(each ->
                                            "{'Scope':'local','Created':'2026-01-01T00:00:00+01:00',"
                                                    + each
                                                    + "}")
                                    .toList()
                                    .toString();
                    case "/networks/o1" -> "{}";
                    default -> "";
                };
        if (target.equals("/networks/create")) {
            connection.until("}");
        }
        String status = body.isEmpty() ? "404 Not Found" : "200 OK";
        connection.send(
                "HTTP/1.1 %s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
                        .formatted(status, body.length(), body.replace('\'', '"')));
    }

    private String ask(String method, String target, String body) throws Exception {
        try (RawClient client = RawClient.connect(asked.socket())) {
            String sent = body.replace('\'', '"');
            return client.send(
                            "%s %s HTTP/1.1\r\nHost: docker\r\nContent-Length: %d\r\n\r\n%s"
                                    .formatted(method, target, sent.length(), sent))
                    .half()
                    .rest();
        }
    }

    private String get(String target) throws Exception {
        return ask("GET", target, "");
    }

    @Test
    void listsBothButNotWhatStandsForTheClusters() throws Exception {
        assertThat(get("/networks"))
                .contains("\"Name\":\"shop\"", "\"Name\":\"ingress\"", "\"Name\":\"bridge\"")
                .doesNotContain("shop-here");
    }

    @Test
    void aClusterNetworkShowsTheContainersOfThisNode() throws Exception {
        assertThat(get("/networks/shop"))
                .contains("\"Id\":\"" + shop.id() + "\"", "\"c1\":{\"Name\":\"web.1\"}");
    }

    @Test
    void verboseTellsWhoIsOnIt() throws Exception {
        cluster.control()
                .createService(
                        ServiceSpecJson.read(
                                json(
                                        "{'Name':'web','TaskTemplate':{'ContainerSpec':{'Image':'x'},"
                                                + "'Networks':[{'Target':'shop'}]}}")));
        cluster.awaitRunning("web", 1);
        assertThat(get("/networks/shop?verbose=true"))
                .contains("\"Services\":{\"web\":{\"VIP\":\"10.", "\"Name\":\"web.1.")
                .contains("\"Peers\":[{\"Name\":\"node1\",\"IP\":\"");
        assertThat(get("/networks/shop")).doesNotContain("\"Services\"");
        assertThat(get("/tasks")).contains("\"NetworksAttachments\":[{\"Network\":{\"ID\":\"");
    }

    @Test
    void eachKindIsMadeWhereItBelongs() throws Exception {
        assertThat(ask("POST", "/networks/create", "{'Name':'own','Driver':'bridge'}"))
                .contains("\"Id\":\"local\"");
        assertThat(ask("POST", "/networks/create", "{'Name':'Shop','Driver':'bridge'}"))
                .contains("409 Conflict", "network with name Shop already exists");
        assertThat(
                        ask(
                                "POST",
                                "/networks/create",
                                "{'Name':'mv','Driver':'macvlan','Scope':'swarm'}"))
                .contains("201 Created");
        assertThat(get("/networks/mv")).contains("\"Driver\":\"macvlan\"", "\"Scope\":\"swarm\"");
        assertThat(engine.heads()).filteredOn(each -> each.contains("/networks/create")).hasSize(1);
    }

    @Test
    void warnsOfSubnetsThatOthersHaveOnTheInternet() throws Exception {
        assertThat(
                        ask(
                                "POST",
                                "/networks/create",
                                "{'Name':'odd','Driver':'overlay','IPAM':{'Config':"
                                        + "[{'Subnet':'203.0.113.0/24'}]}}"))
                .contains("201 Created", "subnet 203.0.113.0/24 is not a private range");
    }

    @Test
    void pruningLeavesTheEnginesStandInsAlone() throws Exception {
        assertThat(
                        ask(
                                "POST",
                                "/networks/prune?filters="
                                        + URLEncoder.encode("{\"label!\":[\"keep\"]}", UTF_8),
                                ""))
                .contains("\"NetworksDeleted\":[\"old\",\"shop\"]");
        assertThat(engine.heads())
                .filteredOn(each -> each.startsWith("DELETE"))
                .singleElement()
                .asString()
                .contains("/networks/o1");
    }

    @Test
    void aRemovedNetworkCannotBeRemovedAgainThroughItsStandIn() throws Exception {
        assertThat(ask("DELETE", "/networks/shop", "")).contains("204 No Content");

        assertThat(ask("DELETE", "/networks/e1", ""))
                .contains("404 Not Found", "network e1 not found");
    }

    @Test
    void aWorkerKnowsWhatItsEngineHasOfTheClusters() throws Exception {
        asked = cluster.machine("node2");
        asked.machine().engineSocket(folder.resolve("engine"));
        asked.start();
        asked.join(node, cluster.workerToken());
        assertThat(get("/networks"))
                .contains("\"Name\":\"shop-here\",\"Id\":\"" + shop.id() + "\"")
                .contains("\"Scope\":\"swarm\"", "\"Name\":\"bridge\"")
                .doesNotContain("belt.network", "ingress");
        assertThat(get("/networks/" + shop.id())).contains("\"Driver\":\"overlay\"", "web.1");
        assertThat(ask("DELETE", "/networks/" + shop.id(), ""))
                .contains(
                        "503 Service Unavailable", "Worker nodes can't be used to view or modify");
        assertThat(ask("POST", "/networks/create", "{'Name':'x','Driver':'overlay'}"))
                .contains("403 Forbidden", "Cannot create a multi-host network from a worker node");
    }

    @Test
    void aNewClusterSizesItsIngressForTheExpectedNodes() throws Exception {
        try (var large = TestCluster.builder().start()) {
            asked = large.machine("first");
            asked.start();
            asked.api().membership().init("", List.of("10.200.0.0/16"), 24, 3000);
            assertThat(get("/networks/ingress")).contains("10.200.0.0/19");
        }
    }
}
