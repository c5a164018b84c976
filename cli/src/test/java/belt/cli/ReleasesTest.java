package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.FakeTask;
import belt.daemon.testkit.FakeTasks;
import belt.model.Revision;
import belt.model.ServiceSpec;
import belt.model.TaskState;
import belt.model.deploy.DeploymentState;
import belt.model.state.StackReleases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Deployments and their rollback, in a real cluster.
class ReleasesTest {
    private static final String MIGRATED =
            """
            services:
              db: {image: "db:%1$d", QUICK}
              migrate: {image: "app:%1$d", restart: "no", depends_on: [db]}
              web: {image: "app:%1$d", QUICK, depends_on: {migrate: {condition: service_completed_successfully}}}
            """;

    @TempDir private Path folder;
    private ServedWorld world;
    private BeltRun run;
    private ClusterClient api;
    private FakeTasks tasks;

    @BeforeEach
    void begin() {
        world = ServedWorld.in(folder, 1);
        run = world.run();
        api = world.served().nodes().api();
        tasks = world.served().nodes().tasks();
    }

    @AfterEach
    void end() {
        world.close();
    }

    private String[] deployment(String file) throws IOException {
        Path path =
                Files.writeString(
                        Files.createTempFile(folder, "compose", ".yaml"),
                        file.replace("QUICK", "deploy: {update_config: {monitor: 1ms}}"));
        return new String[] {
            "stack",
            "deploy",
            "-d",
            "--prune",
            "--resolve-image",
            "never",
            "-c",
            path.toString(),
            "shop"
        };
    }

    private void deploy(String file) throws IOException {
        run.belt(0, deployment(file));
    }

    private void rollBack(int exit) {
        run.belt(exit, "stack", "rollback", "-y", "-d", "shop");
    }

    private ServiceSpec spec(String service) {
        return api.services().require("shop_" + service).spec();
    }

    private long migrations() {
        return tasks.all().stream()
                .filter(task -> task.spec().name().equals("shop_migrate"))
                .count();
    }

    private List<String> history() {
        run.belt(0, "history", "-q");
        return run.out.lines().toList();
    }

    @Test
    void aDeploymentIsOneEntryAndUndoGoesFurtherBackEachTime() throws IOException {
        for (int version : List.of(1, 2, 3, 3)) {
            deploy(
                    "services: {web: {image: 'app:%1$d'}, extra%1$d: {image: hello, cap_add: [NET_ADMIN]}}"
                            .formatted(version));
        }
        List<String> entries = history();
        assertThat(entries).hasSize(3);
        run.belt(6, "undo", "-y", entries.get(1));
        run.belt(0, "service", "scale", "-d", "shop_web=2");
        run.belt(6, "undo", "-y", entries.get(2));
        run.belt(0, "undo", "-y");
        run.belt(0, "undo", "-y", "-d", entries.get(2));
        assertThat(run.err).contains("+ service shop_extra2", "NET_ADMIN");
        run.belt(10, "undo", "-y", history().getLast());
        run.belt(0, "undo", "-y", "-d");
        assertThat(spec("web").image()).isEqualTo("app:1");
        assertThat(api.services().list())
                .extracting(ServiceSummary::name)
                .containsExactlyInAnyOrder("shop_web", "shop_extra1");
        run.belt(0, "history");
        assertThat(run.out)
                .contains(
                        "stack shop deployed: 1 network, 2 services",
                        "stack shop rolled back: 3 services");
    }

    private void commit(String hash) throws IOException {
        Path git = Files.createDirectories(folder.resolve("shop/.git"));
        Files.writeString(git.resolve("HEAD"), hash.repeat(10) + "\n");
    }

    private void up(BeltRun operator, int version) throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("shop/compose.yaml"),
                        "services: {web: {image: 'app:%d'}}".formatted(version));
        operator.belt(
                0,
                "stack",
                "deploy",
                "-d",
                "--resolve-image",
                "never",
                "-c",
                file.toString(),
                "shop");
    }

    private List<String> releases() {
        run.belt(
                0,
                "stack",
                "rollback",
                "--list",
                "--format",
                "{{.Release}} {{.Status}} {{.Commit}}",
                "shop");
        return run.out.replace("-unchecked", "").lines().toList();
    }

    @Test
    void releasesHaveNumbersCommitsAndAuthors(@TempDir Path checkout) throws IOException {
        commit("aaaa");
        up(run, 1);
        commit("bbbb");
        up(run, 1);
        assertThat(run.out).contains("nothing to do");
        up(world.pipeline(checkout, "deploy"), 2);
        up(run, 3);

        assertThat(releases())
                .containsExactly("3 current bbbbbbb", "2 earlier bbbbbbb", "1 earlier aaaaaaa");
        run.belt(0, "stack", "rollback", "--list", "-o", "json", "shop");
        assertThat(run.out).contains("\"ci-deploy\"", "a".repeat(40));
        run.belt(2, "stack", "rollback", "-y", "--to", "bbbb", "shop");
        run.belt(5, "stack", "rollback", "-y", "--to", "4", "shop");
        run.belt(10, "stack", "rollback", "-y", "--with-data", "shop");

        for (int attempt = 0; attempt < 2; attempt++) {
            run.belt(0, "stack", "rollback", "-y", "-d", "--to", "aaaa", "shop");
            assertThat(spec("web").image()).isEqualTo("app:1");
        }
        run.belt(10, "stack", "rollback", "-y", "--to", "2", "shop");
        up(run, 4);
        assertThat(releases())
                .containsExactly(
                        "4 current bbbbbbb",
                        "3 rolled back bbbbbbb",
                        "2 rolled back bbbbbbb",
                        "1 earlier aaaaaaa");
        run.belt(0, "history");
        assertThat(run.out)
                .contains("stack shop deployed (bbbbbbb", "stack shop rolled back (aaaaaaa");

        assertThatThrownBy(() ->
                        api.resources()
                                .change(
                                        StackReleases.KIND,
                                        "shop",
                                        stored ->
                                                stored.map(each ->
                                                        each.withLog(
                                                                each.log()
                                                                        .adding(
                                                                                "d1",
                                                                                Revision.NONE,
                                                                                "somebody else",
                                                                                Instant.EPOCH)))))
                .hasMessageContaining("only the leader");
    }

    @Test
    void neitherARollbackNorTheNextDeploymentRerunsAMigration() throws IOException {
        tasks.exit(FakeTask.ofService("shop_migrate"), 0);
        deploy(MIGRATED.formatted(1));
        deploy(MIGRATED.formatted(2));
        run.belt(0, "stack", "rollback", "-y", "shop");
        assertThat(run.err).containsSubsequence("~ service shop_db", "~ service shop_web");
        assertThat(spec("web").image()).isEqualTo("app:1");
        deploy(MIGRATED.formatted(1));
        assertThat(run.out).contains("nothing to do");
        deploy(MIGRATED.formatted(2));
        assertThat(migrations()).isEqualTo(2);
        deploy(MIGRATED.formatted(3));
        assertThat(migrations()).isEqualTo(3);
    }

    @Test
    void failedDeploymentsAreSkipped() throws IOException {
        FakeTasks.Rule succeeding = tasks.exit(FakeTask.ofService("shop_migrate"), 0);
        deploy(MIGRATED.formatted(1));
        succeeding.lift();
        tasks.exit(FakeTask.ofService("shop_migrate"), 3);
        run.belt(1, deployment(MIGRATED.formatted(2)));
        run.belt(1, deployment(MIGRATED.formatted(3)));
        assertThat(spec("db").image()).isEqualTo("db:3");
        rollBack(0);
        assertThat(spec("db").image()).isEqualTo("db:1");
        assertThat(migrations()).isEqualTo(3);
    }

    @Test
    void aDetachedDeploymentIsAReleaseEvenIfItsTasksFail() throws IOException {
        tasks.exit(FakeTask.ofService("shop_broken"), 3);
        deploy("services: {web: {image: 'app:1'}}");
        deploy(
                "services: {web: {image: 'app:2'}, broken: {image: hello, deploy: {restart_policy: {condition: none}}}}");
        Await.until(
                "its task has failed",
                () -> api.tasks().list(Map.of()),
                all -> all.stream().anyMatch(task -> task.state() == TaskState.FAILED));
        deploy("services: {web: {image: 'app:3'}}");

        rollBack(0);

        assertThat(spec("web").image()).isEqualTo("app:2");
    }

    @Test
    void fiveReleasesKeepTheirSecretsUntilTheStackIsRemoved() throws IOException {
        for (int version : List.of(1, 2, 3, 4, 5, 6, 7, 7)) {
            deploy(
                    "services: {web: {image: hello, secrets: [key]}}\nsecrets: {key: {content: word%d}}"
                            .formatted(version));
        }
        assertThat(run.out).contains("nothing to do");
        assertThat(api.files().list(SharedFile.Kind.SECRET))
                .extracting(SharedFile::name)
                .hasSize(6)
                .doesNotContain("shop_key");
        rollBack(10);
        assertThat(run.err)
                .contains("secret key of shop_web would return to a value that was replaced");
        run.env.put("BELT_ACCEPT_RISK", "config-change");
        for (int version = 6; version > 2; version--) {
            rollBack(0);
            assertThat(spec("web").container().secrets().getFirst().name())
                    .isEqualTo("shop_key.v" + version);
        }
        run.belt(0, "secret", "rm", "-y", "shop_key.v2");
        rollBack(10);
        assertThat(run.err).contains("belt secret create shop_key.v2 FILE");
        run.belt(0, "stack", "rm", "shop");
        assertThat(api.resources().list(StackReleases.KIND)).isEmpty();
    }

    @Test
    void aStackWithoutRecordsIsRestoredAndKeepsItsClaim() throws IOException {
        String file =
                "services: {db: {image: 'db:%d', volumes: ['data:/data']}}\nvolumes: {data: {x-belt: {claim: %b}}}";
        deploy(file.formatted(1, false));
        world.served().nodes().awaitRunning("shop_db", 1);
        api.resources().remove(StackReleases.KIND, "shop");
        deploy(file.formatted(2, true));
        rollBack(0);
        assertThat(spec("db").image()).isEqualTo("db:1");
        assertThat(api.volumes().claims())
                .extracting(ClaimSummary::volume)
                .containsExactly("shop_data");
    }

    @Test
    void aDeploymentStopsWhenARollbackHasTakenOver() throws Exception {
        deploy("services: {web: {image: 'app:1'}}");
        Command waiting = begin(deployment(MIGRATED.formatted(2)));
        Await.until("the migration runs", this::migrations, count -> count == 1);
        rollBack(0);
        completeMigrations();

        assertThat(waiting.exit().get()).isEqualTo(6);
        assertThat(waiting.run().err).contains("[stack.concurrent-deployment]");
        assertThat(spec("web").image()).isEqualTo("app:1");
    }

    private record Command(BeltRun run, Thread thread, FutureTask<Integer> exit) {}

    private Command begin(String... words) {
        var other = new BeltRun(folder);
        other.env.putAll(run.env);
        var exit = new FutureTask<>(() -> other.run(words));
        return new Command(other, Thread.startVirtualThread(exit), exit);
    }

    private void completeMigrations() {
        tasks.exit(FakeTask.ofService("shop_migrate"), 0);
        tasks.all().stream()
                .filter(task -> task.spec().name().equals("shop_migrate"))
                .forEach(task -> task.exit(0));
    }

    @Test
    void aDeploymentOutlivesItsCommand() throws Exception {
        Command interrupted = begin(deployment(MIGRATED.formatted(1)));
        Await.until("the migration runs", this::migrations, count -> count == 1);

        interrupted.thread().interrupt();

        assertThat(interrupted.exit().get()).isNotZero();
        assertThat(interrupted.run().err).contains("belt op cancel deployment/");
        run.belt(0, "op", "ls");
        assertThat(run.out).containsPattern("deployment/\\w+\\s+running.*shop: step");
        completeMigrations();
        run.belt(0, "op", "attach", "deployment/shop");
        assertThat(spec("web").image()).isEqualTo("app:1");
        run.belt(10, "op", "cancel", "-y", "deployment/shop");
    }

    @Test
    void aSecondDeploymentWaitsAndPlansAgain() throws Exception {
        Command first = begin(deployment(MIGRATED.formatted(1)));
        Await.until("the migration runs", this::migrations, count -> count == 1);
        Command second = begin(deployment(MIGRATED.formatted(2)));
        Await.until(
                "it is queued",
                () -> api.resources().list(DeploymentState.KIND).size(),
                count -> count == 2);

        completeMigrations();

        assertThat(first.exit().get()).isZero();
        assertThat(second.exit().get()).isZero();
        assertThat(second.run().err).contains("planning again");
        assertThat(spec("web").image()).isEqualTo("app:2");
        rollBack(0);
        assertThat(spec("web").image()).isEqualTo("app:1");
    }

    @Test
    @Tag("full")
    void aProjectOf500ServicesFits() throws IOException {
        for (int version : List.of(1, 2)) {
            deploy(
                    IntStream.range(0, 500)
                            .mapToObj(i ->
                                    "  s%d: {image: 'app:%d', deploy: {replicas: 0, endpoint_mode: dnsrr}, environment: {TEXT: %s}}\n"
                                            .formatted(i, version, "x".repeat(3_000)))
                            .collect(Collectors.joining("", "services:\n", "")));
        }

        assertThat(api.services().list())
                .hasSize(500)
                .allMatch(service -> service.image().equals("app:2"));
    }

    @Test
    void theDeployRoleRollsBackFromItsOwnFolder() throws IOException {
        run.belt(0, "operator", "create", "ci", "--role", "deploy");
        var ci = new BeltRun(Path.of(run.out.strip()));
        ci.env.put("BELT_API_PORT", Integer.toString(world.served().port()));
        String file =
                """
                services:
                  web: {image: "app:%d", QUICK, ports: ["80:80"], secrets: [key], volumes: ["data:/data"], healthcheck: {test: "true"}}
                secrets: {key: {content: word}}
                volumes: {data: {}}
                """;
        deploy(file.formatted(1));
        ci.belt(0, deployment(file.formatted(2)));
        ci.belt(0, "stack", "rollback", "-y", "-d", "shop");
        deploy(file.formatted(1));
        assertThat(run.out).contains("nothing to do");
    }

    @Test
    void aComposeProjectGetsItsRemovedOrphansBack() throws IOException {
        for (String service : List.of("first", "second")) {
            Files.writeString(
                    folder.resolve("compose.yaml"),
                    "services: {%s: {image: hello}}".formatted(service));
            run.belt(0, "compose", "up", "-p", "shop", "-d", "--remove-orphans");
        }
        Files.delete(folder.resolve("compose.yaml"));
        assertThat(history()).hasSize(2);
        run.belt(0, "compose", "rollback", "-p", "shop", "-d", "-y");
        assertThat(api.services().list())
                .extracting(ServiceSummary::name)
                .containsExactly("shop_first");
    }
}
