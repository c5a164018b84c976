package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import belt.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/// Plans that version 0.4.0 saved in {@link PlanWorld} still apply. After a change to that world, record them again with
/// `-Dbelt.released=$(dev/released ad95e2ffc)`.
@Tag("slow")
class ReleasedPlansTest {
    private static final Path RECORDED = Path.of("src/test/resources/plans-0.4.0.jsonl");

    /// These plans depend on a port, a key, the time or the path of a machine, so they are checked only while recording.
    private static final List<String> NOT_PORTABLE =
            List.of(
                    "machine env",
                    "monitor up",
                    "operator renew",
                    "apply",
                    "machine kill",
                    "machine restart",
                    "machine start",
                    "machine stop",
                    "restart",
                    "start",
                    "stop");

    private static final List<String> MORE_COMMANDS =
            List.of(
                    "stack deploy -d --resolve-image never -c rich.yaml rich",
                    "up rich-stack.yaml",
                    "up rich-project.yaml",
                    "up services.yaml");

    @TempDir private static Path folder;
    private static PlanWorld world;
    private static List<JsonObject> plans;

    @BeforeAll
    static void begin() throws IOException, GeneralSecurityException, InterruptedException {
        world = PlanWorld.in(Files.createDirectory(folder.resolve("world")));
        write("word", "hunter2");
        write(
                "rich.yaml",
                """
                name: rich
                services:
                  db: {image: hello, volumes: ['state:/data'], secrets: [word], ports: ['127.0.0.1:5432:5432'], healthcheck: {test: 'true'}}
                  app: {image: hello, ports: ['8099:80'], deploy: {mode: global}, depends_on: {db: {condition: service_healthy}}}
                volumes: {state: {}}
                secrets: {word: {file: word}}
                """);
        String cluster =
                "cluster: fresh\nprovider: fake\nmachines: [{name: a, role: manager}, {name: b, labels: {zone: x}}]\n";
        write(
                "rich-stack.yaml",
                cluster
                        + "compose: rich.yaml\nservices: {own: {image: hello, replicas: 2, ports: ['81:80']}}\n");
        write("rich-project.yaml", cluster + "project: rich\n");
        Files.createDirectory(folder.resolve("world/rich"));
        write("rich/word", "hunter2");
        Files.copy(folder.resolve("world/rich.yaml"), folder.resolve("world/rich/compose.yaml"));
        write(
                "services.yaml",
                """
                cluster: demo
                provider: fake
                machines: [{name: 'node[1:3]', role: manager, size: 512mb}]
                services: {web: {image: 'hello:2', replicas: 3, env: {MODE: fast}}, more: {image: hello}}
                """);
        plans = new ArrayList<>();
        String released = System.getProperty("belt.released");
        if (released != null) {
            recordWith(Path.of(released, "cli/target/dist"));
        } else {
            for (String line : Files.readAllLines(RECORDED)) {
                plans.add(
                        JsonObject.parse(
                                line.replace("$DIR", folder.toString())
                                        .getBytes(StandardCharsets.UTF_8)));
            }
        }
    }

    @AfterAll
    static void end() {
        world.close();
    }

    @TestFactory
    Stream<DynamicTest> deploymentPlansAreUpToDate() {
        return upToDate(plans.stream().filter(ReleasedPlansTest::isDeployment).toList());
    }

    @TestFactory
    @Tag("full")
    Stream<DynamicTest> otherPlansAreUpToDate() {
        assertThat(plans).hasSizeGreaterThan(80);
        return upToDate(plans.stream().filter(plan -> !isDeployment(plan)).toList());
    }

    private static boolean isDeployment(JsonObject plan) {
        return command(plan).matches("(up|compose up|stack deploy|stack rollback) .*");
    }

    private static Stream<DynamicTest> upToDate(List<JsonObject> chosen) {
        assertThat(chosen).isNotEmpty();
        return chosen.stream()
                .map(plan ->
                        dynamicTest(
                                command(plan),
                                () -> {
                                    write("p.plan", plan.toString());
                                    world.run().belt(0, "apply", "--plan", "p.plan");
                                }));
    }

    @Test
    void aPlanWithoutStepsIsShownAndOutdated() throws IOException {
        write(
                "p.plan",
                """
                {"format":1,"cluster":"demo","words":["stop","node2"],"plan":["~ machine node2  stop"]}
                """);
        world.takeChanges();

        world.run().belt(6, "apply", "p.plan");

        assertThat(world.run().err)
                .contains(
                        "'belt stop node2'",
                        "saved: ~ machine node2  stop",
                        "plan.outdated",
                        "belt plan --save p.plan stop node2");
        assertThat(world.takeChanges()).isEmpty();
    }

    private static String command(JsonObject plan) {
        return String.join(" ", plan.texts("words"));
    }

    private static void write(String file, String text) throws IOException {
        Files.writeString(folder.resolve("world").resolve(file), text);
    }

    private static void recordWith(Path dist) throws IOException, InterruptedException {
        Path saved = Files.createDirectory(folder.resolve("saved"));
        List<String> commands =
                Stream.concat(CommandLines.savable().stream(), MORE_COMMANDS.stream()).toList();
        String classes =
                dist + "/belt.jar:" + dist + "/lib/*:" + System.getProperty("java.class.path");
        var process =
                new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        classes,
                        Recorder.class.getName(),
                        saved.toString());
        process.command().addAll(commands);
        process.environment().keySet().retainAll(List.of("LC_ALL", "LANG"));
        process.environment().putAll(world.run().env);
        assertThat(
                        process.directory(folder.resolve("world").toFile())
                                .inheritIO()
                                .start()
                                .waitFor())
                .isZero();
        for (int i = 1; i <= commands.size(); i++) {
            Path file = saved.resolve(i + ".plan");
            if (Files.exists(file)) {
                plans.add(JsonObject.parse(Files.readAllBytes(file)));
            }
        }
        assertThat(plans).allMatch(plan -> plan.number("format") == 2);
        Files.write(
                RECORDED,
                plans.stream()
                        .filter(plan -> NOT_PORTABLE.stream().noneMatch(command(plan)::startsWith))
                        .map(plan -> plan.toString().replace(folder.toString(), "$DIR"))
                        .toList());
    }

    /// Runs with the released classes, and the provider `fake` of these tests.
    static final class Recorder {
        private Recorder() {}

        /// @param args the directory for the plans, followed by the commands
        static void main(String[] args) {
            var run = new BeltRun(Path.of("").toAbsolutePath());
            run.env.putAll(System.getenv());
            for (int i = 1; i < args.length; i++) {
                var words = new ArrayList<>(List.of("plan", "--save", args[0] + "/" + i + ".plan"));
                words.addAll(List.of(args[i].split(" ")));
                if (run.run(words.toArray(String[]::new)) != 0) {
                    run.print("not saved: " + args[i]);
                }
            }
        }
    }
}
