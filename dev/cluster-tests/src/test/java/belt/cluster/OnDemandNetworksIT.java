package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.json.JsonObject;
import belt.linux.Command;
import belt.simulator.ManagerApi;
import belt.simulator.SimulationFailed;
import belt.simulator.UnixHttp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// Real daemons, kernels and packets on on-demand networks. The node `old` starts with the released beltd. The tests build on each other.
@Tag("full")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OnDemandNetworksIT {
    private static final String CLIENT = NamespaceNode.PREFIX + 100;
    private static final String OUTSIDE = "";

    private final Map<String, NamespaceNode> nodes = new LinkedHashMap<>();
    private final Map<String, String> virtual = new HashMap<>();
    private final List<Process> clients = new ArrayList<>();
    private Path script;
    private Path beltd;
    private UnixHttp api;
    private String network;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        script =
                Files.copy(Path.of("src/test/resources/caller.py"), directory.resolve("caller.py"));
        beltd = beltdOf(Operator.CLONE);
        Path older = beltdOf(released());
        Command.of(
                        "ip",
                        "link",
                        "add",
                        NamespaceNode.BRIDGE,
                        "address",
                        "02:00:00:00:78:64",
                        "up",
                        "type",
                        "bridge")
                .output();
        Command.of("ip", "address", "add", CLIENT + "/24", "dev", NamespaceNode.BRIDGE).output();
        for (String name : List.of("manager", "a", "b", "old")) {
            nodes.put(name, new NamespaceNode(name, nodes.size() + 1, directory));
            node(name).start(name.equals("old") ? older : beltd);
        }
        ManagerApi manager = node("manager").awaitApi();
        manager.init(node("manager").address, "active");
        for (String name : List.of("a", "b", "old")) {
            node(name)
                    .awaitApi()
                    .join(
                            node(name).address,
                            node("manager").address + ":2377",
                            manager.token("Worker"),
                            "active");
        }
        api = new UnixHttp(node("manager").socket());
        api.send("DELETE", "/v1.45/networks/ingress", "");
        createNetwork("ingress");
        network = createNetwork("shop");
        create("web", "a", 0);
        create("cron", "a", 0);
        create("api", "b", 8080);
        create("db", "b", 0);
        create("cache", "b", 0);
        create("unused", "b", 0);
        create("legacy", "old", 0);
        for (String service : virtual.keySet()) {
            awaitSingleTask(service);
        }
    }

    @AfterAll
    void end() throws Exception {
        clients.forEach(Process::destroyForcibly);
        for (NamespaceNode node : nodes.values()) {
            node.close();
            Files.writeString(Path.of("target", "on-demand-" + node.name + ".log"), node.log());
        }
        Command.of("ip", "link", "del", NamespaceNode.BRIDGE).run();
    }

    @Test
    @Order(1)
    void theFirstConnectionByNameSucceeds() throws Exception {
        assertThat(virtualAddressesOn("a")).contains(vip("web")).doesNotContain(vip("api"));
        assertThat(call("web", "tcp", "api", 80)).startsWith("api ");
        assertThat(call("web", "udp", "cache.internal.example", 80)).startsWith("cache ");
        assertThat(virtualAddressesOn("a")).contains(vip("api")).doesNotContain(vip("db"));
    }

    @Test
    @Order(2)
    void theFirstDatagramToAnAddressIsAnswered() throws Exception {
        assertThat(call("web", "udp", vip("db"), 80)).as("unknown to the node").startsWith("db ");
        assertThat(call("cron", "udp", vip("db"), 80))
                .as("known for another service")
                .startsWith("db ");
    }

    @Test
    @Order(3)
    void theFirstClientOfAPublishedPortKeepsItsAddress() throws Exception {
        assertThat(node("a").run("nft", "list", "chain", "ip", "belt", "p_tcp_8080"))
                .contains("drop");
        for (String name : List.of("a", "b", "old")) {
            assertThat(call(OUTSIDE, "tcp", node(name).address, 8080))
                    .as(name)
                    .isEqualTo("api " + CLIENT);
        }
        assertThat(node("manager").run("python3", script.toString(), "tcp", "127.0.0.1", "8080"))
                .startsWith("api ");
    }

    @Test
    @Order(4)
    void anOlderNodeCallsAndIsCalled() throws Exception {
        assertThat(call("legacy", "udp", "api", 80)).startsWith("api ");
        assertThat(call("web", "udp", "legacy", 80)).startsWith("legacy ");
    }

    @Test
    @Order(5)
    void aNewLeaderAndARestartedNodeLoseNoRequest() throws Exception {
        List<Process> traffic =
                List.of(
                        begin("web", "load", vip("api"), 80),
                        begin("web", "hold", "api", 80),
                        begin(OUTSIDE, "load", node("a").address, 8080),
                        begin(OUTSIDE, "hold", node("a").address, 8080));
        node("manager").stop();
        assertThat(call("web", "tcp", "db", 80)).as("without a leader").startsWith("db ");
        assertThat(call("web", "tcp", vip("unused"), 80))
                .as("a new peer needs the leader")
                .startsWith("failed");
        node("a").stop();
        node("a").start(beltd);
        node("a").awaitApi();
        assertThat(call("web", "tcp", "db", 80)).as("after a restart").startsWith("db ");
        node("manager").start(beltd);
        Operator.eventually(
                "a new peer is reached",
                () -> call("web", "tcp", "unused", 80).startsWith("unused "));
        finish(traffic, "api ");
    }

    @Test
    @Order(6)
    void aRollingUpdateToAnotherNodeLosesNoRequest() throws Exception {
        Operator.eventually(
                "all nodes have reconnected",
                () ->
                        list("nodes").stream()
                                .allMatch(node -> text(node, "Status", "State").equals("ready")));
        List<Process> traffic =
                List.of(
                        begin("web", "load", "api", 80),
                        begin("legacy", "load", "api", 80),
                        begin(OUTSIDE, "load", node("a").address, 8080),
                        begin(OUTSIDE, "load", node("b").address, 8080));
        ProcessHandle former = process("api");
        String version = text(api.send("GET", "/v1.45/services/api", ""), "Version", "Index");
        api.send(
                "POST",
                "/v1.45/services/api/update?version=" + version,
                spec("api", "manager", 8080));
        Operator.eventually("the former task has ended", () -> !former.isAlive());
        awaitSingleTask("api");
        finish(traffic, "api ");
    }

    @Test
    @Order(7)
    void connectionsSurviveAnUpgrade() throws Exception {
        List<Process> traffic =
                List.of(
                        begin("legacy", "load", vip("api"), 80),
                        begin(OUTSIDE, "hold", node("old").address, 8080));
        Process idle = begin("legacy", "hold", "db", 80);
        node("old").stop();
        node("old").start(beltd);
        Operator.eventually(
                "the node has its services again",
                () -> virtualAddressesOn("old").contains(vip("db")));
        assertThat(virtualAddressesOn("old")).doesNotContain(vip("unused"));
        finish(traffic, "api ");
        finish(List.of(idle), "db ");
    }

    @Test
    @Order(8)
    void aCachedArpEntryDoesNotPreventASubscription() throws Exception {
        String bridge =
                node("old")
                        .run(
                                "nsenter",
                                "--net=/run/netns/belt-" + network,
                                "ip",
                                "-br",
                                "link",
                                "show",
                                "br0")
                        .split("\\s+")[2];
        Command.of(
                        "nsenter",
                        "-t",
                        Long.toString(process("legacy").pid()),
                        "--net",
                        "ip",
                        "neigh",
                        "replace",
                        vip("unused"),
                        "lladdr",
                        bridge,
                        "dev",
                        "eth0")
                .output();
        assertThat(call("legacy", "tcp", vip("unused"), 80)).startsWith("unused ");
        for (NamespaceNode node : nodes.values()) {
            assertThat(node.log())
                    .doesNotContain("changed from outside", "cannot program", "watching network");
        }
    }

    @Test
    @Order(9)
    void diagnosisReportsThatItSkipsPublishedPorts() throws Exception {
        assertThat(api.send("GET", "/belt/v1/diagnosis/ways?seconds=1", "").flag("PortsSkipped"))
                .isTrue();
    }

    @Test
    @Order(10)
    void aNodeThatIsStoppedDuringTheSwitchKeepsItsTraffic() throws Exception {
        labelApi("false");
        Operator.eventually(
                "the networks have opted out",
                () ->
                        virtualAddressesOn("a").contains(vip("legacy"))
                                && virtualAddressesOn("manager").contains(vip("unused")));
        List<Process> traffic =
                List.of(
                        begin("cron", "load", vip("api"), 80),
                        begin(OUTSIDE, "load", node("a").address, 8080));
        // Keeps the leader from rescheduling the node's tasks.
        api.send(
                "POST",
                "/v1.45/nodes/a/update?version="
                        + text(api.send("GET", "/v1.45/nodes/a", ""), "Version", "Index"),
                "{\"Role\":\"worker\",\"Availability\":\"active\",\"Labels\":{\"belt.restarting\":\"test\"}}");
        node("a").stop();
        labelApi("true");
        Operator.eventually(
                "unused services are dropped",
                () -> !virtualAddressesOn("manager").contains(vip("unused")));
        assertThat(call("cron", "tcp", vip("api"), 80)).startsWith("api ");
        assertThat(call(OUTSIDE, "tcp", node("a").address, 8080)).startsWith("api ");
        finish(traffic, "api ");
    }

    private void labelApi(String onDemand) throws Exception {
        String version = text(api.send("GET", "/v1.45/services/api", ""), "Version", "Index");
        api.send(
                "POST",
                "/v1.45/services/api/update?version=" + version,
                "{\"Labels\":{\"belt.on-demand\":\""
                        + onDemand
                        + "\"},"
                        + spec("api", "manager", 8080).strip().substring(1));
    }

    // ---- the cluster ----

    /// Builds the last release, unless `-Dbelt.released.dir` names a build of it. Maven may have to fetch libraries.
    private static Path released() throws IOException {
        String built = System.getProperty("belt.released.dir");
        if (built != null) {
            return Path.of(built);
        }
        String network = System.getenv().getOrDefault("HOST_NETWORK", "/proc/self/ns/net");
        return Path.of(
                new ProcessBuilder("nsenter", "--net=" + network, Operator.CLONE + "/dev/released")
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start()
                        .inputReader()
                        .readLine());
    }

    static Path beltdOf(Path root) throws IOException {
        try (Stream<Path> bundles =
                Files.list(root.resolve("cluster-runtime/daemon/target/stage"))) {
            return bundles.map(each -> each.resolve("bin/beltd"))
                    .filter(Files::isExecutable)
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
        }
    }

    private NamespaceNode node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    private String vip(String service) {
        return Objects.requireNonNull(virtual.get(service));
    }

    private List<String> virtualAddressesOn(String node) {
        return List.of(
                node(node)
                        .run(
                                "nsenter",
                                "--net=/run/netns/belt-" + network,
                                "ip",
                                "route",
                                "show",
                                "table",
                                "local")
                        .split("\\s+"));
    }

    private String createNetwork(String name) throws Exception {
        String body =
                """
                {"Name":"%s","Driver":"overlay","Ingress":%b,"Labels":{"belt.on-demand":"true"}}
                """
                        .formatted(name, name.equals("ingress"));
        return text(api.send("POST", "/v1.45/networks/create", body), "Id");
    }

    private String spec(String name, String node, int port) {
        return """
        {"Name":"%1$s","UpdateConfig":{"Order":"start-first"},"EndpointSpec":{"Ports":[%4$s]},
         "TaskTemplate":{"Runtime":"belt/exec","Placement":{"Constraints":["node.hostname==%2$s"]},
          "Networks":[{"Target":"shop","Aliases":["%1$s.internal.example"]}],
          "ContainerSpec":{"Command":["/usr/bin/python3","%3$s","serve","%1$s"],"Labels":{"belt.await-port":"80"}}}}
        """
                .formatted(
                        name,
                        node,
                        script,
                        port == 0 ? "" : "{\"TargetPort\":80,\"PublishedPort\":" + port + "}");
    }

    private void create(String name, String node, int port) throws Exception {
        api.send("POST", "/v1.45/services/create", spec(name, node, port));
        for (JsonObject each :
                api.send("GET", "/v1.45/services/" + name, "").objects("Endpoint", "VirtualIPs")) {
            if (text(each, "NetworkID").equals(network)) {
                virtual.put(name, text(each, "Addr").replaceFirst("/.*", ""));
            }
        }
    }

    private void awaitSingleTask(String service) throws InterruptedException {
        String path =
                "tasks?filters="
                        + URLEncoder.encode(
                                "{\"service\":[\"" + service + "\"]}", StandardCharsets.UTF_8);
        Operator.becomes(
                "the tasks of " + service,
                () ->
                        list(path).stream()
                                .map(task -> text(task, "Status", "State"))
                                .filter(state -> !state.equals("shutdown"))
                                .toList(),
                List.of("running"));
    }

    private List<JsonObject> list(String path) {
        try {
            return api.list("/v1.45/" + path);
        } catch (IOException | SimulationFailed e) {
            throw new AssertionError(e);
        }
    }

    static String text(JsonObject json, String... path) {
        return Objects.requireNonNull(json.find(path), () -> String.join(".", path)).toString();
    }

    // ---- traffic ----

    private ProcessHandle process(String service) {
        String[] arguments = {script.toString(), "serve", service};
        return nodes.values().stream()
                .flatMap(NamespaceNode::processes)
                .filter(each -> Arrays.equals(arguments, each.info().arguments().orElse(null)))
                .findFirst()
                .orElseThrow();
    }

    private Process launch(String from, String mode, String host, int port) throws IOException {
        var command = new ArrayList<String>();
        if (!from.equals(OUTSIDE)) {
            command.addAll(
                    List.of(
                            "nsenter",
                            "-t",
                            Long.toString(process(from).pid()),
                            "--net",
                            "--mount"));
        }
        command.addAll(
                List.of("/usr/bin/python3", script.toString(), mode, host, Integer.toString(port)));
        clients.add(new ProcessBuilder(command).redirectErrorStream(true).start());
        return clients.getLast();
    }

    private String call(String from, String mode, String host, int port) {
        try {
            return launch(from, mode, host, port).inputReader().readLine();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Process begin(String from, String mode, String host, int port) throws IOException {
        Process client = launch(from, mode, host, port);
        assertThat(client.inputReader().readLine())
                .as("%s to %s", from, host)
                .doesNotStartWith("failed");
        return client;
    }

    private static void finish(List<Process> traffic, String expected) throws IOException {
        var results = new ArrayList<String>();
        for (Process client : traffic) {
            client.getOutputStream().close();
            results.add(client.inputReader().readLine());
        }
        assertThat(results).allMatch(result -> result.startsWith(expected));
    }
}
