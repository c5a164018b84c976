package belt.cli;

import static belt.cli.CommandLines.ROWS;
import static org.assertj.core.api.Assertions.assertThat;

import belt.cli.CommandLines.Kind;
import belt.cli.CommandLines.Row;
import belt.cli.command.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// With `--plan` no command changes anything: not a byte in any file, nothing at a provider, nothing in a cluster. Each command of the
/// catalogue has a line in {@link CommandLines}, and those that can act on the fakes are run without `--plan` too, to see that the same words do change
/// something.
@Tag("slow")
class PlanTest {
    @TempDir private static Path folder;
    private static PlanWorld world;

    @BeforeAll
    static void begin() throws IOException, GeneralSecurityException {
        world = PlanWorld.in(Files.createDirectory(folder.resolve("world")));
    }

    @AfterAll
    static void end() {
        world.close();
    }

    @Test
    void everyCommandHasItsLine() {
        var tested = new TreeSet<String>();
        ROWS.forEach(row -> tested.add(row.command()));
        assertThat(tested).containsExactlyElementsOf(new TreeSet<>(Belt.tree().names()));
    }

    @TestFactory
    Stream<DynamicTest> aPlanChangesNothing() {
        return ROWS.stream()
                .map(row ->
                        DynamicTest.dynamicTest(
                                row.line(),
                                () -> {
                                    int exit = row.planExit();
                                    Map<String, String> before = world.files();
                                    changesNothing(before, exit, row.words("--dry-run"));
                                    changesNothing(before, exit, row.words("--plan"));
                                    if (row.kind() == Kind.REFUSES) {
                                        assertThat(world.run().err).contains("[cli.no-plan]");
                                    } else if (row.kind() != Kind.READS) {
                                        assertThat(world.run().out).isNotEmpty();
                                    }
                                    String planned = world.run().out;
                                    world.run().env.put("BELT_PLAN", "true");
                                    changesNothing(before, exit, row.words());
                                    world.run().env.remove("BELT_PLAN");
                                    assertThat(world.run().out).isEqualTo(planned);
                                    changesNothing(before, 0, row.words("--explain"));
                                }));
    }

    @Test
    void aPlanSaysWhatWouldChange() {
        BeltRun run = world.run();
        run.belt(0, "service", "update", "web", "--image", "hello:2", "--plan");
        assertThat(run.out)
                .isEqualTo(
                        """
                        ~ service web
                          - image: hello:1
                          + image: hello:2
                        """);
        run.belt(0, "service", "scale", "--plan", "web=4");
        assertThat(run.out).isEqualTo("~ service web  replicas 2 → 4\n");
        run.belt(0, "node", "update", "--availability", "drain", "--plan", "node2");
        assertThat(run.out)
                .isEqualTo("~ node node2\n  - availability: active\n  + availability: drain\n");
        run.belt(5, "service", "rm", "--plan", "web", "nosuch");
        run.belt(0, "machine", "stop", "--plan", "node[2:3]");
        assertThat(run.out).isEqualTo("~ machine node2  stop\n= machine node3  is stopped\n");
        run.belt(0, "tune", "--plan", "node1");
        assertThat(run.out)
                .isEqualTo(
                        "~ node node1\n  - net.core.somaxconn: 128\n  + net.core.somaxconn: 4096\n");
    }

    @Test
    void aPlanIsDataForPrograms() {
        BeltRun run = world.run();
        run.belt(0, "service", "update", "web", "--image", "hello:2", "--plan", "-o", "json");
        assertThat(run.out)
                .contains("\"action\": \"change\"", "\"what\": \"service\"", "\"name\": \"web\"")
                .contains("+ image: hello:2");
        run.belt(0, "create", "512mb", "web9", "--plan", "-o", "jsonpath=[0].action");
        assertThat(run.out).isEqualTo("create\n");
        assertThat(run.err).contains("no cost");
        run.belt(0, "up", "new.yaml", "--plan", "-o", "jsonpath=[0].name");
        assertThat(run.out).isEqualTo("node1\n");
        run.belt(3, "create", "512mb", "web9", "--plan", "--exit-code");
        run.belt(0, "service", "scale", "web=2", "--plan", "--exit-code");
        assertThat(run.out).isEqualTo("= service web  has 2 replicas\n");
    }

    @Test
    void composeFilesArePartOfTheirClustersPlan() throws IOException {
        BeltRun run = world.run();
        run.belt(0, "up", "app.yaml", "--plan");
        assertThat(run.out)
                .contains(
                        "+ network  demo_default  overlay\n+ service  demo_api  hello, 1 replica\n",
                        "= service  web  stays: not from this file\n");
        Path shop = folder.resolve("shop.yaml");
        Files.writeString(
                shop,
                """
                name: shop
                services: {api: {image: hello, ports: ['80:80']}}
                networks: {default: {external: true, name: made-once-it-is-there}}
                """);
        Path fresh = folder.resolve("fresh.yaml");
        String text =
                """
                cluster: fresh
                provider: fake
                machines: [{name: a, role: manager}]
                compose: shop.yaml
                """;
        Files.writeString(fresh, text);
        run.belt(0, "up", fresh.toString(), "--plan");
        assertThat(run.out).endsWith("+ service  shop_api  hello, 1 replica, 80:80/tcp\n");
        Files.writeString(fresh, text + "services: {web: {image: hello, ports: ['80:80']}}\n");
        run.belt(2, "up", fresh.toString());
        assertThat(run.err)
                .contains(
                        "fresh.yaml:5:17: service web: port 80/tcp is also published by shop_api in the Compose file");
        Files.writeString(shop, "services: {api: {imagee: hello}}");
        run.belt(2, "up", fresh.toString());
        assertThat(run.err).contains("shop.yaml:1:18: unknown key imagee");
    }

    /// The provider `fake` gives every machine one processor.
    @Test
    void aTaskThatWantsMoreProcessorsThanThereAreIsRefused() throws IOException {
        Path file = folder.resolve("wide.yaml");
        String text =
                """
                cluster: %s
                provider: fake
                machines: [{name: 'node[1:3]', role: manager, size: 512mb}]
                services: {web: {image: hello, cpus: %s}}
                """;
        for (String cluster : List.of("demo", "fresh")) {
            Files.writeString(file, text.formatted(cluster, "1.5"));
            world.run().belt(2, "up", file.toString(), "--plan");
            assertThat(world.run().err)
                    .contains("service web: the limit is 1.5 CPUs")
                    .contains("no machine has more than 1");
            Files.writeString(file, text.formatted(cluster, "1"));
            world.run().belt(0, "up", file.toString(), "--plan");
        }
        Files.writeString(
                file,
                """
                cluster: own
                provider: generic
                machines: [{name: s1, role: manager, options: {address.s1: 127.99.0.1}}]
                services: {web: {image: hello, cpus: 9}}
                """);
        world.run()
                .belt(0, "up", file.toString(), "--plan"); // the size of own servers is not known
    }

    @Test
    void whoIsThereWithAnotherSizeIsNamed() {
        world.run().belt(0, "create", "2gb", "node[1:2]", "web9", "--bare", "--plan");
        assertThat(world.run().err)
                .contains(
                        "node1, node2 already exist with size 512mb; to change the size to 2gb, run belt resize 2gb node1 node2");
    }

    /// Creating the first machine also creates the cluster `default`, planning it does not.
    @Test
    void aPlanBeginsNoCluster() throws IOException {
        Path empty = Files.createDirectory(folder.resolve("empty"));
        var run = new BeltRun(empty);
        for (String line :
                List.of(
                        "create 1gb web1 --plan",
                        "machine create -d fake --plan web1",
                        "cluster new --plan web",
                        "import docker-machine --plan ../world/dm",
                        "import belt --plan ../world/old",
                        "up --plan ../world/new.yaml")) {
            run.belt(0, line.split(" "));
            assertThat(run.out).isNotEmpty();
            assertThat(empty).as(line).isEmptyDirectory();
        }
    }

    /// Keys and certificates are created on first use, which may be a plan.
    @ParameterizedTest
    @ValueSource(strings = {"certs", "certs pki id_ed25519 id_ed25519.pub"})
    void aPlanCreatesNoMissingKeys(String missing, @TempDir Path aside) throws IOException {
        try {
            for (String name : missing.split(" ", -1)) {
                Files.move(folder.resolve("world/.belt/demo").resolve(name), aside.resolve(name));
            }
            Map<String, String> before = world.files();
            var crashes = new TreeSet<String>();
            for (Row row : ROWS) {
                if (world.run().run(row.words("--plan", "--timeout", "1s")) == Exit.BUG
                        || world.run().err.contains("a dry run attempted")) {
                    crashes.add(row.line() + ": " + world.run().err);
                }
            }
            assertThat(crashes).isEmpty();
            assertThat(world.files()).isEqualTo(before);
        } finally {
            world.restore();
        }
    }

    private static void changesNothing(Map<String, String> before, int exit, String... words)
            throws IOException {
        world.takeChanges();
        world.run().belt(exit, words);
        assertThat(world.takeChanges()).as("asked for by %s", List.of(words)).isEmpty();
        Map<String, String> after = world.files();
        if (!after.equals(before)) { // the assertion names what differs, and takes long for it
            assertThat(after)
                    .as("after %s", List.of(words))
                    .containsExactlyInAnyOrderEntriesOf(before);
        }
    }

    @TestFactory
    Stream<DynamicTest> withoutItTheSameWordsAct() {
        return ROWS.stream()
                .filter(row -> row.kind() == Kind.PLANS)
                .map(row -> DynamicTest.dynamicTest(row.line(), () -> act(row)));
    }

    private static void act(Row row) throws IOException {
        Map<String, String> before = done();
        world.takeChanges();
        try {
            world.run().belt(0, row.acting());
            boolean asked = !world.takeChanges().isEmpty();
            assertThat(asked || !done().equals(before)).isTrue();
        } finally {
            world.restore();
        }
    }

    /// The files without the history and the locks, which every command touches.
    private static Map<String, String> done() throws IOException {
        Map<String, String> files = world.files();
        files.keySet().removeIf(file -> file.startsWith("home/.local/state/belt/history"));
        files.keySet().removeIf(file -> file.endsWith("/lock"));
        files.keySet().removeIf(file -> world.isFolder(file));
        return files;
    }
}
