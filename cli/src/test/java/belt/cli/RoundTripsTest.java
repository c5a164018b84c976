package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import belt.cli.hosts.DistantLink;
import belt.daemon.testkit.TestNode;
import belt.http.testkit.ScriptedEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Everyday commands take few sequential round trips, and as many for twenty services as for two.
@Tag("slow")
class RoundTripsTest {
    private static final String PING = "GET /_ping";

    /// The requests that are sent for each web service. They must be in flight together, and then count as one round trip.
    private static final Pattern CONCURRENT =
            Pattern.compile("^POST /secrets|^GET /distribution|route-probe$");

    private static final String PAIR =
            """
            web#:
              IMAGE
              depends_on: [task#]
              secrets: [key#]
              configs: [conf#]
              volumes: ["data#:/data", "./file:/file:ro", "./dir#:/dir", "/srv/web#:/srv:ro"]
              deploy: {update_config: {monitor: 1ms}}
              x-belt: {routes: [{host: web#.test, port: 80, https: false}]}
            task#:
              build: app
              deploy: SETTINGS
            """;

    private static final String NEAR_AND_FAR =
            """
            near#:
              image: registry.invalid/web
              environment: [A=1]
              deploy: {placement: {constraints: [node.hostname==node1]}}
            far#:
              image: registry.invalid/web
              environment: [A=1]
              deploy: {placement: {constraints: [node.hostname==node2]}}
            """;

    /// Both a process and a container.
    private static final String ENGINE_OBJECT =
            """
            {"Id": "e", "ExitCode": 3, "State": {"Running": true, "Health": {"Status": "healthy"}}}\
            """;

    @SuppressWarnings("NullAway.Init") // each test starts its own
    @AutoClose
    private HostedCluster cluster;

    private void startAlone() throws Exception {
        cluster = HostedCluster.startAlone();
        StoredBuilds.enable(cluster);
        cluster.hosts().nodes().tasks().exit(task -> task.spec().job(), 0);
        write("app/Dockerfile", "FROM scratch\nCOPY Dockerfile /\n");
    }

    @Test
    void ofAStack() throws Exception {
        startAlone();
        writeClusterFile("compose: compose.yaml");
        compare(
                pair("image: registry.invalid/web#", "{mode: replicated-job}"),
                // The registry does not exist.
                "stack deploy --resolve-image never shop",
                "up",
                "stack deploy shop",
                "stack deploy -d shop");
    }

    /// Without jobs, which `compose up` runs again.
    @Test
    void ofAProject() throws Exception {
        startAlone();
        writeClusterFile("project: .");
        compare(
                pair("build: app", "{mode: global, update_config: {monitor: 1ms}}"),
                "up",
                "compose up --wait",
                "compose up -d");
    }

    /// The secrets are compared on connections of their own.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "10 | volumes: ['data#:/data']",
                "11 | secrets: [key#], volumes: ['data#:/data']"
            })
    void ofAChangedProject(int limit, String settings) throws Exception {
        startAlone();
        String service = "web#: {build: app, " + settings + ", environment: [A=%d]}";
        for (int count : List.of(2, 20)) {
            writeProject(count, service.formatted(0));
            StoredBuilds.store(cluster, 1);
            cluster.belt("compose up -d");

            var edits = new AtomicInteger();

            within(
                    limit,
                    0,
                    "compose up -d",
                    () -> writeProject(count, service.formatted(edits.incrementAndGet())));
        }
    }

    @Test
    void ofEverydayCommands() throws Exception {
        cluster = HostedCluster.start(2, "swarm join node1 node2");
        Path socket = cluster.folder().resolve("engine");
        for (String name : List.of("node1", "node2")) {
            TestNode node = cluster.hosts().nodes().node(name);
            node.stop();
            node.machine().engineSocket(socket);
            node.start();
        }
        cluster.hosts().nodes().awaitReady();
        try (var _ = ScriptedEngine.start(socket, RoundTripsTest::playEngine)) {
            writeProject(10, NEAR_AND_FAR);
            cluster.belt("compose up -d --pull never");

            assertThat(within(4, 0, "compose ps").out.lines())
                    .hasSize(21)
                    .filteredOn(line -> line.contains("running (healthy)"))
                    .hasSize(20);
            assertThat(within(4, 0, "compose logs").out)
                    .contains("shop_near0.1.", "shop_far9.1.", "@node2");
            assertThat(within(4, 0, "logs shop_far0").out).contains("shop_far0.1.");
            assertThat(within(5, 0, "logs shop").out).contains("shop_far9.1.");
            assertThat(within(4, 3, "exec shop_near0 date").out).isEqualTo("noon\n");
            assertThat(within(4, 3, "compose exec -T near0 date").out).isEqualTo("noon\n");
            // Another node than the manager takes a TCP and a TLS handshake of its own.
            assertThat(within(6, 3, "compose exec -T far0 date").out).isEqualTo("noon\n");

            writeProject(10, NEAR_AND_FAR.replace("A=1", "A=2"));
            assertThat(within(4, 0, "compose up -d --pull never --plan").out).contains("shop_far9");
        }
    }

    /// Runs a command across a {@link DistantLink}, and repeats it if a busy machine may have raised the count.
    private BeltRun within(int limit, int exit, String command) throws IOException {
        return within(limit, exit, command, () -> {});
    }

    private interface Edit {
        void run() throws IOException;
    }

    private BeltRun within(int limit, int exit, String command, Edit before) throws IOException {
        for (int attempt = 1; ; attempt++) {
            before.run();
            try (var link = new DistantLink(cluster.hosts())) {
                BeltRun run = cluster.operator();
                run.env.put("BELT_API_PORT", Integer.toString(link.port()));
                run.belt(exit, HostedCluster.words(command));
                int trips = link.roundTrips();
                System.out.printf("belt %s: %d round trips with TCP and TLS%n", command, trips);
                if (trips <= limit || attempt == 4) {
                    assertThat(trips).as(command).isBetween(3, limit);
                    return run;
                }
            }
        }
    }

    /// Containers are healthy, and a process prints a line and exits with 3.
    private static void playEngine(String head, ScriptedEngine.Connection engine)
            throws IOException {
        Matcher length = Pattern.compile("(?i)content-length: (\\d+)").matcher(head);
        engine.read(length.find() ? Integer.parseInt(length.group(1)) : 0);
        if (head.contains("/exec/e/start ")) {
            engine.send(
                    "HTTP/1.1 101 UPGRADED\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n\r\n\1\0\0\0\0\0\0\5noon\n");
            return;
        }
        String body =
                head.contains("/containers/") || head.contains("/exec/") ? ENGINE_OBJECT : "[]";
        engine.send(
                "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: "
                        + body.length()
                        + "\r\n\r\n"
                        + body);
    }

    @Test
    void aListingDoesNotWaitForAnEngineThatHangs() throws Exception {
        startAlone();
        writeProject(2, "web#: {build: app}");
        StoredBuilds.store(cluster, 1);
        cluster.belt("compose up -d");
        var thawed = new CompletableFuture<Void>();
        cluster.hosts()
                .observe(request -> {
                    if (request.startsWith("GET /containers/")) {
                        thawed.join();
                    }
                });
        BeltRun run = cluster.operator();
        run.env.remove("BELT_TIMEOUT");
        try {
            assertTimeoutPreemptively(
                    Duration.ofMinutes(2), () -> run.belt(0, "compose", "ps", "-q"));
        } finally {
            thawed.complete(null);
        }
        assertThat(run.out).hasLineCount(2);
    }

    private static String pair(String image, String settings) {
        return PAIR.replace("IMAGE", image).replace("SETTINGS", settings);
    }

    private void compare(String pair, String... commands) throws IOException {
        var ofTwo = new HashMap<String, List<String>>();
        for (int pairs : List.of(1, 10)) {
            writeProject(pairs, pair);
            StoredBuilds.store(cluster, 1);
            cluster.belt(commands[0]);
            if (pairs == 1 && !commands[0].equals("up")) {
                cluster.belt("up"); // the first one stores the keys of the machines
            }
            for (String command : commands) {
                List<String> trips = roundTrips(command, pairs);
                System.out.printf(
                        "belt %s, %d services: %d requests%n", command, 2 * pairs, trips.size());
                assertThat(trips)
                        .as(command)
                        .isNotEmpty()
                        .containsExactlyInAnyOrderElementsOf(
                                ofTwo.computeIfAbsent(command, _ -> trips));
            }
        }
    }

    private List<String> roundTrips(String command, int pairs) {
        var trips = new CopyOnWriteArrayList<String>();
        var barriers = new ConcurrentHashMap<String, CyclicBarrier>();
        cluster.hosts()
                .observe(request -> {
                    Matcher concurrent = CONCURRENT.matcher(request);
                    boolean container = request.startsWith("GET /containers/");
                    if (!container && !concurrent.find()) {
                        trips.add(request);
                        return;
                    }
                    try {
                        barriers.computeIfAbsent(
                                        container ? "GET /containers" : concurrent.group(),
                                        kind ->
                                                new CyclicBarrier(
                                                        container ? 2 * pairs : pairs,
                                                        () -> trips.add(kind)))
                                .await(20, TimeUnit.SECONDS);
                    } catch (InterruptedException | BrokenBarrierException | TimeoutException _) {
                        trips.add(request);
                    }
                });
        BeltRun run = cluster.belt(command);
        cluster.hosts().observe(_ -> {});
        assertThat(run.out).as(command + "\n" + run.err).contains("nothing to do");
        // The number of pings depends on the elapsed time.
        assertThat(Collections.frequency(trips, PING)).as("pings of " + command).isLessThan(20);
        trips.removeIf(PING::equals);
        return trips;
    }

    private void writeClusterFile(String application) throws IOException {
        write(
                "belt.yaml",
                "cluster: demo\nprovider: hosted\nmachines: [{name: node1, role: manager, size: 512mb}]\n"
                        + application);
    }

    private void writeProject(int pairs, String pair) throws IOException {
        write("file", "content");
        var text = new StringBuilder("name: shop\n");
        Map.of(
                        "services",
                        pair,
                        "secrets",
                        "key#: {file: ./file}",
                        "configs",
                        "conf#: {file: ./file}",
                        "volumes",
                        "data#: {}")
                .forEach((section, entry) -> {
                    text.append(section).append(":\n");
                    IntStream.range(0, pairs)
                            .forEach(i ->
                                    text.append(entry.replace("#", Integer.toString(i)).indent(2)));
                });
        for (int i = 0; i < pairs; i++) {
            write("dir" + i + "/app.conf", "setting");
        }
        write("compose.yaml", text.toString());
    }

    private void write(String name, String text) throws IOException {
        Path file = cluster.folder().resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
