package belt.cli.fake;

import belt.core.codec.RecordCodec;
import belt.core.json.JsonObject;
import belt.model.ContainerFeatures;
import belt.model.MinimumVersion;
import belt.model.deploy.Report;
import belt.model.drain.Drain;
import belt.model.drain.DrainRequest;
import belt.model.kernel.KernelOrder;
import belt.model.kernel.KernelStatus;
import belt.model.kernel.KernelValue;
import belt.model.state.OperationRecord;
import belt.pki.OperatorCa;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/// Canned answers for the nodes node1 (leads), node2 (a worker) and node3 (in no cluster) at 127.99.0.1 to 3, where the
/// provider `fake` has its machines. It knows the services `web` and `monitor_grafana`, and the node `mg1`, which waits to be accepted, and
/// records requests for changes without carrying them out. It has none of a cluster's rules: it serves tests of what belt sends and
/// prints. What a command does to a cluster is tested on a real one.
public final class CannedApi implements AutoCloseable {
    private static final String WEB =
            """
            {"ID":"s1","Version":{"Index":7},"Spec":{"Name":"web","Labels":{"com.docker.stack.namespace":"old"},"TaskTemplate":{"ContainerSpec":{"Image":"hello:1",
            "Env":["MODE=slow"]}},"Mode":{"Replicated":{"Replicas":2}}},"PreviousSpec":{"Name":"web","TaskTemplate":
            {"ContainerSpec":{"Image":"hello:0"}},"Mode":{"Replicated":{"Replicas":2}}},"Endpoint":{}}\
            """;

    private static final String GRAFANA =
            """
            {"ID":"s9","Version":{"Index":8},"Spec":{"Name":"monitor_grafana","Labels":{"com.docker.stack.namespace":"monitor"},
            "TaskTemplate":{"ContainerSpec":{"Image":"grafana"}},"Mode":{"Replicated":{"Replicas":1}}},"Endpoint":{},
            "ServiceStatus":{"RunningTasks":1,"DesiredTasks":1}}\
            """;

    private static final String TASK =
            """
            {"ID":"t1","ServiceID":"s1","Slot":1,"NodeID":"n1","DesiredState":"running","Spec":{"ContainerSpec":{"Image":"hello:1"}},
            "Status":{"State":"running","Timestamp":"2026-05-04T10:00:00Z","ContainerStatus":{"ContainerID":"c0ffee"},
            "PortStatus":{"Ports":[{"Protocol":"tcp","TargetPort":80,"PublishedPort":8080,"PublishMode":"host"}]}}}\
            """;

    private volatile CannedReleases releases = new CannedReleases();
    private volatile String lastDrain = "[]";
    private final List<HttpsServer> servers = new ArrayList<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<String> changes = new ArrayList<>();
    private final Map<String, String> answers = new LinkedHashMap<>();
    private final Map<Integer, String> standings = new ConcurrentHashMap<>();
    private final Set<Integer> leaderless = ConcurrentHashMap.newKeySet();

    /// One whose client has exited.
    private static final OperationRecord OPERATION =
            new OperationRecord(
                    OperationRecord.State.RUNNING,
                    "",
                    "belt restart node2",
                    Instant.parse("2026-05-04T10:00:00Z"),
                    Instant.parse("2026-05-04T10:00:00Z"),
                    "");

    private CannedApi() {
        String nodes =
                "[" + node("n1", "node1", "manager") + "," + node("n2", "node2", "worker") + "]";
        answers.put("/nodes", nodes);
        for (String name : List.of("n1", "node1")) {
            answers.put("/nodes/" + name, node("n1", "node1", "manager"));
        }
        for (String name : List.of("n2", "node2")) {
            answers.put("/nodes/" + name, node("n2", "node2", "worker"));
        }
        answers.put("/services", "[" + WEB + "," + GRAFANA + "]");
        answers.put("/services/web", WEB);
        answers.put("/services/s1", WEB);
        answers.put("/services/s9", GRAFANA);
        answers.put(
                "/networks",
                """
                [{"Id":"o1","Name":"spare","Scope":"swarm","Driver":"overlay","IPAM":{"Config":[{"Subnet":"10.1.0.0/24"}]}}]\
                """);
        for (String path : List.of("/secrets", "/configs")) {
            answers.put(path, "[{\"ID\":\"f2\",\"Spec\":{\"Name\":\"spare\"}}]");
        }
        answers.put("/tasks", "[" + TASK + "]");
        answers.put("/tasks/t1", TASK);
        answers.put("/services/s1/logs", "");
        answers.put("/belt/v1/services/s1/placement", "[]");
        answers.put(
                "/swarm",
                """
                {"ID":"c1","JoinTokens":{"Worker":"w","Manager":"m"},"TLSInfo":{"TrustRoot":"ROOT"},
                "Spec":{"Labels":{}}}\
                """);
        answers.put(
                "/belt/v1/resources/" + OperationRecord.KIND.name(),
                """
                [{"Name":"7","Version":1,"CreatedAt":"2026-05-04T10:00:00Z","UpdatedAt":"2026-05-04T10:00:00Z","Payload":"%s"}]\
                """
                        .formatted(
                                Base64.getEncoder()
                                        .encodeToString(
                                                OperationRecord.KIND
                                                        .encode("7", OPERATION)
                                                        .payload()
                                                        .toArray())));
        answers.put(
                "/belt/v1/waiting",
                "[{\"ID\":\"n9\",\"Name\":\"node3\",\"Addr\":\"127.99.0.3\",\"From\":\"127.99.0.3\",\"Key\":\"ab\"}]");
        answers.put(
                "/belt/v1/operators",
                """
                [{"Serial":"1f","Name":"bob","Role":"deploy","Made":"2026-05-04T10:00:00Z","Expires":"2126-05-04T10:00:00Z","Revoked":""}]\
                """);
        answers.put("/belt/v1/logs", "");
        answers.put(
                "/belt/v1/problems",
"""
{"Problems":[{"Kind":"job-failed","Subject":"report","Owner":"report","Message":"job report failed","Command":"belt why report","Since":"2026-05-04T10:00:00Z"}]}
""");

        answers.put(
                "/belt/v1/container-features",
                JsonObject.empty()
                        .put(ContainerFeatures.CURRENT.supported(), "Features")
                        .toString());
        answers.put(
                "/belt/v1/images",
"""
[{"Digest":"sha256:%s","Names":["belt.internal/shop:1"],"Architecture":"amd64","Size":4096,"Copies":2,"Services":["web"]}]\
"""
                        .formatted("1".repeat(64)));
        answers.put(
                "/belt/v1/claims",
                """
                [{"Volume":"data","Version":4,"NodeID":"n1","Hostname":"node1"},{"Volume":"spare","Version":5,"NodeID":"n8","Hostname":"gone"}]\
                """);
        answers.put(
                "/belt/v1/overview",
                """
                {"Nodes":[{"ID":"n1","Name":"node1","State":"ready","Availability":"active","Manager":"leader","Running":1}],
                "Services":[{"ID":"s1","Name":"web","Mode":"replicated","Running":1,"Desired":2,
                 "Ports":[{"Published":8080,"Target":80,"Protocol":"tcp"}]}],"Samples":[],
                 "Routes":[{"URL":"http://web.test/","Host":"web.test","Path":"/","Service":"web"}],"Volumes":[{"Name":"data","Node":"node1"}]}\
                """);
        answers.put(
                "/belt/v1/balance",
                """
                {"Moves":[{"TaskID":"t1","Service":"web","Slot":1,"From":"node1","To":"node2"}],"Fixed":{}}\
                """);
        answers.put(
                "/belt/v1/usage",
                """
                [{"Name":"web","Running":2,"Measured":1,"NanoCPUs":250000000,"MemoryBytes":1048576,"Min":1,"Max":4}]\
                """);
        answers.put(
                "/belt/v1/volume-usage",
                """
                [{"Name":"data","SizeBytes":1048576,"SizeAgeSeconds":0,"FreeBytes":1073741824}]\
                """);
        answers.put("/belt/v1/reserved-ports", "{}");

        answers.put("/belt/v1/sessions/missing", "{}");
        answers.put("/belt/v1/trial", "{}");
        answers.put("/belt/v1/volume-backups", "[]");
        answers.put("/belt/v1/node-volumes", "[]");
        answers.put("/belt/v1/node-volumes/live", "[{\"NodeID\":\"n1\"},{\"NodeID\":\"n2\"}]");
        answers.put("/events", "");
        String spec = WEB.substring(WEB.indexOf("\"Spec\":") + 7, WEB.indexOf(",\"PreviousSpec\""));
        answers.put(
                "/belt/v1/history",
                """
                [{"Number":1,"At":"2026-05-04T10:00:00Z","Author":"ada","Command":"belt service scale web=2","Kind":"service",
                "ID":"s1","Name":"web","Before":%s,"After":%s},
                 {"Number":2,"At":"2026-05-04T10:00:00Z","Author":"ada","Command":"belt stack deploy old","Deployment":"deploy old d1","Kind":"secret",
                  "ID":"f1","Name":"word","Before":{"Name":"word"},"After":{"Name":"word"}}]\
                """
                        .formatted(spec.replace("\"Replicas\":2", "\"Replicas\":1"), spec));
        answers.put("/belt/v1/backup", "the cluster's state");
        answers.put("/info", "{\"Name\":\"node1\"}");
        answers.put("/version", "{\"Version\":\"28.0\"}");
    }

    private static String node(String id, String name, String role) {
        String manager =
                role.equals("manager")
                        ? ",\"ManagerStatus\":{\"Leader\":true,\"Reachability\":\"reachable\"}"
                        : "";
        return """
        {"ID":"%s","Version":{"Index":3},"Spec":{"Role":"%s","Availability":"active","Labels":{"on":"%s"}},"Description":{"Hostname":"%s","BeltFeatures":["kernel-settings"],"BeltRoutes":true,"BeltVolumes":true,"TLSInfo":{"TrustRoot":"ROOT"}},
        "Status":{"State":"ready"}%s}\
        """
                .formatted(id, role, name, name, manager);
    }

    /// The TLS of the three nodes, which any number of starts may share.
    ///
    /// @param ca the cluster's operator CA
    public static List<SSLContext> certify(OperatorCa ca)
            throws IOException, GeneralSecurityException {
        return List.of(
                context(ca, "127.99.0.1"), context(ca, "127.99.0.2"), context(ca, "127.99.0.3"));
    }

    /// Starts it.
    ///
    /// @param tls from {@link #certify}
    public static CannedApi start(List<SSLContext> tls) throws IOException {
        var api = new CannedApi();
        int port = 0;
        for (int number = 1; number <= 3; number++) {
            String address = "127.99.0." + number;
            var server =
                    HttpsServer.create(
                            new InetSocketAddress(InetAddress.ofLiteral(address), port), 0);
            server.setHttpsConfigurator(new HttpsConfigurator(tls.get(number - 1)));
            int which = number;
            server.createContext("/", exchange -> api.answer(exchange, which));
            server.setExecutor(api.threads);
            server.start();
            port = server.getAddress().getPort();
            api.servers.add(server);
        }
        return api;
    }

    private static SSLContext context(OperatorCa ca, String address)
            throws GeneralSecurityException, IOException {
        var pair = OperatorCa.newKeyPair();
        var chain =
                ca.server(pair.getPublic(), "node", List.of(address))
                        .chain()
                        .toArray(Certificate[]::new);
        var store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setKeyEntry("node", pair.getPrivate(), new char[0], chain);
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        var context = SSLContext.getInstance("TLSv1.3");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    /// Closes a node's port.
    public void stop(int node) {
        servers.get(node - 1).stop(0);
    }

    /// For `BELT_API_PORT`.
    public int port() {
        return servers.getFirst().getAddress().getPort();
    }

    /// Makes a node a manager that knows a leader, or none.
    public void manager(int node, boolean knowsLeader) {
        standings.put(node, "active/manager");
        if (!knowsLeader) {
            leaderless.add(node);
        }
    }

    /// Adds the job that backs up the volume `data`. Its last run has completed.
    public void backUpData() {
        String job =
                """
                {"ID":"s7","Version":{"Index":9},"Spec":{"Name":"data-backup","Labels":{"belt.backup-of":"data","belt.claims":"data"},
                "TaskTemplate":{"Runtime":"belt/exec","ContainerSpec":{"Args":["sh","-c","","backup","data","/backups","0","web",""]}},
                "Mode":{"ReplicatedJob":{"TotalCompletions":1}}},"Endpoint":{},"JobStatus":{"JobIteration":{"Index":1}}}\
                """;
        answers.put("/services", "[" + WEB + "," + GRAFANA + "," + job + "]");
        answers.put("/services/s7", job);
        answers.put("/services/data-backup", job);
        answers.put("/belt/v1/services/s7/placement", "[]");
    }

    /// Gives a node one more label.
    public void label(String node, String key, String value) {
        String own = "\"Labels\":{\"on\":\"" + node + "\"";
        changeNodes(own, own + ",\"" + key + "\":\"" + value + "\"");
    }

    private void changeNodes(String text, String by) {
        answers.replaceAll(
                (path, answer) -> path.startsWith("/nodes") ? answer.replace(text, by) : answer);
    }

    /// Gives node2 the role of a manager, and never a vote.
    public void promoteNode2() {
        changeNodes("\"Role\":\"worker\"", "\"Role\":\"manager\"");
        manager(2, false);
    }

    /// Marks node2 as down, with this message from the leader.
    public void loseNode2(String message) {
        for (String name : List.of("n2", "node2")) {
            answers.computeIfPresent(
                    "/nodes/" + name, (_, node) -> node.replace("\"ready\"", "\"down\""));
        }
        answers.computeIfPresent(
                "/nodes",
                (_, nodes) -> {
                    int at = nodes.lastIndexOf("\"ready\"");
                    return nodes.substring(0, at)
                            + "\"down\",\"Message\":\""
                            + message
                            + "\""
                            + nodes.substring(at + "\"ready\"".length());
                });
    }

    /// The requests for changes, `POST /nodes/n2/update`, since the last call.
    public synchronized List<String> takeChanges() {
        List<String> taken = List.copyOf(changes);
        changes.clear();
        return taken;
    }

    /// Discards what commands have stored.
    public void resetReleases() {
        releases = new CannedReleases();
    }

    private void answer(HttpExchange exchange, int node) throws IOException {
        String method = exchange.getRequestMethod();
        String path = exchange.getRequestURI().getPath();
        String usual = node == 1 ? "active/manager" : node == 2 ? "active/worker" : "inactive";
        String standing = standings.getOrDefault(node, usual);
        if (path.startsWith("/belt/v1/images/")) {
            storeImage(exchange);
            return;
        }
        if (path.startsWith(CannedReleases.PATH)) {
            if (!method.equals("GET")) {
                synchronized (this) {
                    changes.add(method + " " + path);
                }
            }
            reply(
                    exchange,
                    200,
                    releases.respond(method, path, exchange.getRequestBody().readAllBytes()));
            return;
        }
        byte[] body = exchange.getRequestBody().readAllBytes();
        if (path.equals("/belt/v1/drains")) {
            lastDrain = finishedDrain(body);
        }
        if (method.equals("GET")
                && (path.startsWith("/belt/v1/deployments/") || path.equals("/belt/v1/waits"))) {
            byte[] report =
                    RecordCodec.of(Report.class)
                            .encode(new Report(Report.Stage.SUCCEEDED, true, List.of(), null));
            reply(
                    exchange,
                    200,
                    "[{\"Payload\":\"" + Base64.getEncoder().encodeToString(report) + "\"}]");
            return;
        }
        if (method.equals("GET") && path.equals("/belt/v1/resources/drain")) {
            reply(
                    exchange,
                    200,
                    "prefix=".equals(exchange.getRequestURI().getQuery()) ? "[]" : lastDrain);
            return;
        }
        // Commands then use the local directory alone, and the docker CLI.
        if (path.startsWith("/belt/v1/mirror") || path.startsWith("/belt/v1/containers/")) {
            reply(exchange, 404, "{\"message\":\"page not found\"}");
        } else if (path.equals("/belt/v1/sessions/query")) {
            reply(exchange, 200, kernelPreviews(body));
        } else if (path.equals("/belt/v1/preview")) {
            reply(exchange, 200, "{}");
        } else if (!method.equals("GET")) {
            synchronized (this) {
                changes.add(method + " " + path);
            }
            String made =
                    path.equals("/belt/v1/alerts/test")
                            ? "{\"Errors\":{\"ops\":\"\"}}"
                            : "{\"ID\":\"s2\",\"Id\":\"n2\"}";
            reply(
                    exchange,
                    200,
                    List.of("/swarm/init", "/belt/v1/restore").contains(path) ? "\"n3\"" : made);
        } else if (path.equals("/_ping")) {
            exchange.getResponseHeaders().set("Swarm", standing);
            exchange.getResponseHeaders().set("Belt-Version", MinimumVersion.TEXT);
            if (leaderless.contains(node)) {
                exchange.getResponseHeaders().set("Belt-Leader", "none");
            }
            reply(exchange, 200, "OK");
        } else if (path.equals("/belt/v1/node")) {
            String[] words = (standing + "/").split("/", -1);
            reply(
                    exchange,
                    200,
                    """
                    {"NodeID":"%s","Addr":"127.99.0.%d","State":"%s","Role":"%s","Managers":[{"Addr":"127.99.0.1:2377"}]}\
                    """
                            .formatted(node == 3 ? "" : "n" + node, node, words[0], words[1]));
        } else if (path.startsWith("/belt/v1/diagnosis/services/")) {
            reply(exchange, 200, CannedDiagnosis.forwarding());
        } else if (path.startsWith("/belt/v1/diagnosis")) {
            reply(
                    exchange,
                    200,
                    path.endsWith("/probe")
                            ? CannedDiagnosis.paths()
                            : CannedDiagnosis.facts(node, isRepaired()));
        } else if (path.equals("/tasks")
                && String.valueOf(exchange.getRequestURI().getQuery())
                        .matches(".*\"node\":\\W*n2\\W*(true)?\\W*(&grouped=1)?")) {
            reply(exchange, 200, "[]");
        } else if (answers.containsKey(path)) {
            reply(exchange, 200, answers.get(path));
        } else {
            reply(exchange, 404, "{\"message\":\"no such thing: " + path + "\"}");
        }
    }

    /// The answers to relayed queries. Only those about kernels get one: each has a value that is too low.
    private static String kernelPreviews(byte[] body) {
        var low =
                new KernelValue(
                        "net.core.somaxconn", "128", "4096", KernelValue.State.DIFFERS, false, "");
        String status = new KernelStatus(0, List.of(low), false, true, "").encode();
        List<String> queries = new String(body, StandardCharsets.UTF_8).lines().toList();
        return IntStream.range(0, queries.size())
                .filter(index -> queries.get(index).contains(KernelOrder.STATUS))
                .mapToObj(index ->
                        "{\"Index\":%d,\"Status\":200,\"Body\":\"%s\"}".formatted(index, status))
                .collect(Collectors.joining(",", "[", "]"));
    }

    /// The list of resources in which a requested drain has succeeded.
    private static String finishedDrain(byte[] body) throws IOException {
        DrainRequest request =
                RecordCodec.of(DrainRequest.class)
                        .decode(Base64.getDecoder().decode(JsonObject.parse(body).text("Payload")));
        var drain =
                new Drain(
                        request.purpose(),
                        "",
                        "",
                        request.timeout(),
                        List.of(),
                        Drain.State.DONE,
                        Instant.EPOCH,
                        request.nodes().stream()
                                .map(id -> Drain.Member.of(id, id.value()).at(Drain.Stage.EMPTY))
                                .toList(),
                        "",
                        List.of(),
                        List.of(),
                        "");
        return """
        [{"Name":"%s","Version":1,"CreatedAt":"2026-05-04T10:00:00Z","UpdatedAt":"2026-05-04T10:00:00Z","Payload":"%s"}]\
        """
                .formatted(
                        request.name(),
                        Base64.getEncoder()
                                .encodeToString(RecordCodec.of(Drain.class).encode(drain)));
    }

    /// The head comes before the request's body.
    private void storeImage(HttpExchange exchange) throws IOException {
        synchronized (this) {
            changes.add("POST " + exchange.getRequestURI().getPath());
        }
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().flush();
        exchange.getRequestBody().readAllBytes();
        exchange.getResponseBody()
                .write(
                        ("{\"Digest\":\"sha256:" + "1".repeat(64) + "\"}")
                                .getBytes(StandardCharsets.UTF_8));
        exchange.close();
    }

    private synchronized boolean isRepaired() {
        return changes.contains("POST /belt/v1/diagnosis/repair");
    }

    private static void reply(HttpExchange exchange, int status, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    @Override
    public void close() {
        servers.forEach(server -> server.stop(0));
        threads.close();
    }

    @Override
    public String toString() {
        return servers.stream()
                .map(server -> server.getAddress().toString())
                .collect(Collectors.joining(", "));
    }
}
