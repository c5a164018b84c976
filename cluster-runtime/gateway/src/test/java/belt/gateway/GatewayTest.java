package belt.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.json.JsonObject;
import belt.gateway.placement.Filter;
import belt.gateway.placement.Placement;
import belt.gateway.placement.Strategy;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GatewayTest {
    private static final String NGINX = "{\"Image\":\"nginx\"}";
    private static final String PORT_80 =
            "{\"Image\":\"nginx\",\"HostConfig\":{\"PortBindings\":{\"80/tcp\":[{\"HostPort\":\"80\"}]}}}";

    private final HttpClient client = HttpClient.newHttpClient();
    private final List<FakeEngine> engines = new ArrayList<>();
    private final List<String> notices = new CopyOnWriteArrayList<>();
    private Gateway gateway;

    @BeforeEach
    void start() throws Exception {
        for (String name : List.of("n1", "n2", "n3")) {
            engines.add(FakeEngine.start(name, "nginx:latest"));
        }
        engines.add(FakeEngine.start("gone"));
        List<EngineAddress> addresses = engines.stream().map(FakeEngine::address).toList();
        engines.removeLast().close();
        var placement = new Placement(Strategy.SPREAD, EnumSet.allOf(Filter.class), 0);
        gateway =
                Gateway.start(
                        new Entrance.Loopback(0),
                        () -> addresses,
                        new Gateway.Settings(
                                placement,
                                "test",
                                _ -> false,
                                notices::add,
                                InstantSource.system(),
                                new Random(1)));
    }

    @AfterEach
    void stop() {
        gateway.close();
        engines.forEach(FakeEngine::close);
        client.close();
    }

    private HttpResponse<String> send(String method, String path, String body, String... headers)
            throws IOException, InterruptedException {
        int port = gateway.address().orElseThrow().getPort();
        var request =
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return send("GET", path, "");
    }

    private String create(String name, String body) throws IOException, InterruptedException {
        HttpResponse<String> answer = send("POST", "/v1.43/containers/create?name=" + name, body);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(201);
        return JsonObject.parse(answer.body().getBytes(StandardCharsets.UTF_8)).text("Id");
    }

    private List<String> names(String query) throws IOException, InterruptedException {
        return JsonObject.parseList(
                        get("/v1.43/containers/json" + query)
                                .body()
                                .getBytes(StandardCharsets.UTF_8))
                .stream()
                .flatMap(each -> each.texts("Names").stream())
                .sorted()
                .toList();
    }

    @Test
    void containersOfAllNodesAreOneList() throws Exception {
        for (int i = 1; i <= 3; i++) {
            create("web" + i, NGINX);
        }
        assertThat(names("?all=1")).containsExactly("/n1/web1", "/n2/web2", "/n3/web3");
        assertThat(names("?filters=%7B%22name%22%3A%5B%22n2%2Fweb%22%5D%7D"))
                .containsExactly("/n2/web2");
        assertThat(get("/containers/web2/logs").body()).isEqualTo("logs of n2\n");
        assertThat(get("/containers/n3/web3/logs").body()).isEqualTo("logs of n3\n");
        assertThat(
                        JsonObject.parse(
                                        get("/containers/web1/json")
                                                .body()
                                                .getBytes(StandardCharsets.UTF_8))
                                .text("Node", "Name"))
                .isEqualTo("n1");
        assertThat(get("/containers/web9/json").statusCode()).isEqualTo(404);
        assertThat(send("DELETE", "/containers/n1/web1", "").statusCode()).isEqualTo(204);
        assertThat(names("")).containsExactly("/n2/web2", "/n3/web3");
        assertThat(send("POST", "/containers/create?name=web2", NGINX).statusCode()).isEqualTo(409);
    }

    /// Six at once on three nodes: a port is never given twice.
    @Test
    void aPortIsTakenOnceOnEachNode() throws Exception {
        List<Fanout.Job<HttpResponse<String>>> jobs =
                IntStream.range(0, 6)
                        .mapToObj(i ->
                                new Fanout.Job<>(
                                        "c" + i, () -> send("POST", "/containers/create", PORT_80)))
                        .toList();
        var refusals = new ArrayList<String>();
        for (Outcome<HttpResponse<String>> each : new Fanout(6).run(jobs)) {
            if (each instanceof Outcome.Done<HttpResponse<String>>(_, var answer)
                    && answer.statusCode() != 201) {
                refusals.add(
                        JsonObject.parse(answer.body().getBytes(StandardCharsets.UTF_8))
                                .text("message"));
            }
        }
        assertThat(engines).allSatisfy(each -> assertThat(each.containers()).hasSize(1));
        assertThat(refusals)
                .hasSize(3)
                .allSatisfy(each ->
                        assertThat(each)
                                .startsWith(
                                        "Unable to find a node that satisfies the following conditions\n"
                                                + "n1: port 80 is taken by")
                                .contains(
                                        "\nn3: port 80",
                                        ": is not responding: Connection refused"));
    }

    @Test
    void conditionsChooseTheNodeAndAreNoVariables() throws Exception {
        String id =
                create(
                        "db",
                        "{\"Image\":\"nginx\",\"Env\":[\"A=b\",\"constraint:zone==n3\",\"reschedule:on-node-failure\"]}");
        JsonObject made = engines.get(2).containers().getFirst();
        assertThat(made.text("Id")).isEqualTo(id);
        assertThat(made.texts("Env")).containsExactly("A=b");
        assertThat(made.text("Labels", "com.docker.swarm.constraints")).isEqualTo("[\"zone==n3\"]");
        create("app", "{\"Image\":\"nginx\",\"HostConfig\":{\"Links\":[\"n3/db:db\"]}}");
        assertThat(engines.get(2).containers().getLast().texts("HostConfig", "Links"))
                .containsExactly("db:db");
        assertThat(send("POST", "/containers/create", "{\"Env\":[\"constraint:x\"]}").body())
                .contains("'x' has no operator");
    }

    @Test
    void anImageThatOneNodeHasRunsThereAndAPullGoesToAll() throws Exception {
        String redis = "{\"Image\":\"redis:7\"}";
        assertThat(send("POST", "/containers/create", redis).statusCode()).isEqualTo(404);
        String pulled = send("POST", "/images/create?fromImage=redis&tag=7", "").body();
        assertThat(pulled).contains("\"id\":\"n1\"", "\"id\":\"n3\"").doesNotContain("error");
        create("r", redis);
        assertThat(engines.getFirst().containers()).hasSize(1);
        assertThat(send("POST", "/images/load", "x".repeat(300_000)).body())
                .contains("Loading the image... : loaded")
                .doesNotContain("error");
        assertThat(engines).extracting(FakeEngine::loadedBytes).containsOnly(300_000);
    }

    @Test
    void aNodeThatIsGoneDelaysNobodyAndIsNamed() throws Exception {
        assertThat(notices).anyMatch(each -> each.contains("is not responding"));
        String info = get("/v1.24/info").body();
        JsonObject parsed = JsonObject.parse(info.getBytes(StandardCharsets.UTF_8));
        assertThat(parsed.number("NCPU")).isEqualTo(6);
        assertThat(info)
                .contains(
                        "[\"Nodes\",\"4\"]",
                        "[\"  └ Status\",\"Unhealthy\"]",
                        "[\"Strategy\",\"spread\"]");
        assertThat(
                        JsonObject.parse(get("/info").body().getBytes(StandardCharsets.UTF_8))
                                .has("DriverStatus"))
                .isTrue();
    }

    @Test
    void volumesHaveTheirNodeInFront() throws Exception {
        send("POST", "/volumes/create", "{\"Name\":\"all\"}");
        send("POST", "/volumes/create", "{\"Name\":\"n2/one\"}");
        assertThat(get("/volumes").body())
                .contains("n1/all", "n3/all", "n2/one")
                .doesNotContain("n1/one");
        create("d", "{\"Image\":\"nginx\",\"HostConfig\":{\"Binds\":[\"one:/data\"]}}");
        assertThat(engines.get(1).containers()).hasSize(1);
    }

    @Test
    void eventsNameTheirNode() throws Exception {
        assertThat(get("/events?until=1").body().lines())
                .hasSize(3)
                .anyMatch(each -> each.contains("nginx node:n2"));
    }

    /// A page in a browser of this machine could start containers with a plain form.
    @Test
    void webPagesGetNothing() throws Exception {
        assertThat(send("GET", "/info", "", "Origin", "http://example.com").statusCode())
                .isEqualTo(403);
        assertThat(get("/plugins").statusCode()).isEqualTo(501);
    }
}
