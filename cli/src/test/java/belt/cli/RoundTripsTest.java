package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A deployment without changes takes as many round trips for twenty services as for two.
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

    @AutoClose private HostedCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = HostedCluster.startAlone();
        StoredBuilds.enable(cluster);
        cluster.hosts().nodes().tasks().exit(task -> task.spec().job(), 0);
        write("file", "content");
        write("app/Dockerfile", "FROM scratch\nCOPY Dockerfile /\n");
    }

    @Test
    void ofAStack() throws IOException {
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
    void ofAProject() throws IOException {
        writeClusterFile("project: .");
        compare(
                pair("build: app", "{mode: global, update_config: {monitor: 1ms}}"),
                "up",
                "compose up --wait",
                "compose up -d");
    }

    @Test
    void ofListingAProject() throws IOException {
        writeProject(20, "web#: {build: app}");
        StoredBuilds.store(cluster, 1);
        cluster.belt("compose up -d");
        var requests = new CopyOnWriteArrayList<String>();
        cluster.hosts().observe(requests::add);

        assertThat(cluster.belt("compose ps -q").out).hasLineCount(20);

        // The requests for the containers are concurrent.
        requests.removeIf(
                request -> request.equals(PING) || request.startsWith("GET /containers/"));
        assertThat(requests).hasSize(5);
    }

    @Test
    void aListingDoesNotWaitForAnEngineThatHangs() throws IOException {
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
                        "belt %s, %d services: %d round trips%n", command, 2 * pairs, trips.size());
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
