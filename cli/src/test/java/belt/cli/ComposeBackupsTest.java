package belt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import belt.agent.describe.NodeDescriber;
import belt.client.ServiceSummary;
import belt.daemon.testkit.Await;
import belt.daemon.testkit.FakeTask;
import belt.daemon.testkit.TestCluster;
import belt.daemon.testkit.TestNode;
import belt.model.NodeDescription;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.setting.BackupSettings;
import belt.model.setting.KeepPolicy;
import belt.model.setting.RecoveryPolicy;
import belt.operations.data.volume.BackupJob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which backup jobs `belt compose` deploys, against a cluster in this process.
class ComposeBackupsTest {
    @TempDir private Path folder;
    private ServedWorld world;
    private BeltRun run;
    private TestCluster cluster;

    @BeforeEach
    void begin() throws IOException {
        world = ServedWorld.in(folder, 1);
        run = world.run();
        run.env.put("BELT_TIMEOUT", "30s");
        cluster = world.served().nodes();
        Files.writeString(folder.resolve("key"), "password");
    }

    @AfterEach
    void end() {
        world.close();
    }

    private void write(String rest) throws IOException {
        Files.writeString(
                folder.resolve("compose.yaml"),
                """
                name: shop
                secrets: {key: {file: key}}
                x-saved: &saved {backup: {repository: /backups, password: key, keep: "${KEEP:-2}"}}
                """
                        + rest);
    }

    private void compose(int exit, String line) {
        run.belt(exit, ("compose " + line).split(" "));
    }

    private List<BackupSettings> backups() {
        return cluster.api().services().list().stream()
                .flatMap(each -> each.spec().backup().stream())
                .toList();
    }

    private ServiceSpec spec(String key) {
        return cluster.api().services().require("shop_" + key).spec();
    }

    @Test
    void jobsFollowTheDataWhicheverServicesAndProfilesAreNamed() throws IOException {
        write(
                """
                volumes: {rows: {x-belt: *saved}, mail: {x-belt: *saved}}
                services:
                  web: {image: hello, depends_on: [db]}
                  db: {image: hello, volumes: ["rows:/rows"]}
                  mail:
                    image: hello
                    profiles: [mail]
                    volumes: ["mail:/mail", {type: bind, source: ./spool, target: /spool, x-belt: *saved}]
                """);
        compose(0, "up -d --no-deps web");
        assertThat(backups()).isEmpty();
        compose(0, "up -d web");
        assertThat(backups()).extracting(BackupSettings::volume).containsExactly("shop_rows");
        compose(0, "up -d mail");
        assertThat(backups()).hasSize(3);

        run.env.put("KEEP", "5");
        compose(0, "up -d --remove-orphans --no-deps web");
        assertThat(backups())
                .hasSize(3)
                .filteredOn(each -> each.keep() == 5)
                .extracting(BackupSettings::volume)
                .containsExactlyInAnyOrder("shop_rows", "shop_mail");
    }

    @Test
    void theScriptOfAnEarlierReleaseIsNoReasonToUpdateAJob() throws IOException {
        write(
                "volumes: {rows: {x-belt: *saved}}\nservices: {db: {image: hello, volumes: ['rows:/rows']}}\n");
        compose(0, "up -d");
        ServiceSummary job = BackupJob.require(cluster.api(), "shop_rows").service();
        assertThat(job.spec().command()).containsExactly("belt-backup");
        cluster.api()
                .services()
                .change(job.name(), spec -> spec.withCommand(List.of("sh", "-c", "restic backup")));

        compose(0, "up -d --plan");
        assertThat(run.out + run.err).contains("unchanged: 1 network, 1 secret, 2 services");
    }

    @Test
    void periodsAndDrillsAreDeployedAndRemoved() throws IOException {
        String file =
                "services: {db: {image: hello, volumes: ['rows:/rows']}}\nvolumes: {rows: {x-belt: {backup: {repository: /backups, password: key, %s}}}}\n";
        write(file.formatted("keep: {daily: 7, monthly: 2}, drill: '@weekly'"));
        compose(0, "up -d");
        assertThat(run.err).contains("to accept the pause");
        assertThat(backups().getFirst().retention()).isEqualTo(new KeepPolicy(0, 7, 0, 2));
        run.belt(0, "volume", "ls");
        assertThat(run.out).contains("PROVEN RESTORE");

        write(file.formatted("keep: 3, max_pause: 1m, own_disk: true"));
        compose(0, "up -d");
        assertThat(run.err).doesNotContain("to accept the pause");
        assertThat(backups().getFirst().retention()).isEqualTo(KeepPolicy.ofLast(3));
        assertThat(backups().getFirst().drill()).isNull();
        assertThat(backups().getFirst().allowsOwnDisk()).isTrue();
    }

    @Test
    void aNodeThatCannotGetResticRefusesABackup() throws IOException {
        TestNode node = cluster.leader();
        node.machine()
                .features(
                        Stream.concat(
                                        NodeDescriber.ON_NETWORKS.stream(),
                                        Stream.of(NodeDescription.LACKS_RESTIC))
                                .toList());
        node.restart();
        cluster.awaitReady();
        Await.until(
                "it has reported its features",
                () ->
                        cluster.api().nodes().list().stream()
                                .anyMatch(each ->
                                        each.description()
                                                .features()
                                                .contains(NodeDescription.LACKS_RESTIC)));
        write(
                "services: {db: {image: hello, volumes: ['rows:/rows']}}\nvolumes: {rows: {x-belt: *saved}}");
        compose(10, "up -d");
        assertThat(run.err).contains("volume.no-restic");
        assertThat(cluster.api().services().list()).isEmpty();
    }

    @Test
    void automaticRecoveryCanBeTurnedOnAndOff() throws IOException {
        String file =
                "services: {db: {image: hello, volumes: ['rows:/rows']}}\nvolumes: {rows: {x-belt: {backup: {repository: /backups, password: key%s}}}}";
        write(file.formatted(", recover: {max_age: 30s}"));
        compose(2, "up -d");
        write(file.formatted(", recover: {max_age: 2h}, before: dump, pause: false"));
        compose(2, "up -d");
        assertThat(run.err).contains("inconsistent files");
        write(
                """
                services: {db: {image: hello, volumes: ['rows:/rows', 'log:/log']}}
                volumes:
                  rows: {x-belt: {backup: {repository: /one, password: key, recover: {max_age: 2h}}}}
                  log: {x-belt: {backup: {repository: /two, password: key, recover: {max_age: 2h}}}}\
                """);
        compose(2, "up -d");
        assertThat(run.err).contains("files from different moments");
        write(file.formatted(", recover: {max_age: 2h}"));
        compose(0, "up -d");
        assertThat(spec("rows-backup").settings().recovery())
                .contains(new RecoveryPolicy(Duration.ofHours(2), Duration.ofMinutes(1)));
        write(file.formatted(""));
        compose(0, "up -d");
        assertThat(spec("rows-backup").settings().recovery()).isEmpty();
    }

    @Test
    void aFailedBackupIsNoChange() throws IOException {
        write(
                "services: {db: {image: hello, volumes: ['rows:/rows']}}\nvolumes: {rows: {x-belt: *saved}}");
        compose(0, "up -d");
        Files.writeString(
                folder.resolve("belt.yaml"),
                "{cluster: demo, provider: fake, machines: [{name: node1, role: manager, size: 512mb}], project: .}");
        run.belt(0, "up", "--plan");
        String before = run.out;

        cluster.tasks().exit(FakeTask.ofService("shop_rows-backup"), 1);
        run.belt(1, "volume", "backup", "shop_rows");
        compose(0, "up -d --plan --exit-code");
        run.belt(0, "up", "--plan");
        assertThat(run.out).isEqualTo(before);
    }

    @Test
    void volumesOfOneServiceInDifferentRepositoriesAreNotOk() throws IOException {
        write(
                """
                services:
                  db: {image: hello, volumes: ['rows:/rows', 'log:/log']}
                  web: {image: hello, volumes: ['pages:/pages', 'log:/log:ro']}
                volumes:
                  rows: {x-belt: *saved}
                  pages: {x-belt: *saved}
                  log: {x-belt: {backup: {repository: /other, password: key}}}\
                """);
        compose(0, "up -d");
        cluster.tasks().exit(task -> task.spec().job(), 0);
        run.belt(0, "volume", "backup", "shop_rows");
        assertThat(run.err).contains("shop_rows and shop_log", "different moments");
        run.belt(0, "volume", "backup", "shop_pages");
        assertThat(run.err).doesNotContain("different moments");
    }

    @Test
    void everyWritableMountCanHaveABackup() throws IOException {
        write(
                """
                services:
                  app:
                    image: hello
                    volumes:
                      - ./site:/site
                      - {type: bind, source: ./site/pages, target: /pages, x-belt: *saved}
                      - {type: bind, source: ./pgdata, target: /pg/, x-belt: *saved}
                      - {type: bind, source: /srv/media, target: /media, x-belt: *saved}
                      - {type: bind, source: /srv/app.db, target: /app.db, x-belt: *saved}
                      - {type: volume, target: /state, x-belt: *saved}
                """);
        compose(0, "up -d");
        for (String job :
                List.of(
                        "bind-site-pages",
                        "bind-pgdata",
                        "host-srv-media",
                        "host-srv-app-db",
                        "app-state")) {
            assertThat(spec(job + "-backup").claims(0))
                    .hasSize(1)
                    .isSubsetOf(new ServiceVolumes(spec("app")).used());
        }
        assertThat(backups()).extracting(BackupSettings::volume).doesNotHaveDuplicates();
        compose(0, "up -d --remove-orphans");
        assertThat(run.out).contains("nothing to do");

        write(
                "services: {app: {image: hello, volumes: [{type: bind, source: ./key, target: /key, read_only: true, x-belt: *saved}]}}");
        compose(2, "up -d");
        assertThat(run.err).contains("/key holds no persistent data");
    }
}
