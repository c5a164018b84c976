package belt.control.migration;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.VolumeMessage;
import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.ops.BackupOps;
import belt.model.NodeId;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.backup.BackupPlan;
import belt.model.setting.BackupSettings;
import belt.model.setting.KeepPolicy;
import belt.pki.ClusterCa;
import belt.store.Action;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BackupJobsTest {
    private static final BackupSettings SETTINGS =
            new BackupSettings(
                    "data",
                    "/backups",
                    3,
                    "db",
                    "dump",
                    Duration.ofHours(1),
                    Duration.ZERO,
                    Duration.ofHours(24));

    /// The command of 0.2.0, which has the settings.
    private static final List<String> WITH_SETTINGS =
            List.of("sh", "-c", "restic backup", "backup", "data", "/backups", "3", "db", "dump");

    /// The command of 0.3.0 and 0.4.0.
    private static final List<String> FALLBACK =
            List.of(
                    "sh",
                    "-c",
                    "restic backup",
                    "backup-on-older-node",
                    "data",
                    "/backups",
                    "db",
                    "dump",
                    "3600");

    private final SteppedCluster cluster = new SteppedCluster();
    private final NodeId node = cluster.join(Specs.node("node1")).id();

    @BeforeEach
    void lead() {
        cluster.propose(new Action.PutCluster(Specs.cluster(ClusterCa.create(cluster.clock)), 0));
        cluster.lead();
    }

    private static ServiceSpec job(List<String> command, Map<String, String> labels) {
        return ServiceSpec.ofProcess("data-backup", command)
                .withLabels(labels)
                .withMode(new ServiceMode.ReplicatedJob(1, 1));
    }

    private Service stored(ServiceId id) {
        return cluster.store.read(view -> view.service(id)).orElseThrow();
    }

    private void migrate() {
        StateMigration.run(cluster.store, cluster.log);
        cluster.settle();
    }

    @Test
    void settingsMoveOutOfTheScriptWhileItsRunContinues() {
        ServiceId id = cluster.create(job(WITH_SETTINGS, Map.of(BackupSettings.LABEL, "data")));
        cluster.settle();
        Task running = cluster.tasks(id).getFirst();

        migrate();
        assertThat(stored(id).spec()).isEqualTo(job(BackupSettings.COMMAND, SETTINGS.labels()));
        assertThat(cluster.tasks(id)).containsExactly(running);
        var call = new VolumeMessage.BackupCall(1, running.id(), null, List.of(), null);
        BackupPlan plan = new BackupOps(cluster.store, cluster.log).answer(node, call).plan();
        assertThat(plan).isNotNull().extracting(BackupPlan::settings).isEqualTo(SETTINGS);
    }

    @Test
    void theScriptsArgumentsOverrideTheLabelsThatItsReleaseDidNotUpdate() {
        var outdated = SETTINGS.withRetention(new KeepPolicy(0, 7, 0, 0)).labels();
        ServiceId id = cluster.create(job(WITH_SETTINGS, outdated));
        migrate();
        assertThat(stored(id).spec().backup()).contains(SETTINGS);
    }

    @Test
    void theSpecThatARollbackRestoresIsConvertedToo() {
        ServiceId id = cluster.create(job(WITH_SETTINGS, Map.of(BackupSettings.LABEL, "data")));
        BackupSettings changed = SETTINGS.withRetention(KeepPolicy.ofLast(9));
        Service first = stored(id);
        cluster.propose(
                new Action.PutService(
                        first.withSpec(job(FALLBACK, changed.labels())), first.meta().version()));

        migrate();
        assertThat(stored(id).spec()).isEqualTo(job(FALLBACK, changed.labels()));
        assertThat(stored(id).previousSpec())
                .isEqualTo(job(BackupSettings.COMMAND, SETTINGS.labels()));
        assertThat(stored(id).jobIteration()).isEqualTo(first.jobIteration());
    }

    /// The CLI of 0.4.0 would take another command for a change, and record a release at every deployment.
    @Test
    void aJobWithItsSettingsInLabelsStaysAsItIs() {
        ServiceId id = cluster.create(job(FALLBACK, SETTINGS.labels()));
        migrate();
        assertThat(stored(id).spec()).isEqualTo(job(FALLBACK, SETTINGS.labels()));
    }

    @Test
    void otherServicesKeepTheirCommands() {
        ServiceId id = cluster.create(job(WITH_SETTINGS, Map.of()));
        migrate();
        assertThat(stored(id).spec().command()).isEqualTo(WITH_SETTINGS);
    }
}
