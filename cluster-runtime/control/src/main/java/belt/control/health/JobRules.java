package belt.control.health;

import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.backup.BackupEvent;
import belt.model.backup.BackupStatus;
import belt.model.backup.RepositoryRequest;
import belt.model.backup.VolumeSnapshot;
import belt.model.health.ProblemKind;
import belt.model.health.ServiceCause;
import belt.model.health.ServiceVerdict;
import belt.model.schedule.Schedule;
import belt.model.setting.BackupSettings;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/// The conditions of jobs, including volume backups.
record JobRules(View view, TaskIndex tasks, Instant now, Consumer<Condition> found) {
    void check(Service job, ServiceVerdict verdict) {
        job.spec()
                .backup()
                .ifPresentOrElse(
                        settings -> checkBackup(job, verdict, settings),
                        () -> checkJob(job, verdict));
    }

    /// The command that starts such a job reports its result.
    static boolean isOneOff(Service job) {
        return job.spec().labels().containsKey(ServiceSpec.ONE_OFF_LABEL)
                || RepositoryRequest.isJob(job.spec());
    }

    private void checkJob(Service job, ServiceVerdict verdict) {
        String name = job.spec().name();
        findFailure(verdict)
                .ifPresent(failure ->
                        found.accept(
                                Condition.of(
                                                ProblemKind.JOB_FAILED,
                                                name,
                                                failure.cause(),
                                                failure.text("job " + name))
                                        .after(Condition.BRIEF)));
        // A run may take until the next one is due.
        findBlocked(verdict)
                .or(() ->
                        job.spec()
                                .schedule()
                                .filter(_ ->
                                        tasks.counts(view, job).live() > 0
                                                && findFailure(verdict).isEmpty())
                                .flatMap(schedule ->
                                        Optional.of(
                                                        schedule.after(
                                                                tasks.history(job)
                                                                        .completedAt()
                                                                        .orElse(
                                                                                job.meta()
                                                                                        .createdAt())))
                                                .filter(due -> isLate(schedule.after(due)))
                                                .map(JobRules::missed)))
                .ifPresent(reason ->
                        found.accept(
                                Condition.of(
                                        ProblemKind.JOB_OVERDUE,
                                        name,
                                        name,
                                        "job " + name + reason)));
    }

    private void checkBackup(Service job, ServiceVerdict verdict, BackupSettings settings) {
        String volume = settings.volume();
        String name = job.spec().name();
        if (view.claim(volume).isEmpty()) {
            return; // no task has created the volume yet
        }
        BackupStatus status =
                view.find(BackupStatus.KIND, volume)
                        .filter(each -> each.repository().equals(settings.repository()))
                        .orElse(BackupStatus.initial(settings.repository()));
        // Outdated nodes store no status.
        Instant lastGood =
                Optional.ofNullable(status.lastGood())
                        .map(VolumeSnapshot::time)
                        .or(tasks.history(job)::completedAt)
                        .orElse(job.meta().createdAt());
        Optional<String> failure =
                Optional.ofNullable(status.check())
                        .filter(BackupEvent.Checked::damaged)
                        .map(_ -> "the backup repository of " + volume + " is damaged")
                        .or(() ->
                                Optional.ofNullable(status.failure())
                                        .map(BackupEvent.Failed::error)
                                        .or(() -> findErrorAfter(verdict, lastGood))
                                        .map(error ->
                                                "the last backup of "
                                                        + volume
                                                        + " failed: "
                                                        + error));
        if (settings.drill() != null && status.drillFailure() != null) {
            found.accept(
                    Condition.of(
                                    ProblemKind.BACKUP_DRILL_FAILED,
                                    volume,
                                    name,
                                    "the restore drill of "
                                            + volume
                                            + " failed: "
                                            + status.drillFailure().error())
                            .withCommand("belt logs " + name)
                            .after(Duration.ZERO));
        }
        if (failure.isPresent()) {
            found.accept(
                    Condition.of(ProblemKind.BACKUP_FAILED, volume, name, failure.get())
                            .after(Duration.ZERO));
        }
        findBlocked(verdict)
                .or(() ->
                        job.spec()
                                .schedule()
                                .map(schedule -> schedule.after(lastGood))
                                .filter(this::isLate)
                                .map(JobRules::missed))
                .ifPresent(reason ->
                        found.accept(
                                Condition.of(
                                        ProblemKind.BACKUP_OVERDUE,
                                        volume,
                                        name,
                                        "the backup of " + volume + reason)));
    }

    /// A failure counts once it is final, or when the retries fail too.
    private static Optional<ServiceVerdict.Finding> findFailure(ServiceVerdict verdict) {
        return verdict.find(ServiceCause.JOB_FAILED::equals)
                .or(() -> ServiceRules.findLastingLoop(verdict));
    }

    private static Optional<String> findErrorAfter(ServiceVerdict verdict, Instant time) {
        return findFailure(verdict)
                .filter(each -> each.hasFailures(slot -> slot.last().status().at().isAfter(time)))
                .map(ServiceVerdict.Finding::detail);
    }

    private static Optional<String> findBlocked(ServiceVerdict verdict) {
        return verdict.find(ServiceCause.UNSCHEDULABLE::equals)
                .map(each -> each.text(""))
                .or(() ->
                        verdict.find(ServiceCause.NODE_DOWN::equals)
                                .map(each -> " cannot finish: " + each.text("")));
    }

    private boolean isLate(Instant due) {
        return due.plus(Schedule.GRACE).isBefore(now);
    }

    private static String missed(Instant due) {
        return " was due at " + due + " and has not succeeded";
    }
}
