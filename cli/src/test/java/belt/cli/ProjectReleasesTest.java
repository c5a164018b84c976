package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.FakeTask;
import belt.daemon.testkit.FakeTasks;
import belt.model.ServiceSpec;
import belt.model.state.Release;
import belt.model.state.StackReleases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The releases, data and migrations of a Compose project, in a cluster in this process.
@Tag("full")
class ProjectReleasesTest {
    private static final String WEB =
            "web: {image: hello, environment: [V], secrets: [key], deploy: {update_config: {monitor: 1ms}}}";
    private static final String TOOL = "tool: {image: hello, profiles: [extra]}";
    private static final String MIGRATED =
            """
            migrate: {image: hello, environment: [V]}
            web: {image: hello, environment: [V], depends_on: {migrate: {condition: service_completed_successfully}}}
            """;

    @TempDir private Path folder;
    @AutoClose private ServedWorld world;
    private BeltRun run;
    private ClusterClient api;
    private FakeTasks tasks;

    @BeforeEach
    void begin() {
        world = ServedWorld.in(folder, 1);
        run = world.run();
        run.env.putAll(Map.of("BELT_TIMEOUT", "30s", "V", "1"));
        api = world.served().nodes().api();
        tasks = world.served().nodes().tasks();
    }

    private void write(String services) throws IOException {
        Files.writeString(
                folder.resolve("compose.yaml"),
                "name: ${NAME:-shop}\nvolumes: {a: {}, b: {}}\nsecrets: {key: {environment: V}}\nservices:\n"
                        + services.indent(2));
    }

    private void compose(int exit, String line) {
        run.belt(exit, ("compose " + line).split(" "));
    }

    private void deploy(int version) {
        run.env.put("V", Integer.toString(version));
        compose(0, "up -d");
    }

    private void assertVersion(int version) {
        assertThat(api.services().require("shop_web").spec().env()).contains("V=" + version);
    }

    private void mount(int exit, String service, String volumes) throws IOException {
        write("%s: {image: hello, volumes: [%s]}".formatted(service, volumes));
        compose(exit, "up -d -y --remove-orphans");
    }

    @Test
    void aRollbackGoesBackOneSuccessfulDeploymentEvenAcrossDown() throws IOException {
        tasks.exit(FakeTask.ofService("shop_tool"), 1);
        write(WEB + "\ntool: {image: hello, environment: [V]}");
        for (int version = 1; version <= 3; version++) {
            deploy(version);
            Await.until(
                    "the tool has exited",
                    () ->
                            api.services().requireAll(List.of("shop_tool")).getFirst().running()
                                    == 0);
        }
        compose(0, "down");
        compose(0, "up -d web");
        deploy(3);
        compose(0, "rollback -y");
        assertVersion(2);
        compose(0, "down");
        compose(0, "rollback -y");
        assertVersion(1);
        compose(10, "rollback -y");
        assertThat(run.err).contains("belt compose up").doesNotContain("stack deploy");
        compose(0, "down");
        compose(0, "down -v");
        assertThat(api.resources().list(StackReleases.KIND)).isEmpty();
        assertThat(api.files().list(SharedFile.Kind.SECRET)).isEmpty();
    }

    @Test
    void aFailedDeploymentIsAReleaseOnlyAfterARetrySucceeds() throws IOException {
        write(WEB);
        deploy(1);
        for (int expected : List.of(1, 2)) {
            FakeTasks.Rule failing = tasks.exit(FakeTask.ofService("shop_job"), 1);
            write(WEB + "\njob: {image: hello, deploy: {mode: replicated-job}}");
            run.env.put("V", "2");
            compose(1, "up -d");
            failing.lift();
            write(WEB);
            if (expected == 2) {
                deploy(2);
            }
            deploy(3);
            compose(0, "rollback -y");
            assertVersion(expected);
        }
    }

    @Test
    void aRollbackFailsIfAServiceThatRanBeforeExits() throws IOException {
        write("web: {image: hello, environment: [V]}");
        deploy(1);
        deploy(2);
        tasks.exit(FakeTask.ofService("shop_web"), 1);
        compose(1, "rollback -y");
        assertVersion(1);
    }

    @Test
    void aStoppedMigrationDelaysNoDeployment() throws Exception {
        write(MIGRATED);
        run.run("compose", "up", "-d", "--timeout", "1s");
        compose(0, "stop migrate");
        // The new version of the job has no task.
        api.services().change("shop_migrate", spec -> spec.withCommand(List.of("other")));
        tasks.exit(FakeTask.ofService("shop_migrate"), 0);
        deploy(2);
        assertVersion(2);
    }

    @Test
    void otherDataNeedsConsent() throws IOException {
        mount(0, "db", "'a:/data'");
        mount(10, "db", "'b:/data'");
        assertThat(run.err).contains("data-loss", "volume shop_b instead of volume shop_a");
        compose(0, "up --plan");
        assertThat(run.err).contains("data-loss", "volume shop_b instead of volume shop_a");
        mount(10, "db", "");
        mount(10, "db", "'a:/moved'");
        mount(10, "db", "'a:/data', 'b:/data/uploads'");
        mount(10, "store", "'b:/data'");
        compose(0, "-p shop down");
        mount(10, "store", "'b:/data'");
        mount(10, "db", "'b:/data'");
        compose(0, "up -d --accept-risk data-loss");
        compose(10, "rollback -y");
        assertThat(run.err).contains("volume shop_a instead of volume shop_b");
    }

    @Test
    void theSameDataNeedsNoConsent() throws IOException {
        mount(0, "db", "'a:/data'");
        mount(0, "db", "'a:/data/:ro', '/etc/localtime:/data/zone:ro'");
        mount(0, "store", "'a:/data'");
        write(
                "store: {image: hello, volumes: ['a:/data'], profiles: [old]}\ntest: {image: hello, volumes: ['b:/data']}");
        compose(0, "up -d");
        compose(0, "-p staging up -d");
    }

    @Test
    void aRenamedProjectNeedsConsent() throws IOException {
        mount(0, "db", "'a:/data'");
        run.env.put("NAME", "store");
        compose(10, "up -d");
        assertThat(run.err).contains("volume store_a instead of volume shop_a");
        compose(0, "-p shop down");
        compose(10, "-p other up -d");
    }

    @Test
    void simultaneousDeploymentsRunTheirMigrationsInTurn() throws Exception {
        write(MIGRATED);
        List<FutureTask<Integer>> commands = List.of(start("1"), start("2"));
        Await.until("a migration runs", () -> migrations().stream().anyMatch(FakeTask::isRunning));
        run.env.put("V", "3");
        compose(6, "up -d --timeout 1s");
        assertThat(run.err).contains("stack.migration-running");
        assertThat(migrations()).hasSize(1);

        migrations().getFirst().exit(0);
        Await.until(
                "the other migration runs",
                () -> migrations().size() == 2 && migrations().getLast().isRunning());

        migrations().getLast().exit(0);
        for (FutureTask<Integer> command : commands) {
            assertThat(command.get()).isZero();
        }
        assertThat(api.services().require("shop_web").spec().env())
                .isEqualTo(migrations().getLast().spec().env());
    }

    private List<FakeTask> migrations() {
        return tasks.all().stream().filter(FakeTask.ofService("shop_migrate")).toList();
    }

    private FutureTask<Integer> start(String version) {
        var other = new BeltRun(folder);
        other.env.putAll(run.env);
        other.env.put("V", version);
        var command = new FutureTask<>(() -> other.run("compose", "up", "-d"));
        Thread.startVirtualThread(command);
        return command;
    }

    @Test
    void downSelectsWhatComposeSelects() throws IOException {
        write("db: {image: hello, volumes: ['a:/data']}\nweb: {image: hello, depends_on: [db]}");
        deploy(1);
        compose(0, "run -d web");
        String oneOff = run.out.strip();
        Files.delete(folder.resolve("compose.yaml"));
        compose(0, "-p shop down unknown");
        assertThat(api.services().list()).hasSize(3);
        compose(0, "-p shop down --timeout 1 db");
        assertThat(api.services().list()).extracting(ServiceSummary::name).containsExactly(oneOff);
        compose(0, "-p shop down --remove-orphans");
        assertThat(api.services().list()).isEmpty();
        compose(0, "-p shop down -v --plan");
        assertThat(run.out).contains("volume shop_a");
    }

    private void assertServices(String... names) {
        assertThat(api.services().list())
                .extracting(ServiceSummary::name)
                .containsExactlyInAnyOrder(names);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--profile extra down;up -d web",
                "--profile extra down",
                "down tool",
                "rm -s -f tool"
            })
    void aRollbackLeavesOutWhatWasRemovedBeforeTheDeployment(String removal) throws IOException {
        write(WEB + "\n" + TOOL);
        compose(0, "--profile extra up -d");
        List.of(removal.split(";")).forEach(line -> compose(0, line));
        deploy(2);
        compose(0, "rollback -y");
        assertVersion(1);
        assertServices("shop_web");
        compose(0, "rollback -y -d");
        assertServices("shop_web", "shop_tool");
    }

    @Test
    void anOrphanReturnsOnlyWithTheReleaseThatHadIt() throws IOException {
        write(WEB + "\nold: {image: hello}");
        deploy(1);
        write(WEB);
        for (int version = 1; version <= 2; version++) {
            compose(0, "down --remove-orphans");
            deploy(version);
        }
        compose(0, "rollback -y");
        assertServices("shop_web");
        compose(0, "rollback -y -d");
        assertServices("shop_web", "shop_old");
    }

    @Test
    void aRollbackStartsOnlyTheStoppedServicesThatTheDeploymentStarted() throws IOException {
        write(WEB + "\n" + TOOL);
        compose(0, "--profile extra up -d");
        compose(0, "stop web tool");
        deploy(2);
        write(WEB);
        compose(0, "up -d --remove-orphans");
        for (int version : List.of(2, 1)) {
            compose(0, "stop web");
            compose(0, "rollback -y");
            assertVersion(version);
            assertThat(api.services().list())
                    .filteredOn(each -> each.spec().stopped())
                    .extracting(ServiceSummary::name)
                    .containsExactly("shop_tool");
        }
    }

    @Test
    void mountsOutlastTheirReleases() throws IOException {
        mount(0, "db", "'a:/data'");
        write(WEB);
        compose(0, "up -d --remove-orphans");
        for (int version = 2; version <= StackReleases.MAX_RELEASES + 2; version++) {
            deploy(version);
        }
        mount(10, "db", "'b:/data'");
        mount(0, "cache", "'b:/cache'");
        compose(0, "rollback -y");
        mount(10, "cache", "'a:/cache'");
        mount(0, "db", "'a:/data'");
    }

    @Test
    void oldRemovedProjectsKeepOnlyTheirMounts() throws IOException {
        write("db: {image: hello, secrets: [key], volumes: ['a:/data']}");
        compose(0, "-p shop up -d");
        compose(0, "-p shop down");
        for (int i = 0; i < 25; i++) {
            api.resources()
                    .put(
                            StackReleases.KIND,
                            "preview" + i,
                            StackReleases.NONE.withCurrentSaved(Release.of(List.of())));
        }
        // Another value of -p is another instance, which needs no consent.
        compose(0, "-p last up -d");
        compose(0, "-p last down");
        assertThat(api.resources().list(StackReleases.KIND))
                .hasSize(21)
                .filteredOn(each -> each.value().currentSaved())
                .hasSize(20);
        assertThat(api.files().list(SharedFile.Kind.SECRET))
                .extracting(SharedFile::name)
                .containsExactly("last_key");
        mount(10, "db", "'b:/data'");
        assertThat(run.err).contains("volume shop_b instead of volume shop_a");
        mount(0, "db", "'a:/data'");
    }

    @Test
    void aRemovedProjectKeepsItsAdoptedImage() throws IOException {
        List<ServiceSpec> services =
                List.of(
                        ServiceSpec.ofImage(
                                "old_db", "belt.internal/postgres:adopted-0123456789ab"));
        StackReleases saved =
                StackReleases.NONE.withCurrentSaved(Release.of(services)).withDeployment("d1");
        api.resources().put(StackReleases.KIND, "old", saved.withRemembered(services));
        for (int i = 0; i < 20; i++) {
            api.resources().put(StackReleases.KIND, "preview" + i, saved);
        }
        write(WEB);
        deploy(1);
        compose(0, "down");
        assertThat(api.resources().find(StackReleases.KIND, "preview0")).isEmpty();
        assertThat(api.resources().find(StackReleases.KIND, "old").orElseThrow().earlier())
                .hasSize(1);
    }

    @Test
    void aProjectWithoutReleasesLeavesNoSecret() throws IOException {
        write(WEB);
        compose(0, "run -d web");
        compose(0, "down --remove-orphans");
        assertThat(api.files().list(SharedFile.Kind.SECRET)).isEmpty();
    }
}
