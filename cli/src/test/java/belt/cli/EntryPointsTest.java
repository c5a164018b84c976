package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.daemon.testkit.TestNode;
import belt.model.Dialect;
import belt.model.ServiceSpec;
import belt.model.route.ProxyLabels;
import belt.model.state.StackReleases;
import belt.operations.applications.project.DeployedProject;
import belt.spec.json.SpecCodec;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// For generated projects, all commands that deploy one dialect plan the same steps and refuse the same files, without changing anything.
/// `-Dbelt.seeds=N` runs more seeds.
@Tag("slow")
class EntryPointsTest {
    /// Services that must be refused, by a part of the expected message.
    private static final Map<String, String> FLAWS =
            Map.of(
                    "image.not-pulled", "{image: '127.0.0.1:1/missing'}",
                    "has no image", "{image: belt.internal/missing}",
                    "already published by other",
                            "{image: belt.internal/app:1, ports: ['7999:80']}",
                    "stop_signal", "{image: belt.internal/app:1, stop_signal: NONSENSE}",
                    "too-many-tasks",
                            "{image: belt.internal/app:1, deploy: {replicas: 900000000}}");

    /// @param key the line of `belt.yaml` that selects the Compose file
    private record Entry(String command, String key) {}

    private record Outcome(int exit, List<String> lines) {}

    @AutoClose private static HostedCluster cluster;

    @BeforeAll
    static void start() throws Exception {
        cluster = HostedCluster.startAlone();
        TestNode node = cluster.hosts().nodes().node("node1");
        node.stop();
        node.machine().keepingImages();
        node.start();
        cluster.hosts().nodes().awaitReady();
        cluster.await("the node stores images", () -> cluster.node("node1").keepsImages());
        cluster.hosts().nodes().tasks().exit(task -> task.spec().name().endsWith("_once"), 0);
        ServedWorld.push(cluster.operator(), cluster.folder(), "app:1", "null");
        ServedWorld.push(cluster.operator(), cluster.folder(), "app:2", "{\"/cache\": {}}");
        cluster.belt("service create -d --name other --publish 7999:80 hello");
    }

    static Stream<Arguments> projects() {
        return IntStream.rangeClosed(1, Integer.getInteger("belt.seeds", 1))
                .boxed()
                .flatMap(seed ->
                        Stream.of(Dialect.values()).map(dialect -> Arguments.of(dialect, seed)));
    }

    @ParameterizedTest(name = "{0}, seed {1}")
    @MethodSource("projects")
    void entryPointsAgree(Dialect dialect, int seed) throws IOException {
        String name = dialect.name().toLowerCase(Locale.ROOT) + seed;
        var random = new SplittableRandom(name.hashCode());
        List<Entry> entries =
                switch (dialect) {
                    case STACK ->
                            List.of(
                                    new Entry("up", "stack: compose.yaml"),
                                    new Entry("up", "compose: compose.yaml"),
                                    new Entry("stack deploy -d --prune " + name, ""));
                    case COMPOSE ->
                            List.of(
                                    new Entry("up", "project: ."),
                                    new Entry("compose up -d --remove-orphans", ""));
                };
        try {
            // Without ports, because belt up would wait for them to respond.
            write("compose.yaml", project(name, random, 1).replaceAll(" +(ports|x-belt):.*\n", ""));
            assertThat(agreed(entries, " --plan").lines())
                    .anyMatch(line -> line.startsWith("+ service"));
            // belt up removes only the services that it has created.
            deploy(entries.getFirst());
            awaitExit(name);
            assertThat(cluster.belt("up").out).contains("nothing to do");
            assertThat(
                            run(entries.getLast(), " --plan")
                                    .lines()
                                    .contains("~ service " + name + "_once"))
                    .as("only compose up repeats a completed container of an unchanged project")
                    .isEqualTo(dialect == Dialect.COMPOSE);

            String next = project(name, random, 2);
            List<Object> before = state();
            for (Map.Entry<String, String> flaw : new TreeMap<>(FLAWS).entrySet()) {
                write("compose.yaml", next + "  wrong: " + flaw.getValue() + "\n");
                Outcome refusal = agreed(entries, "");
                assertThat(refusal.exit()).as(flaw.getKey()).isNotZero();
                assertThat(refusal.lines()).anyMatch(line -> line.contains(flaw.getKey()));
                assertThat(state()).as(flaw.getKey()).isEqualTo(before);
            }

            write("compose.yaml", next);
            assertThat(agreed(entries, " --plan").lines()).contains("~ service " + name + "_s0");
            deploy(entries.getLast());
            awaitExit(name);
            assertThat(run(entries.getFirst(), " --plan").lines())
                    .noneMatch(line -> line.contains("service " + name + "_s"));
            List<Entry> rollbacks =
                    List.of(
                            new Entry("stack rollback " + name, ""),
                            new Entry("compose rollback", ""));
            assertThat(agreed(rollbacks, " --plan").lines()).contains("~ service " + name + "_s0");
        } finally {
            cluster.operator().run("stack", "rm", name);
        }
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("belt.seeds", 1));
    }

    /// The same two versions of a service, reached by deploying, by editing, and by going back.
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aChangeHasTheSameRisksThroughEveryCommand(int seed) throws IOException {
        var random = new SplittableRandom(seed);
        int chosen = seed == 1 ? 3 : random.nextInt(4);
        boolean data = (chosen & 1) != 0;
        boolean opens = (chosen & 2) != 0;
        String name = "risks" + seed;
        String project =
                """
                name: %s
                services:
                  web:
                    image: belt.internal/app:1
                    environment: {VERSION: %d}
                    volumes: ['/srv/%s:/data']
                    deploy: {replicas: 0}
                    x-belt: {routes: [{host: shop.test, port: 80, https: false%s}]}
                """;
        String safe = project.formatted(name, 1, "old", ", allow: [192.0.2.0/24]");
        String risky =
                project.formatted(
                        name, 2, data ? "new" : "old", opens ? "" : ", allow: [192.0.2.0/24]");
        String service = name + "_web";
        try {
            write("compose.yaml", risky);
            cluster.belt("compose up -d");
            ServiceSpec wanted = cluster.api().services().require(service).spec();
            write(
                    "objects.json",
                    "{\"services\": {\"%s\": %s}}"
                            .formatted(service, SpecCodec.SERVICE.toJson(wanted)));
            write("compose.yaml", safe);
            cluster.belt("compose up -d --accept-risk data-loss");
            write("compose.yaml", risky);
            List<Object> before = state();
            var expected = new TreeSet<String>();
            if (data) {
                expected.add(
                        "data-loss: "
                                + service
                                + " will no longer see its data in /data: it gets the node's /srv/new instead of the node's /srv/old, which is kept");
            }
            if (opens) {
                expected.add("expose: more clients access to shop.test/");
            }
            for (String command :
                    List.of(
                            "up",
                            "compose up -d",
                            "put -d objects.json",
                            "service update -d --env-add VERSION=2 "
                                    + (data
                                            ? "--mount-add type=bind,source=/srv/new,target=/data "
                                            : "")
                                    + (opens ? "--label-rm belt.route.1.allow " : "")
                                    + service,
                            "compose rollback -d",
                            "stack rollback -d " + name,
                            "service rollback -d " + service,
                            "undo -d")) {
                assertThat(risks(command)).as(command).isEqualTo(expected);
                if (!expected.isEmpty()) {
                    assertThat(run(new Entry(command, "project: ."), " -y").exit())
                            .as(command)
                            .isEqualTo(10);
                }
            }
            assertThat(state()).isEqualTo(before);
        } finally {
            cluster.operator().run("stack", "rm", name);
        }
    }

    /// Without the words that tell a rollback from a change.
    private static Set<String> risks(String command) throws IOException {
        writeClusterFile("project: .");
        return cluster.belt(command + " --plan")
                .err
                .lines()
                .filter(line -> line.contains("accepting the risk "))
                .map(line ->
                        line.replaceAll(
                                ".*accepting the risk |this gives |the rollback can give ", ""))
                .collect(Collectors.toSet());
    }

    @Test
    void aFilterOfTheLeaderAloneChangesThePlan() throws IOException {
        write(
                "compose.yaml",
                "name: filtered\nservices: {web: {image: 'belt.internal/app:1', deploy: {replicas: 2}}}\n");
        writeClusterFile("project: .");
        TestNode leader = cluster.hosts().nodes().node("node1");
        for (String command :
                List.of(
                        "up",
                        "compose up -d",
                        "stack deploy filtered",
                        "service create --name filtered_web --replicas 2 belt.internal/app:1")) {
            String plan = command.replaceFirst("( --name|$)", " --plan$1");
            assertThat(cluster.belt(plan).err).as(plan).doesNotContain("pending");
            leader.filterNodes(_ -> false);
            try {
                assertThat(cluster.belt(plan).err)
                        .as(plan)
                        .contains(
                                "2 tasks of service filtered_web would stay pending: no suitable node");
            } finally {
                leader.filterNodes(_ -> true);
            }
        }
    }

    private static void awaitExit(String name) {
        ServiceSummary once = cluster.api().services().require(name + "_once");
        cluster.await(
                once.name() + " has exited",
                () ->
                        DeployedProject.tasks(cluster.api(), once)
                                .anyMatch(task -> task.state().terminal()));
    }

    private static String project(String name, SplittableRandom random, int version)
            throws IOException {
        write("settings.conf", name + random.nextInt(2));
        var text =
                new StringBuilder(
                        """
                        name: %s
                        networks: {back: {}}
                        secrets: {key: {file: ./settings.conf}}
                        volumes: {data0: {}, data1: {}, data2: {}, data3: {}}
                        services:
                          once:
                            image: belt.internal/app:1
                            networks: [default, back]
                            secrets: [key]
                            deploy: {restart_policy: {condition: on-failure}, update_config: {monitor: 1ms}}
                        """
                                .formatted(name));
        int count = random.nextInt(2, 5);
        for (int i = 0; i < count; i++) {
            text.append(
                    "  s%d:\n    image: belt.internal/app:%d\n".formatted(i, random.nextInt(1, 3)));
            text.append("    environment: {VERSION: %d}\n".formatted(i == 0 ? version : 0));
            text.append("    deploy: {update_config: {monitor: 1ms}}\n");
            Stream.of(
                            "ports: ['%s800%d:80']"
                                    .formatted(random.nextBoolean() ? "" : "127.0.0.1:", i),
                            random.nextBoolean()
                                    ? "volumes: ['data" + i + ":/data']"
                                    : "volumes: ['./settings.conf:/settings.conf:ro']",
                            "networks: [back]",
                            "secrets: [key]",
                            "restart: always",
                            "x-belt: {routes: [{host: s" + i + ".test, port: 80, https: false}]}",
                            i == 0 ? "user: nobody" : "depends_on: [s" + random.nextInt(i) + "]")
                    .filter(_ -> random.nextBoolean())
                    .forEach(line -> text.append(line.indent(4)));
        }
        return text.toString();
    }

    private static List<Object> state() {
        ClusterClient api = cluster.api();
        return List.of(
                api.services().list().stream()
                        .map(ServiceSummary::spec)
                        .filter(spec -> !ProxyLabels.isProxy(spec.labels()))
                        .toList(),
                api.resources().list(StackReleases.KIND),
                api.system().history().size());
    }

    private static void deploy(Entry entry) throws IOException {
        // A generated update can remove a volume from a service.
        Outcome outcome = run(entry, " --accept-risk data-loss");
        assertThat(outcome.exit()).as("%s: %s", entry, outcome).isZero();
    }

    private static Outcome agreed(List<Entry> entries, String options) throws IOException {
        Outcome first = run(entries.getFirst(), options);
        for (Entry entry : entries.subList(1, entries.size())) {
            assertThat(run(entry, options))
                    .as(
                            "%s%s of%n%s",
                            entry,
                            options,
                            Files.readString(cluster.folder().resolve("compose.yaml")))
                    .isEqualTo(first);
        }
        return first;
    }

    /// The planned changes or the error, without the padding and the directory that only `belt up` adds.
    private static Outcome run(Entry entry, String options) throws IOException {
        writeClusterFile(entry.key());
        BeltRun run = cluster.operator();
        int exit = run.run(HostedCluster.words(entry.command() + options));
        return new Outcome(
                exit,
                Stream.concat(
                                run.out
                                        .lines()
                                        .filter(line ->
                                                line.matches("[-+~ ] .*")
                                                        && !line.contains("wait: ")),
                                run.err.lines().dropWhile(line -> !line.startsWith("belt: ")))
                        .map(line -> line.replace(cluster.folder() + "/", "").replaceAll(" +", " "))
                        .toList());
    }

    private static void writeClusterFile(String key) throws IOException {
        write(
                "belt.yaml",
                "cluster: demo\nprovider: hosted\nmachines: [{name: node1, role: manager, size: 512mb}]\n"
                        + key);
    }

    private static void write(String name, String text) throws IOException {
        Files.writeString(cluster.folder().resolve(name), text);
    }
}
