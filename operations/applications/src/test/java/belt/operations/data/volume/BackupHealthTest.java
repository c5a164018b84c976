package belt.operations.data.volume;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.BackupSummary;
import belt.client.ServiceSummary;
import belt.core.json.JsonObject;
import belt.model.ServiceMode;
import belt.model.ServiceSpec;
import belt.model.VolumeIdentity;
import belt.model.backup.VolumeSnapshot;
import belt.model.schedule.Schedule;
import belt.model.setting.BackupSettings;
import belt.operations.Summaries;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BackupHealthTest {
    private static final Instant GOOD = Instant.parse("2030-01-02T03:00:10Z");
    private static final VolumeIdentity IDENTITY = VolumeIdentity.create();

    private boolean hookSkipped;
    private Duration maxPause = Duration.ofMinutes(2);
    private Optional<VolumeSnapshot.Conditions> conditions =
            Optional.of(new VolumeSnapshot.Conditions(true, false));

    private BackupHealth health(
            VolumeIdentity identity, int hoursLater, String state, String error) {
        var service =
                new ServiceSummary(
                        "s",
                        1,
                        "data-backup",
                        "replicated-job",
                        "",
                        0,
                        0,
                        List.of(),
                        ServiceSpec.ofImage("data-backup", "")
                                .withMode(new ServiceMode.ReplicatedJob(1, 1))
                                .withLabel(Schedule.CRON, "0 3 * * *"),
                        JsonObject.empty());
        var job =
                new BackupJob(
                        service,
                        new BackupSettings(
                                "data",
                                "/backups",
                                0,
                                "db",
                                "",
                                Duration.ZERO,
                                maxPause,
                                Duration.ZERO));
        Instant now = GOOD.plus(Duration.ofHours(hoursLater));
        return BackupHealth.of(
                job,
                Optional.empty(),
                identity,
                Optional.of(
                        new BackupSummary(
                                "data",
                                "/backups",
                                "4bba301e00",
                                IDENTITY.id(),
                                Optional.of(GOOD),
                                "",
                                Optional.empty(),
                                false,
                                "",
                                hookSkipped,
                                Optional.empty(),
                                "",
                                conditions)),
                List.of(Summaries.task("t", 0, Instant.EPOCH, "complete", state, now, error)),
                now);
    }

    @Test
    void reportsHungPendingAndFailedRunsBesideTheLastGoodOne() {
        assertThat(health(IDENTITY, 24, "running", "").problem()).isEmpty();
        assertThat(health(IDENTITY, 26, "running", "").problem())
                .endsWith("due at 2030-01-03T03:00:00Z is still running");
        assertThat(health(IDENTITY, 26, "complete", "").text()).isEqualTo(GOOD + " (overdue)");
        assertThat(health(IDENTITY, 24, "pending", "no suitable node").problem())
                .endsWith("cannot start: no suitable node");
        assertThat(health(IDENTITY, 24, "failed", "wrong password").data())
                .containsEntry("state", "failed")
                .containsEntry("snapshot", "4bba301e");
    }

    @Test
    void theBackupOfReplacedDataDoesNotCount() {
        BackupHealth health = health(VolumeIdentity.create(), 1, "complete", "");
        assertThat(health.text()).isEqualTo(GOOD + " (earlier data)");
        assertThat(health.data()).containsEntry("state", "none").containsEntry("time", "");
    }

    @Test
    void onlyAConsistentSnapshotThatOutlivesItsNodeIsOk() {
        assertThat(health(IDENTITY, 1, "complete", "").data()).containsEntry("state", "ok");
        conditions = Optional.of(new VolumeSnapshot.Conditions(false, false));
        assertThat(health(IDENTITY, 1, "complete", "").text()).endsWith("(inconsistent)");
        conditions = Optional.of(new VolumeSnapshot.Conditions(true, true));
        assertThat(health(IDENTITY, 1, "complete", "").text()).endsWith("(local)");
        conditions = Optional.empty();
        assertThat(health(IDENTITY, 1, "complete", "").text()).endsWith("(unverified)");
        assertThat(health(IDENTITY, 1, "complete", "").problem())
                .endsWith("belt volume backup data");
        maxPause = Duration.ZERO;
        assertThat(health(IDENTITY, 1, "complete", "").text()).endsWith("(inconsistent)");
    }

    @Test
    void aSnapshotThatIsLostWithItsNodeIsNotCalledGood() {
        assertThat(health(IDENTITY, 1, "failed", "timed out").lastGood()).contains("good backup");
        conditions = Optional.of(new VolumeSnapshot.Conditions(true, true));
        assertThat(health(IDENTITY, 1, "failed", "own disk").lastGood())
                .doesNotContain("good")
                .endsWith("but it is on the node's own disk");
    }

    @Test
    void aBackupWithoutItsDumpIsPartial() {
        hookSkipped = true;
        assertThat(health(IDENTITY, 1, "complete", "").text()).isEqualTo(GOOD + " (partial)");
    }
}
