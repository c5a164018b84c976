package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.ServiceSummary;
import belt.client.SharedFile;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.FakeTask;
import belt.daemon.testkit.FakeTasks;
import belt.daemon.testkit.TestCluster;
import belt.operations.data.volume.BackupJob;
import belt.operations.data.volume.LaterJobs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Order, versions of secrets, schedules and claims of a compose file, in a real cluster.
@Tag("slow")
class DeploymentsTest {
    private static final String QUICK = "deploy: {update_config: {monitor: 1ms}}";

    @TempDir private Path folder;
    private ServedWorld world;
    private BeltRun run;
    private TestCluster nodes;

    @BeforeEach
    void begin() throws IOException {
        world = ServedWorld.in(folder, 1);
        run = world.run();
        nodes = world.served().nodes();
    }

    @AfterEach
    void end() {
        world.close();
    }

    private void deploy(int exit, String file, String... options) throws IOException {
        Files.writeString(folder.resolve("compose.yaml"), file.replace("QUICK", QUICK));
        run.belt(
                exit,
                Stream.concat(
                                Stream.of("stack", "deploy", "--resolve-image", "never", "shop"),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    private List<String> services() {
        return nodes.api().services().list().stream().map(ServiceSummary::name).toList();
    }

    private List<String> files(SharedFile.Kind kind) {
        return nodes.api().files().list(kind).stream().map(SharedFile::name).toList();
    }

    @Test
    void aFailedMigrationStopsTheDeploymentAndRunsAgainWithTheNext() throws IOException {
        String file =
                """
                services:
                  web: {image: hello, QUICK, depends_on: {migrate: {condition: service_completed_successfully}}}
                  migrate: {image: hello, restart: "no", depends_on: {db: {condition: service_healthy}}}
                  db: {image: hello, QUICK}
                """;
        FakeTasks.Rule failing = nodes.tasks().exit(FakeTask.ofService("shop_migrate"), 3);
        deploy(1, file);
        assertThat(run.err)
                .contains("shop_migrate is not running", "log: world", "not deployed: shop_web")
                .doesNotContain("ignored in a stack");
        assertThat(services()).containsExactlyInAnyOrder("shop_db", "shop_migrate");

        failing.lift();
        nodes.tasks().exit(FakeTask.ofService("shop_migrate"), 0);
        run.belt(0, "stack", "deploy", "--plan", "shop");
        assertThat(run.out).contains("~ job shop_migrate  run again");
        deploy(0, file);
        assertThat(nodes.tasks().all())
                .extracting(task -> task.spec().name())
                .containsExactly("shop_db", "shop_migrate", "shop_migrate", "shop_web");
        deploy(0, file);
        assertThat(run.out).contains("nothing to do");
    }

    @Test
    void aRestoreNamesTheJobsThatCompletedAfterItsSnapshot() throws IOException {
        nodes.tasks().exit(FakeTask.ofService("shop_migrate"), 0);
        deploy(0, "services: {migrate: {image: hello, deploy: {mode: replicated-job}}}");
        Instant completed = nodes.api().tasks().list(Map.of()).getFirst().status().at();
        assertThat(LaterJobs.warnings(nodes.api(), "shop", completed)).isEmpty();
        assertThat(LaterJobs.warnings(nodes.api(), "other", Instant.EPOCH)).isEmpty();

        String warning =
                LaterJobs.warnings(nodes.api(), "shop", completed.minusSeconds(1)).getFirst();
        run.belt(0, warning.replaceFirst(".*: belt ", "").split(" "));
        assertThat(nodes.tasks().all()).hasSize(2);
    }

    @Test
    void whyCountsOnlyTheCurrentRunOfAJob() throws IOException {
        String file =
                "services: {migrate: {image: %s, restart: 'no', deploy: {mode: replicated-job}}}";
        FakeTasks.Rule passing = nodes.tasks().exit(FakeTask.ofService("shop_migrate"), 0);
        deploy(0, file.formatted("first"));
        run.belt(0, "why", "shop_migrate");
        assertThat(run.out).contains("0 running, 1 complete");

        passing.lift();
        nodes.tasks().exit(FakeTask.ofService("shop_migrate"), 3);
        deploy(1, file.formatted("second"));
        run.belt(0, "why", "shop_migrate");
        assertThat(run.out).contains("0 running, 0 complete");
    }

    @Test
    void scalingKeepsTheTasksOfAServiceWithoutARestartCondition() throws IOException {
        String file =
                "services: {web: {image: hello, deploy: {replicas: %d, update_config: {monitor: 1ms}, restart_policy: {delay: 1ms}}}}";
        deploy(0, file.formatted(1));
        run.belt(0, "service", "scale", "shop_web=2");
        deploy(0, file.formatted(3));
        assertThat(nodes.tasks().all()).hasSize(3);
    }

    @Test
    void aServiceThatMayEndAndAGlobalOneWithoutNodesAreAsTheFileSays() throws IOException {
        nodes.tasks().exit(FakeTask.ofService("shop_once"), 0);
        deploy(
                0,
                """
                services:
                  once: {image: hello, deploy: {update_config: {monitor: 1ms}, restart_policy: {condition: on-failure}}}
                  gpu: {image: hello, deploy: {update_config: {monitor: 1ms}, mode: global, placement: {constraints: [node.labels.gpu==yes]}}}
                """);
        assertThat(run.err).contains("0 of 0 tasks running");
        Await.until(
                "it has ended",
                () -> nodes.api().tasks().list(Map.of()).getFirst().stateText(),
                "complete"::equals);
        run.belt(0, "service", "update", "--label-add", "a=b", "shop_once");
        assertThat(run.err).contains("0 of 1 tasks running, 1 completed");
    }

    @Test
    void filesThatComposeWouldChooseAreNamedAndThePrintedFileMeansTheSame() throws IOException {
        Files.writeString(
                folder.resolve("compose.yaml"),
                "services: {a: {image: x, command: [echo, $$HOME]}}");
        Files.writeString(folder.resolve("compose.override.yml"), "");
        run.belt(0, "stack", "config");
        assertThat(run.err).contains("compose.override.yml is not loaded automatically");
        String printed = run.out;
        Files.writeString(folder.resolve("compose.yaml"), printed);
        Files.writeString(folder.resolve(".env"), "COMPOSE_FILE=a.yaml:b.yaml");
        run.belt(0, "stack", "config");
        assertThat(run.out).isEqualTo(printed).contains("$$HOME");
        assertThat(run.err).contains("ignores COMPOSE_FILE");
    }

    @Test
    void whatCannotBeWaitedForIsNamedAndDeployed() throws IOException {
        deploy(
                0,
                """
                services:
                  a: {image: hello, depends_on: [b, nobody]}
                  b: {image: hello, depends_on: [a]}
                """,
                "-d");
        assertThat(run.err)
                .contains(
                        "a does not wait for nobody",
                        "b does not wait for a: their depends_on entries form a cycle");
        assertThat(services()).hasSize(2);
    }

    @Test
    void newContentRollsItsServicesAndTheVersionsOfReleasesStay() throws IOException {
        String file =
                """
                services: {web: {image: hello, QUICK, secrets: [key], configs: [page]}}
                secrets: {key: {content: %1$s}}
                configs: {page: {content: %1$s}}
                """;
        deploy(0, file.formatted("one"));
        deploy(0, file.formatted("two"), "--plan");
        assertThat(run.out)
                .contains("+ secret shop_key.v2", "+ config shop_page.v2", "~ service shop_web");
        assertThat(files(SharedFile.Kind.SECRET)).containsExactly("shop_key");
        deploy(0, file.formatted("two"));
        deploy(0, file.formatted("three"));
        assertThat(files(SharedFile.Kind.SECRET))
                .containsExactlyInAnyOrder("shop_key", "shop_key.v2", "shop_key.v3");
        assertThat(files(SharedFile.Kind.CONFIG))
                .containsExactlyInAnyOrder("shop_page", "shop_page.v2", "shop_page.v3");
        assertThat(nodes.tasks().all()).hasSize(3);
        deploy(0, file.formatted("three"));
        assertThat(run.out).contains("nothing to do");

        run.belt(
                0,
                "service",
                "update",
                "--rollback",
                "-d",
                "-y",
                "--accept-risk",
                "config-change",
                "shop_web");
        deploy(0, file.formatted("two"), "-d");
        assertThat(run.out).contains("nothing to do");
    }

    @Test
    void aScheduledJobRunsOnlyAtItsTimeOrWhenForced() throws IOException {
        String file =
                "services: {report: {image: hello, x-belt: {schedule: {cron: '%s', timezone: Asia/Tokyo}}}}";
        deploy(2, file.formatted("0 25 * * *"));
        assertThat(run.err).contains("compose.yaml:1:", "whose hour '25' is not between 0 and 23");
        deploy(0, file.formatted("0 4 29 2 *"));
        run.belt(0, "why", "shop_report");
        assertThat(run.out).contains("-02-29 04:00 Asia/Tokyo");
        assertThat(nodes.tasks().all()).isEmpty();
        run.belt(0, "service", "update", "--force", "shop_report");
        Await.until("the job runs", () -> nodes.tasks().all().size(), count -> count == 1);
        run.belt(2, "service", "create", "--label", "belt.schedule=@daily", "hello");
        assertThat(run.err).contains("only a job can have the label belt.schedule");
    }

    @Test
    void aVolumeThatIsClaimedLaterIsWhereItsTaskRuns() throws IOException {
        String file =
                "services: {db: {image: hello, QUICK, volumes: ['data:/data']}}\nvolumes: {data: {%s}}";
        deploy(0, file.formatted("x-belt: {claim: false}"));
        assertThat(nodes.api().volumes().claims()).isEmpty();
        deploy(0, file.formatted("x-belt: {claim: true}"));

        assertThat(nodes.tasks().all()).hasSize(1);
        String node = nodes.tasks().all().getFirst().node();
        run.belt(0, "volume", "ls");
        assertThat(run.out).contains("shop_data\t" + node + "\tin use\tshop_db");

        run.belt(10, "node", "drain", node);
        assertThat(run.err)
                .contains(
                        "its volumes are claimed there", "belt node drain --move-volumes " + node);
        run.belt(0, "stack", "rm", "-y", "shop");
        run.belt(0, "volume", "ls");
        assertThat(run.out).contains("shop_data\t" + node + "\tunused");
    }

    @Test
    void aMoveAsksBeforeItLeavesAnotherVolumeBehind() throws IOException {
        deploy(
                0,
                """
                services: {db: {image: db, volumes: ["data:/data", "plain:/plain"], %s}}
                volumes: {data: {x-belt: {claim: true}}, plain: {x-belt: {claim: false}}}
                """
                        .formatted(QUICK));
        String holder = nodes.api().volumes().claims().getFirst().hostname();
        String other = nodes.addWorker().name();
        nodes.awaitReady();

        run.belt(10, "volume", "move", "-y", "shop_data", other);

        assertThat(run.err).contains("volume shop_plain of shop_db would stay behind on " + holder);
    }

    @Test
    void backupJobsCanBeDeployedBeforeTheApplication() throws IOException {
        String file =
                """
                services: {db: {image: db, volumes: ["data:/data"], QUICK}}
                volumes: {data: {x-belt: {backup: {repository: /backups, password: key, max_pause: 10s}}}}
                secrets: {key: {content: example}}
                """;
        deploy(2, file.replace("10s", "0s"));
        deploy(0, file, "--backups-only");
        assertThat(services()).containsExactly("shop_data-backup");
        assertThat(BackupJob.require(nodes.api(), "shop_data").settings().maxPause())
                .hasSeconds(10);
        deploy(0, file);
        run.belt(0, "why", "shop_db");
        assertThat(run.out).contains("volume shop_data has no good backup yet");
    }

    @Test
    void formerPasswordsOfBackupsStay() throws IOException {
        for (String password : List.of("one", "two", "three", "three")) {
            deploy(
                    0,
                    """
                    services: {db: {image: db, volumes: ["data:/data"], %s}}
                    volumes: {data: {x-belt: {backup: {repository: /backups, password: key}}}}
                    secrets: {key: {content: %s}}
                    """
                            .formatted(QUICK, password));
            if (password.equals("two")) {
                assertThat(run.err).contains("its repository keeps the one of secret shop_key ");
            }
        }

        assertThat(files(SharedFile.Kind.SECRET))
                .containsExactly("shop_key", "shop_key.v2", "shop_key.v3");
    }

    @Test
    void whatIsMisplacedOrNoCertificateChangesNothing() throws IOException {
        deploy(2, "services: {web: {image: web, deploy: {x-belt: {routes: [a.test]}}}}");
        assertThat(run.err).contains("x-belt must be directly under a service or a volume");

        deploy(
                2,
                "{services: {web: {image: web, x-belt: {routes: [{host: a.test, certificate: pem}]}}}, secrets: {pem: {content: text}}}",
                "--plan");
        assertThat(run.err).contains("service web: secret shop_pem: ");

        deploy(0, "{x-belt: {routes: [a.test]}, services: {web: {image: web}}}", "--plan");
        assertThat(run.err).contains("x-belt outside of services and volumes");
        assertThat(services()).isEmpty();
    }
}
