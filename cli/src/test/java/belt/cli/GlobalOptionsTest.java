package belt.cli;

import static belt.cli.CommandLines.ROWS;
import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.CommandLines.Kind;
import belt.cli.CommandLines.Row;
import belt.cli.command.Spec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// No command ignores an option that selects its target or limits its changes. {@link PlanTest} covers `--plan`, `--dry-run`
/// and `--explain`. The current cluster is `demo`, and `prod` also exists.
@Tag("slow")
class GlobalOptionsTest {
    private static final String FORCE = " -y --accept-risk data-loss";

    /// Forms of commands that reach the cluster, where the usual line does not.
    private static final Map<String, String> VARIANTS =
            Map.of(
                    "version",
                    "version --nodes",
                    "machine version",
                    "machine version node1",
                    "compose build",
                    "compose build -f built/compose.yaml",
                    "compose exec web sh",
                    "compose exec -p shop web sh",
                    "compose run web sh",
                    "compose run -f shop.yaml api sh",
                    "support bundle --nodes node1 trouble.zip",
                    "support bundle trouble.zip");

    @TempDir private static Path temporary;
    private static Path folder;
    private static PlanWorld world;
    private static BeltRun run;

    @BeforeAll
    static void begin() throws IOException, GeneralSecurityException {
        folder = Files.createDirectory(temporary.resolve("world"));
        world = PlanWorld.in(folder);
        run = world.run();
    }

    @AfterEach
    void restore() throws IOException {
        run.env.remove("BELT_CONTEXT");
        run.env.remove("BELT_NODES");
        world.restore();
    }

    @AfterAll
    static void end() {
        world.close();
    }

    @Test
    void everyCommandHonorsOrRejectsTheContext() throws IOException {
        assertThat(
                        ignoring(
                                ROWS.stream().filter(row -> !row.line().contains("--context")),
                                "--context",
                                "nosuch"))
                .isEmpty();
    }

    @Test
    void everyCommandHonorsOrRejectsTheHost() throws IOException {
        assertThat(ignoring(ROWS.stream(), "--host", "nosuch")).isEmpty();
    }

    @Test
    void everyChangeSupportsOrRejectsFailureLimits() throws IOException {
        for (String option : List.of("--canary", "--max-fail")) {
            Stream<Row> rows =
                    ROWS.stream()
                            .filter(row -> row.kind() != Kind.READS)
                            .filter(row ->
                                    spec(row).options().stream()
                                            .noneMatch(own -> own.names().contains(option)));
            assertThat(ignoring(rows, option, "17")).isEmpty();
        }
    }

    /// The lines that neither fail because of the option's value nor reject the option.
    private static List<String> ignoring(Stream<Row> rows, String option, String value)
            throws IOException {
        var ignoring = new ArrayList<String>();
        for (Row listed : rows.toList()) {
            var row = new Row(listed.kind(), VARIANTS.getOrDefault(listed.line(), listed.line()));
            boolean handled =
                    row.kind() != Kind.REFUSES
                            && handles(row, option, row.words(option, value, "--plan"));
            if (!handled) { // some commands contact no node until they act
                handled = handles(row, option, row.acting(option, value));
                world.restore();
            }
            if (!handled) {
                ignoring.add(row.line() + ": " + run.err.lines().findFirst().orElse("") + "\n");
            }
        }
        return ignoring;
    }

    private static boolean handles(Row row, String option, String... words) {
        input("service ls\n");
        int exit = run.run(words);
        if (spec(row).target() == Spec.Target.NONE) {
            return row.kind() == Kind.READS && run.err.contains(option + " has no effect");
        }
        return run.err.contains("named 'nosuch'")
                || exit != 0
                        && (run.err.contains("nosuch")
                                || run.err.contains("does not support " + option));
    }

    @Test
    void theContextReplacesTheCurrentClusterInEveryCommand() {
        var different = new ArrayList<String>();
        for (Row row : ROWS) {
            if (row.kind() != Kind.REFUSES && spec(row).target().usesCurrentCluster()) {
                belt(0, "use demo");
                int exit = run.run(row.words("--plan"));
                String out = run.out;
                belt(0, "use prod");
                if (run.run(row.words("--plan", "-c", "demo")) != exit
                        || !run.out.replace(" -c demo", "").equals(out)) {
                    different.add(row.line() + "\n" + run.out + run.err);
                }
            }
        }
        assertThat(different).isEmpty();
    }

    @Test
    void aClusterFileMustNameTheSelectedCluster() {
        for (String command : List.of("down", "up", "plan down")) {
            belt(2, "-c prod " + command + " demo.yaml" + FORCE);
            assertThat(run.err)
                    .contains("--context selects cluster 'prod'", "names cluster 'demo'");
        }
        run.env.put("BELT_CONTEXT", "prod");
        belt(2, "down demo.yaml" + FORCE);
        assertThat(run.err).contains("BELT_CONTEXT selects cluster 'prod'");
        assertThat(folder.resolve(".belt/demo")).exists();
        belt(0, "-c demo down demo.yaml" + FORCE);
        assertThat(folder.resolve(".belt/demo")).doesNotExist();
    }

    @Test
    void anArgumentOverridesTheVariableButNotTheOption() {
        belt(2, "-c demo cluster rm prod -y");
        run.env.put("BELT_CONTEXT", "demo");
        belt(0, "cluster rm prod -y");
    }

    @Test
    void theShellPassesTheContextOn() {
        input("use\ndown demo.yaml" + FORCE + "\n");
        belt(2, "-c prod shell");
        assertThat(run.out).isEqualTo("prod\n");
    }

    @Test
    void gcSparesTheOrphansOfOtherClusters() throws IOException {
        Files.delete(folder.resolve(".belt/ocean/machines.jsonl"));
        belt(0, "gc -d digitalocean --plan -q");
        assertThat(run.out).contains("web");
        belt(0, "-c demo gc -d digitalocean --plan -q");
        assertThat(run.out).isEmpty();
    }

    @Test
    void theHostStandsInForMissingMachines() {
        belt(0, "--host node2 machine stop --plan");
        assertThat(run.out).isEqualTo("~ machine node2  stop\n");
        run.belt(2, "--host", "", "upgrade", "--plan");
        belt(2, "--host node2 down demo.yaml" + FORCE);
    }

    @Test
    void theHostSelectsTheManagerBesideMachineNames() {
        for (String line : List.of("create 1gb node9", "rm node2", "stop node2", "up demo.yaml")) {
            belt(0, line + " --plan");
            String plan = run.out;
            belt(0, "--host node1 " + line + " --plan");
            assertThat(run.out).as(line).isEqualTo(plan);
        }
    }

    @Test
    void theNodesVariableNeverReplacesArguments() {
        for (String line : List.of("ls -q", "cert renew --plan", "active", "status", "use")) {
            run.env.remove("BELT_NODES");
            int exit = run.run(line.split(" "));
            String out = run.out;
            run.env.put("BELT_NODES", "node1");
            belt(exit, line);
            assertThat(run.out).as(line).isEqualTo(out);
        }
        run.run("cert", "renew", "--plan");
        assertThat(run.err).contains("BELT_NODES only selects the manager");
    }

    @Test
    void aSavedPlanCannotOverrideTheContext() {
        belt(0, "use prod");
        belt(2, "-c prod plan stop node2 -c demo");
        belt(2, "plan stop node2 -c demo -y --plan=false");
        belt(0, "plan --save stop.plan stop node2 -c demo");
        belt(2, "-c prod apply stop.plan");
        belt(0, "apply stop.plan");
    }

    @Test
    void composeDoesNotGuessBetweenTheCurrentClusterAndThatOfTheClusterFile() throws IOException {
        Files.writeString(folder.resolve("belt.yaml"), "cluster: prod\n");
        String up = "compose up -d -f shop.yaml -p shop --plan";
        belt(0, up); // demo has a cluster file here too
        assertThat(run.err).contains("using demo");

        Files.delete(folder.resolve("demo.yaml"));
        Files.delete(folder.resolve("app.yaml"));
        for (String line :
                List.of(
                        up,
                        "plan compose down -p old",
                        "compose down -v -p old" + FORCE,
                        "compose restart -p old",
                        "compose rollback -p old",
                        "compose run web",
                        "compose exec web sh")) {
            belt(2, line);
            assertThat(run.err).contains("cli.other-cluster", "'demo'", "'prod'");
        }
        belt(0, "-c demo " + up);
    }

    @Test
    void deploymentsAndPromptsNameTheirCluster() {
        for (String line :
                List.of(
                        "up demo.yaml",
                        "compose up -f shop.yaml -p shop",
                        "compose down -p old",
                        "stack deploy -c shop.yaml shop",
                        "service update --image hello:2 web")) {
            belt(0, line + " --plan");
            assertThat(run.err).as(line).contains("cluster: demo\n");
            assertThat(run.out).doesNotContain("cluster: ");
        }
        for (String line : List.of("volume rm spare", "stack rollback old", "machine rm node2")) {
            assertThat(run.run(line.split(" "))).isNotZero();
            assertThat(run.err).as(line).contains("(cluster demo)");
        }
    }

    private static Spec spec(Row row) {
        return run.tree.find(row.command()).orElseThrow().spec();
    }

    private static void input(String text) {
        run.in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    private static void belt(int exit, String line) {
        run.belt(exit, line.split(" "));
    }
}
