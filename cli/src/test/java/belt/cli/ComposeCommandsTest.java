package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.LogClient;
import belt.client.LogStream;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.FakeTask;
import belt.daemon.testkit.FakeTasks;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.Mount;
import belt.model.ServiceSpec;
import belt.model.setting.RunState;
import belt.operations.applications.project.DeployedProject;
import belt.operations.applications.project.ProjectLifecycle;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `belt compose` against a cluster in this process.
class ComposeCommandsTest {
    @TempDir private Path root;
    private Path folder;
    private ServedWorld world;
    private BeltRun run;
    private TestCluster cluster;

    @BeforeEach
    void begin() throws IOException {
        folder = Files.createDirectory(root.resolve("Shop"));
        world = ServedWorld.in(folder, 1);
        run = world.run();
        run.env.put("BELT_TIMEOUT", "30s");
        cluster = world.served().nodes();
    }

    @AfterEach
    void end() {
        world.close();
    }

    private void write(String services) throws IOException {
        Files.writeString(
                folder.resolve("compose.yaml"),
                "volumes: {data: {}}\nservices:\n" + services.indent(2));
    }

    private String compose(int exit, String line) {
        run.belt(exit, ("compose " + line).split(" "));
        return run.out;
    }

    private List<FakeTask> tasks(String key) {
        return cluster.tasks().all().stream().filter(FakeTask.ofService("shop_" + key)).toList();
    }

    private List<String> services() {
        return cluster.api().services().list().stream().map(ServiceSummary::name).sorted().toList();
    }

    private void awaitStatus(String key, String status) {
        Await.until(
                key + " is " + status,
                () -> compose(0, "ps -a --format {{.Status}} " + key).strip(),
                status::equals);
    }

    @Test
    @Tag("full")
    void aTaskOnADownNodeDoesNotLookHealthy() throws IOException {
        run.belt(0, "create", "512mb", "node2", "--bare");
        TestNode worker = cluster.addWorker();
        cluster.awaitReady();
        write("db: {image: hello, deploy: {placement: {constraints: [node.role==worker]}}}");
        compose(0, "up -d");
        worker.kill();
        cluster.awaitState(worker, "down");
        awaitStatus("db", "unknown (its node is down)");
        run.belt(0, "service", "ps", "shop_db");
        assertThat(run.out).contains("its node is down");
        compose(1, "up --wait");
        assertThat(run.err).contains("shop_db is not running: its node is down");
        for (String command : List.of("cp db:/file .", "top", "kill -s HUP")) {
            compose(7, command);
            assertThat(run.err).contains("container of db: node " + worker.name() + " is down");
        }
        compose(1, "stop");
        assertThat(compose(0, "ps -a --format {{.Status}}"))
                .isEqualTo("unknown (its node is down)\n");
    }

    @Test
    @Tag("full")
    void aDependencyOnADownNodeDoesNotBlockAnUpdate() throws IOException {
        run.belt(0, "create", "512mb", "node2", "--bare");
        TestNode worker = cluster.addWorker();
        cluster.awaitReady();
        String file =
                """
                db: {image: hello, deploy: {placement: {constraints: [node.role==worker]}}}
                web: {image: hello, command: %s, depends_on: [db], deploy: {placement: {constraints: [node.role==manager]}}}
                """;
        write(file.formatted("first"));
        compose(0, "up -d");
        worker.kill();
        cluster.awaitState(worker, "down");
        awaitStatus("db", "unknown (its node is down)");

        write(file.formatted("second"));
        compose(1, "up --wait");

        assertThat(run.err)
                .contains("shop_web continues without shop_db")
                .doesNotContain("not deployed");
        Await.until("web is replaced", () -> tasks("web").size(), count -> count == 2);
    }

    @Test
    void deploysOnlyTheSelectedServices() throws IOException {
        write(
                """
                web: {image: hello, depends_on: [db], environment: {FORMAT: "{{range .}}"}}
                db: {image: hello}
                cron: {image: hello}
                tool: {image: hello, profiles: [tools]}
                """);
        compose(0, "up -d --no-deps web");
        assertThat(services()).containsExactly("shop_web");
        compose(0, "up --wait web tool");
        assertThat(compose(0, "ps --services").lines()).containsExactly("db", "tool", "web");
        compose(0, "up -d");
        assertThat(compose(0, "up -d --remove-orphans")).isEqualTo("nothing to do\n");
        assertThat(compose(0, "-f compose.yaml logs -n 1 --no-log-prefix db")).isEqualTo("world\n");

        compose(0, "up -d --force-recreate web");
        compose(0, "restart web");
        assertThat(tasks("web")).hasSize(3);
        assertThat(tasks("db")).hasSize(1);
        compose(5, "up -d wbe");
        assertThat(run.err).contains("project shop has no service 'wbe'", "web");

        write("web: {image: hello}\ntool: {image: hello, profiles: [tools]}");
        compose(0, "up -d");
        assertThat(run.err).contains("shop_cron", "--remove-orphans");
        compose(0, "up -d --remove-orphans");
        compose(0, "down");
        assertThat(services()).containsExactly("shop_tool");
        compose(0, "-p shop down");
        assertThat(compose(0, "down")).isEqualTo("nothing to do\n");
        assertThat(services()).isEmpty();
    }

    @Test
    void restartWorksAfterAnOlderClientHasRemovedTheRunState() throws IOException {
        write("web: {image: hello}");
        compose(0, "up -d");
        compose(0, "restart");
        cluster.api().services().change("shop_web", spec -> spec.withRunState(RunState.INITIAL));
        compose(0, "restart");
        assertThat(tasks("web")).hasSize(3);

        compose(0, "stop");
        cluster.api().services().change("shop_web", spec -> spec.withRunState(RunState.INITIAL));
        awaitStatus("web", "running");
    }

    @Test
    void aSignalStopsAServiceOnlyIfItsContainersExit() throws IOException, InterruptedException {
        write("web: {image: hello, restart: always, stop_grace_period: 1s}");
        compose(0, "up -d");
        ServiceSummary web = cluster.api().services().require("shop_web");
        List<TaskSummary> signaled = DeployedProject.tasks(cluster.api(), web).toList();
        ProjectLifecycle.keepStopped(cluster.api(), web, signaled);
        assertThat(cluster.api().services().require("shop_web").spec().stopped()).isFalse();

        tasks("web").getFirst().exit(143);
        Await.until(
                "web has exited",
                () -> cluster.api().tasks().require(signaled.getFirst().id()),
                task -> !task.running());
        ProjectLifecycle.keepStopped(cluster.api(), web, signaled);
        assertThat(cluster.api().services().require("shop_web").spec().stopped()).isTrue();
    }

    @Test
    void aContainerIsFoundIfItsNextTaskNeverTookItOver() throws IOException {
        write("web: {image: hello, restart: always}");
        compose(0, "up -d");
        String original = containers();
        cluster.tasks().fail(FakeTasks.Step.PREPARE, FakeTask.ofService("shop_web"), "no network");

        tasks("web").getFirst().exit(137);
        awaitStatus("web", "restarting (no network)");
        assertThat(containers()).isEqualTo(original);
        compose(0, "kill");
        assertThat(containers()).isEqualTo(original);
    }

    @Test
    void aMissingDependencyIsAnError() throws IOException {
        write("web: {image: hello, depends_on: [db]}");
        compose(2, "up -d");

        write(
                """
                web: {image: hello, depends_on: {db: {condition: service_healthy}, cache: {condition: service_started, required: false}}}
                db: {image: hello, healthcheck: {test: 'true'}}
                """);
        compose(0, "up -d --no-deps web");
        compose(5, "start");
    }

    @Test
    void aDeployedProjectWithAnUndefinedDependencyRemainsManageable() throws IOException {
        write("web: {image: hello}");
        compose(0, "up -d");
        write("web: {image: hello, depends_on: [db]}");
        compose(2, "config -q");
        for (String command : List.of("ps", "logs", "stop", "start", "restart", "rm -f", "down")) {
            compose(0, command);
        }
        assertThat(services()).isEmpty();
    }

    private String containers() {
        return compose(0, "ps -a --format {{.ID}}");
    }

    @Test
    void containersLastUntilTheirDefinitionChanges() throws IOException {
        write(
                """
                web: {image: hello, deploy: {restart_policy: {delay: 0s}, update_config: {order: start-first, monitor: 1ms}}}
                db: {image: hello, depends_on: {migrate: {condition: service_completed_successfully}}}
                migrate: {image: hello}
                """);
        cluster.tasks().exit(FakeTask.ofService("shop_migrate"), 0);
        compose(0, "up -d");
        String original = containers();

        tasks("web").getFirst().exit(1);
        tasks("db").getFirst().exit(3);
        awaitStatus("db", "exited (3)");
        for (String line : List.of("up -d", "restart", "stop", "start", "stop -t 1", "up -d")) {
            compose(0, line);
            assertThat(containers()).as(line).isEqualTo(original);
            assertThat(compose(0, "ps --services"))
                    .as(line)
                    .isEqualTo(line.startsWith("stop") ? "" : "db\nweb\n");
        }
        assertThat(compose(0, "logs --no-log-prefix db")).isEqualTo("hello\nworld\n");

        compose(0, "up -d --force-recreate");
        assertThat(containers().lines()).doesNotContainAnyElementsOf(original.lines().toList());
        assertThat(compose(0, "logs -n 1 --no-log-prefix db")).isEqualTo("world\n");
    }

    @Test
    void logsPrintsBothStreamsOnStandardOutput() throws IOException {
        write("web: {image: hello}");
        compose(0, "up -d");
        tasks("web").getFirst().printError("panic");
        assertThat(compose(0, "logs --no-log-prefix web")).isEqualTo("hello\nworld\npanic\n");
    }

    @Test
    void startingAnExitedReplicaLeavesTheOthersRunning() throws IOException {
        write("web: {image: hello, deploy: {replicas: 2}}");
        assertThat(compose(0, "logs web") + compose(0, "ps -q web")).isEmpty();
        compose(0, "up -d");
        String original = containers();
        Iterator<FakeTask> replicas = tasks("web").iterator();
        for (String line : List.of("start", "up -d")) {
            int runs = tasks("web").size();
            replicas.next().exit(3);
            Await.until(
                    "a replica has exited",
                    () -> compose(0, "ps -a"),
                    table -> table.contains("exited (3)"));
            compose(0, line);
            assertThat(tasks("web")).hasSize(runs + 1).filteredOn(FakeTask::isRunning).hasSize(2);
        }
        assertThat(containers()).isEqualTo(original);
    }

    @Test
    void stopsStartsAndRemovesInDependencyOrder() throws IOException {
        write(
                """
                app: {image: hello, depends_on: {db: {condition: service_started, restart: true}}}
                db: {image: hello}
                tool: {image: hello, profiles: [tools]}
                """);
        compose(0, "stop");
        compose(1, "start");
        compose(0, "--profile tools up -d");
        assertThat(compose(0, "stop")).endsWith("app\ndb\n");
        assertThat(compose(0, "stop")).isEqualTo("nothing to do\n");
        assertThat(compose(0, "ps --services --status exited")).isEqualTo("app\ndb\n");
        run.belt(0, "why", "shop_db");
        assertThat(run.out).contains("it is stopped");
        assertThat(compose(0, "start app")).endsWith("db\napp\n");
        assertThat(compose(0, "restart db")).endsWith("db\napp\n");
        assertThat(compose(0, "restart --no-deps db")).doesNotContain("app");
        assertThat(compose(0, "up -d")).isEqualTo("nothing to do\n");
        compose(5, "stop dv");
        String app = compose(0, "ps -q app");
        int runs = tasks("app").size();
        Path file = folder.resolve("compose.yaml");
        Files.writeString(
                file, Files.readString(file).replace("db: {image", "db: {user: db, image"));
        compose(0, "up -d");
        assertThat(tasks("app")).hasSize(runs + 1);
        assertThat(compose(0, "ps -q app")).isEqualTo(app);

        compose(0, "stop --timeout 5 db");
        compose(0, "rm -f");
        assertThat(services()).containsExactly("shop_app", "shop_tool");
        compose(0, "rm -sf tool");
        assertThat(services()).containsExactly("shop_app");
    }

    @Test
    void withoutARestartPolicyAnExitIsFinalButADrainIsNot() throws IOException {
        write("web: {image: hello}\nonce: {image: hello}\ncrash: {image: hello, restart: 'no'}");
        cluster.tasks().exit(FakeTask.ofService("shop_once"), 0);
        compose(0, "up -d");
        tasks("crash").getFirst().exit(3);
        awaitStatus("crash", "exited (3)");
        awaitStatus("once", "exited (0)");

        cluster.addWorker();
        run.belt(0, "node", "update", "-y", "--availability", "drain", "node1");
        Await.until(
                "web has moved",
                () -> tasks("web"),
                all -> all.size() == 2 && all.getLast().isRunning());
        awaitStatus("web", "running");
        assertThat(tasks("crash")).hasSize(1);
        assertThat(tasks("once")).hasSize(1);

        compose(0, "up -d");
        assertThat(tasks("crash")).hasSize(2);
        assertThat(tasks("once")).hasSize(2);
        assertThat(tasks("web")).hasSize(2);

        // the replacement may have started before its dependencies
        tasks("web").getLast().exit(1);
        Await.until("web is retried", () -> tasks("web"), all -> all.size() == 3);
    }

    @Test
    void projectsDoNotTouchEachOthersData() throws IOException {
        Files.writeString(
                folder.resolve("compose.yaml"),
                "volumes: {data: {name: orders}}\nservices: {db: {image: hello, volumes: ['data:/a', './data:/b']}}");
        compose(0, "up -d");
        Path other = Files.createDirectories(root.resolve("other/shop")).resolve("compose.yaml");
        Files.writeString(other, "services: {wiki: {image: hello, volumes: ['./data:/b']}}");
        assertThat(run.run("compose", "-f", other.toString(), "up", "-d")).isNotZero();
        assertThat(run.err)
                .contains(
                        "volume shop_bind-data-data together with shop_db",
                        "an earlier deployment from " + folder);
        compose(0, "down");
        assertThat(compose(0, "down -v --plan")).contains("orders");
        assertThat(run.err).contains("remains in shop_bind-data-data");
        assertThat(compose(0, "-p test down -v --plan")).doesNotContain("orders");
    }

    @Test
    void internalNetworksKeepPortsClosed() throws IOException {
        run.belt(0, "network", "create", "--internal", "shared");
        Files.writeString(
                folder.resolve("compose.yaml"),
                """
                networks: {back: {internal: true}, shared: {external: true}, front: {}}
                services:
                  db: {image: hello, ports: ["9000:80"], networks: [back, shared]}
                  cache: {image: hello, ports: ["9002:80"], networks: [back]}
                  web: {image: hello, ports: ["9001:80"], networks: [back, front]}
                """);
        run.belt(0, "stack", "deploy", "--plan", "shop");
        assertThat(run.out).contains("9000:80");
        compose(0, "up -d");
        assertThat(run.err)
                .contains("the ports of shop_db are not published")
                .doesNotContain("9002");
        assertThat(cluster.api().services().require("shop_db").spec().ports()).isEmpty();
        assertThat(cluster.api().services().require("shop_web").spec().ports()).hasSize(1);
    }

    @Test
    void aRollbackAsksBeforeItReopensAPort() throws IOException {
        for (String port : List.of("'9000:80'", "'9001:80'", "'127.0.0.1::80'", "'9002:80'", "")) {
            write("db: {image: hello, ports: [" + port + "]}");
            compose(0, "up -d --accept-risk expose");
        }
        for (String port : List.of("9002:80", "9001:80")) {
            compose(10, "rollback -d -y");
            assertThat(run.err).contains(port + "/tcp of shop_db", "expose");
            assertThat(cluster.api().services().require("shop_db").spec().ports()).isEmpty();
            compose(0, "rollback -d -y --accept-risk expose");
            compose(0, "rollback -d -y");
        }
    }

    @Test
    void plansShowNoFreeText() throws IOException {
        String file =
                """
                volumes: {share: {driver_opts: {type: cifs, device: //nas/a, o: "a=b,c=VALUE"}}}
                services:
                  db:
                    image: hello
                    entrypoint: [sh, -c, "login VALUE"]
                    command: [run, VALUE]
                    environment: {ANY: "env:VALUE", URL: "redis://:VALUE@redis"}
                    healthcheck: {test: "redis-cli -a VALUE ping"}
                    labels: {users: VALUE}
                    deploy: {labels: {users: VALUE}}
                    logging: {driver: splunk, options: {any: VALUE}}
                    networks: {default: {driver_opts: {any: VALUE}}}
                    volumes: ["share:/share"]
                """;
        Files.writeString(folder.resolve("compose.yaml"), file.replace("VALUE", "hunter1"));
        assertThat(compose(0, "up -d") + run.err).doesNotContain("hunter");
        Files.writeString(folder.resolve("compose.yaml"), file.replace("VALUE", "hunter2"));
        assertThat(compose(10, "up --plan") + run.err)
                .contains("driver_opts.o")
                .doesNotContain("hunter");
        Files.writeString(
                folder.resolve("compose.yaml"),
                file.replace("c=VALUE", "c=hunter1").replace("VALUE", "hunter2"));
        for (String line : List.of("up --plan", "up --plan -o json", "up -d", "rollback --plan")) {
            assertThat(compose(0, line) + run.err)
                    .contains("ANY=[REDACTED]", "healthcheck.test")
                    .doesNotContain("hunter");
        }
    }

    @Test
    void logsOutliveTheirTasksButNotTheirService() throws Exception {
        write("web: {image: hello, scale: 2}\ndb: {image: hello}");
        compose(0, "up -d");
        FakeTask removed =
                tasks("web").stream()
                        .filter(task -> task.work().task().slot() == 2)
                        .findAny()
                        .orElseThrow();
        removed.print("one");
        tasks("db").getFirst().print("two");
        removed.print("three");
        Instant middle = Instant.now();
        removed.print("four");
        compose(0, "up -d --scale web=1");
        Await.until(
                "the log is retained",
                () -> retainedLogs(cluster.node("node1")),
                count -> count == 1);

        assertThat(compose(0, "logs --no-log-prefix")).endsWith("one\ntwo\nthree\nfour\n");
        assertThat(compose(0, "logs -n 1 --until " + middle + " web").lines())
                .hasSize(2)
                .last()
                .isEqualTo("shop_web.2.%.12s@node1    | three".formatted(removed.id()));
        run.belt(
                0,
                "logs",
                "--raw",
                "-f",
                "--tail",
                "1",
                "--until",
                Instant.now().plusMillis(500).toString(),
                "shop_web");
        assertThat(run.out).isEqualTo("world\nfour\n");
        // Docker's CLI would fail to inspect the deleted task.
        try (LogStream plain =
                cluster.api()
                        .logs()
                        .service("shop_web", new LogClient.Query(-1, false, null, false))) {
            assertThat(Stream.generate(plain::next).takeWhile(Optional::isPresent)).hasSize(2);
        }
        compose(2, "logs --since 1m --until 2m");

        compose(0, "down");
        Await.until(
                "the log is deleted",
                () -> retainedLogs(cluster.node("node1")),
                count -> count == 0);
        compose(0, "up -d --scale web=1");
        assertThat(compose(0, "logs --no-log-prefix web")).isEqualTo("hello\nworld\n");
    }

    @Test
    void aDownNodeWithOnlyRetainedLogsGetsANotice() throws Exception {
        TestNode worker = cluster.addWorker();
        cluster.awaitReady();
        write(
                "web: {image: hello, deploy: {placement: {constraints: [node.hostname==%s]}}}"
                        .formatted(worker.name()));
        compose(0, "up -d");
        compose(0, "up -d --scale web=0");
        Await.until("the log is retained", () -> retainedLogs(worker), count -> count == 1);
        assertThat(compose(0, "logs --no-log-prefix")).isEqualTo("hello\nworld\n");

        worker.stop();
        cluster.awaitState(worker, "down");
        assertThat(compose(0, "logs")).isEmpty();
        assertThat(run.err).contains("nodes that are not available: " + worker.name());
    }

    private static long retainedLogs(TestNode node) {
        File directory = node.config().stateDir().resolve("agent/logs").toFile();
        return Objects.requireNonNull(directory.list((_, name) -> name.endsWith(".gz"))).length;
    }

    @Test
    void logsAreInOrderAcrossTasks() throws IOException {
        write("web: {image: hello, scale: 2}");
        compose(0, "up --wait");
        for (int i = 0; i < 6; i++) {
            tasks("web").get(i % 2).print("line " + i);
        }
        assertThat(compose(0, "logs -n 3 --no-log-prefix").lines())
                .containsExactly("line 0", "line 1", "line 2", "line 3", "line 4", "line 5");
        assertThat(compose(0, "logs -t")).endsWith("Z line 5\n");
    }

    @Test
    void aServiceNameMayContainDots() throws IOException {

        write("api.test: {image: hello}\nweb: {image: hello, depends_on: [api.test]}");
        compose(0, "up -d web");
        assertThat(compose(0, "ps --services api.test")).isEqualTo("api.test\n");
        compose(0, "down api.test");
        assertThat(services()).containsExactly("shop_web");
    }

    @Test
    void aFailedMigrationHoldsBackItsDependents() throws IOException {
        write(
                "migrate: {image: hello}\nweb: {image: hello, depends_on: {migrate: {condition: service_completed_successfully}}}");
        FakeTasks.Rule failing = cluster.tasks().exit(FakeTask.ofService("shop_migrate"), 1);
        compose(1, "up -d");
        assertThat(services()).containsExactly("shop_migrate");
        failing.lift();
        cluster.tasks().exit(_ -> true, 0);
        assertThat(compose(0, "up")).contains("shop_web.1", "world");
        compose(0, "up -d");
        assertThat(tasks("migrate")).hasSize(3);
    }

    @Test
    void execAndRunPassOnTheirCommandAndExitCode() throws IOException {
        Path docker = Files.writeString(root.resolve("docker"), "#!/bin/sh\necho \"$*\"; exit 4\n");
        assertThat(docker.toFile().setExecutable(true)).isTrue();
        run.env.put("PATH", root.toString());
        write(
                """
                web: {image: hello, depends_on: [db], environment: {A: a, B: b}, ports: ["8080:80"]}
                db: {image: hello, volumes: ["data:/data", /cache]}
                """);
        FakeTasks.Rule exiting =
                cluster.tasks().exit(task -> task.spec().name().contains("-run-"), 4);
        assertThat(compose(4, "run --rm -T -e A=other web ls -l")).matches("start -ai \\w{64}\n");
        assertThat(services()).containsExactly("shop_db");
        ServiceSpec job = cluster.tasks().all().getLast().spec();
        assertThat(job.env()).containsExactly("A=other", "B=b");
        assertThat(job.container().args()).containsExactly("ls", "-l");
        assertThat(job.ports()).isEmpty();
        assertThat(job.task().networks()).singleElement().matches(each -> each.aliases().isEmpty());

        exiting.lift();
        compose(4, "run --rm db");
        assertThat(services()).as("docker has exited, but the job has not").hasSize(2);
        assertThat(run.err).contains("was kept");
        assertThat(cluster.tasks().all().getLast().spec().container().mounts())
                .extracting(Mount::source)
                .containsExactlyInAnyOrder("shop_data", "");
        assertThat(compose(4, "exec -T -u me -w /tmp -e A=b db ls -f"))
                .matches("exec -i -e A=b -u me -w /tmp \\w{64} ls -f\n");
        compose(5, "exec --index 2 db ls");
        compose(2, "run -v /a:b db");
        compose(0, "down --remove-orphans");
        assertThat(services()).isEmpty();
    }

    @Test
    void volumesSurviveAChangeOfToolAndDown() throws IOException {
        write("db: {image: hello, volumes: ['data:/data', /cache]}");
        run.belt(0, "stack", "deploy", "-d", "old");
        cluster.awaitRunning("old_db", 1);
        assertThat(run.run("compose", "up", "-d")).isNotZero();
        assertThat(run.err).contains("deployed as stack old");

        Files.writeString(folder.resolve(".env"), "COMPOSE_PROJECT_NAME=old\n");
        compose(0, "up -d");
        List<String> volumes = cluster.api().services().require("old_db").spec().claims(1);
        assertThat(volumes).hasSize(2).contains("old_data");
        compose(10, "down -v -y");
        assertThat(services()).containsExactly("old_db");
        compose(0, "down");
        assertThat(compose(0, "down -v --plan")).contains(volumes);
        compose(0, "up -d");
        assertThat(cluster.api().services().require("old_db").spec().claims(1)).isEqualTo(volumes);
    }

    @Test
    void aRenamedServiceTakesOverItsVolumeWhenTheOrphanIsRemoved() throws IOException {
        write("db: {image: hello, volumes: ['data:/data']}");
        compose(0, "up -d");
        write("postgres: {image: hello, volumes: ['data:/data']}");
        compose(10, "up -d");
        assertThat(run.err).contains("--remove-orphans");
        compose(0, "up -d --remove-orphans");
        assertThat(services()).containsExactly("shop_postgres");
    }

    @Test
    void usesTheLoginForAPrivateImage() throws IOException {
        run.env.put("DOCKER_CONFIG", root.toString());
        Files.writeString(
                root.resolve("config.json"),
                """
                {"auths": {"127.0.0.1:5000": {"auth": "YTpi"}}, "credHelpers": {"127.0.0.1:5001": "missing"}}
                """);
        write("db: {image: '127.0.0.1:5000/db'}\nweb: {image: '127.0.0.1:5001/web'}");
        compose(0, "up -d");
        assertThat(run.err)
                .contains(
                        "stores your login for 127.0.0.1:5000",
                        "continuing without a registry login");
        assertThat(tasks("db").getFirst().spec().registryAuth()).isNotNull();
        assertThat(tasks("web").getFirst().spec().registryAuth()).isNull();
    }

    @Test
    void aMissingBaseImageIsReportedBeforeAClusterIsCreated() throws IOException {
        write("web: {build: .}");
        Files.writeString(folder.resolve("Dockerfile"), "FROM belt.internal/base:1\n");
        Files.writeString(
                folder.resolve("new.yaml"),
                "cluster: other\nprovider: fake\nmachines: [{name: one, role: manager}]\nproject: .\n");
        run.belt(5, "up", "--plan", "new.yaml");
        assertThat(run.err).contains("belt.internal/base:1, which a new cluster does not have");
    }

    @Test
    void printsThePublishedAddressOfAPort() throws IOException {
        write("web: {image: hello, ports: ['8080:80', '8053:80/udp', '81']}");
        compose(0, "up -d");
        compose(0, "port web 80");
        assertThat(run.out).isEqualTo("0.0.0.0:8080\n");
        compose(0, "port --protocol udp web 80");
        assertThat(run.out).isEqualTo("0.0.0.0:8053\n");
        compose(0, "port web 81");
        assertThat(run.out.strip()).matches("0\\.0\\.0\\.0:\\d{5}");
        compose(5, "port web 82");
        compose(5, "port --index 2 web 80");
    }

    @Test
    void storesNoLoginForAnImageThatCannotBePrivate() throws IOException {
        run.env.put("DOCKER_CONFIG", root.toString());
        Files.writeString(
                root.resolve("config.json"),
                "{\"auths\": {\"https://index.docker.io/v1/\": {\"auth\": \"YTpi\"}}}");
        write("db: {image: loaded-by-hand}");
        compose(0, "up -d --pull never");
        assertThat(tasks("db").getFirst().spec().registryAuth()).isNull();
    }

    @Test
    void acceptsOrExplainsTheHabitsOfComposeUsers() throws IOException {
        write(
                "web: {image: hello, volumes: ['./out:/out']}\ndb: {image: hello, volumes: ['data:/data']}");
        compose(0, "up -d --scale web=2");
        assertThat(cluster.api().services().require("shop_web").spec().replicas()).isEqualTo(2);
        compose(10, "up -d --scale db=2");
        compose(2, "up -d --scale web");
        compose(2, "up -d --scale web=2000000000");
        assertThat(run.err).contains("web=2000000000", "between 0 and 999999");
        compose(5, "up -d --scale wbe=2");
        compose(0, "run -d web");
        assertThat(run.err).contains("files written to /out stay on the node");
    }
}
