package belt.control.schedule;

import belt.control.loop.ControlLoop;
import belt.control.loop.Outbox;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.TaskState;
import belt.model.schedule.Schedule;
import belt.store.Action;
import belt.store.Change;
import belt.store.Store;
import belt.store.Watch;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts the runs of scheduled jobs.
///
/// A run is due at the schedule's first time after the service was last written. Starting a run writes the service, on the condition
/// that nobody else has, and so does leaving one out. So a time is used once whoever leads, and times that passed without a leader
/// become one late run.
public final class JobSchedules implements ControlLoop {
    private static final Logger LOG = LoggerFactory.getLogger(JobSchedules.class);

    /// How often a run that waits for the last one looks again.
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /// How often an unfinished backup is checked, and so the minimum time before it is repeated.
    private static final Duration BACKUP_INTERVAL = Duration.ofSeconds(10);

    /// A job that was written further in the future was written by a wrong clock. This exceeds the day by which the log's time may be ahead.
    private static final Duration MAX_CLOCK_ERROR = Duration.ofHours(25);

    /// @param service as it was when the time was computed
    private record Next(Service service, Schedule schedule, Instant at) {}

    private final Outbox outbox;
    private final InstantSource clock;
    private final Map<ServiceId, Next> jobs = new HashMap<>();

    /// When to check the current run of each backup job, until its outcome is known.
    private final Map<ServiceId, Instant> backupChecks = new HashMap<>();

    private final TrialSuspension trial = new TrialSuspension();
    private @Nullable Store store;
    private Instant leadingSince = Instant.MIN;

    public JobSchedules(Outbox outbox, InstantSource clock) {
        this.outbox = outbox;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "schedules";
    }

    @Override
    public Watch open(Store opened) {
        store = opened;
        jobs.clear();
        backupChecks.clear();
        leadingSince = clock.instant();
        return opened.watch(
                view -> {
                    trial.open(view);
                    view.services().forEach(this::follow);
                },
                Change.OfService.class,
                Change.OfResource.class);
    }

    @Override
    public void observe(List<Change> changes) {
        for (Change change : changes) {
            if (trial.observe(change)) {
                Objects.requireNonNull(store)
                        .read(view -> List.copyOf(view.services()))
                        .forEach(this::follow);
            }
            if (change instanceof Change.OfService(var before, var after)) {
                if (before != null) {
                    jobs.remove(before.id());
                }
                if (after != null) {
                    follow(after);
                }
            }
        }
    }

    private void follow(Service service) {
        if (service.spec().backup().isPresent()) {
            backupChecks.put(service.id(), clock.instant().plus(BACKUP_INTERVAL));
        }
        service.spec()
                .schedule()
                .filter(_ -> !service.spec().stopped() && !trial.suspendsSchedule(service))
                .ifPresent(schedule ->
                        jobs.put(
                                service.id(),
                                new Next(
                                        service,
                                        schedule,
                                        schedule.after(service.meta().updatedAt()))));
    }

    @Override
    public void decide() {
        Instant now = clock.instant();
        Map.copyOf(backupChecks)
                .forEach((job, at) -> {
                    if (!at.isAfter(now)) {
                        checkBackup(job, now);
                    }
                });
        for (Next next : List.copyOf(jobs.values())) {
            if (next.service().meta().updatedAt().isAfter(now.plus(MAX_CLOCK_ERROR))) {
                LOG.warn(
                        "rescheduling job {}: its last run is dated in the future",
                        next.service().spec().name());
                write(next.service());
                continue;
            }
            if (next.at().isAfter(now)) {
                continue;
            }
            Service job = next.service();
            Schedule.Overlap overlap = next.schedule().overlap();
            if (isBackupThat(job, ScheduledBackup::awaitsVolume)) {
                jobs.put(job.id(), new Next(job, next.schedule(), now.plus(BACKUP_INTERVAL)));
            } else if (overlap == Schedule.Overlap.REPLACE || !isRunning(job)) {
                LOG.info("starting a scheduled run of job {}", job.spec().name());
                write(job.withNextRun());
            } else if (overlap == Schedule.Overlap.SKIP) {
                LOG.warn(
                        "skipping a scheduled run of job {}: the previous run has not finished",
                        job.spec().name());
                write(job);
            } else {
                jobs.put(job.id(), new Next(job, next.schedule(), now.plus(INTERVAL)));
            }
        }
    }

    private void checkBackup(ServiceId id, Instant now) {
        backupChecks.remove(id);
        Next next = jobs.get(id);
        if (next == null) {
            return;
        }
        Service job = next.service();
        if (isBackupThat(job, ScheduledBackup::isUnfinished)) {
            backupChecks.put(id, now.plus(BACKUP_INTERVAL));
        } else if (isBackupThat(
                job, backup -> backup.needsRepeating(next.schedule(), leadingSince, now))) {
            jobs.put(id, new Next(job, next.schedule(), now));
        }
    }

    private boolean isBackupThat(Service job, Predicate<ScheduledBackup> condition) {
        return Objects.requireNonNull(store)
                .read(view ->
                        job.spec()
                                .backup()
                                .map(settings -> new ScheduledBackup(view, job, settings))
                                .filter(condition)
                                .isPresent());
    }

    /// The job returns to the loop with this change, or with the one that it conflicts with.
    private void write(Service job) {
        jobs.remove(job.id());
        outbox.propose(List.of(new Action.PutService(job, job.meta().version())), _ -> {});
    }

    /// A task that waits for a node or for its next attempt does not count: it would hold back all later runs.
    private boolean isRunning(Service job) {
        return Objects.requireNonNull(store)
                .read(view ->
                        view.tasksOf(job.id()).stream()
                                .anyMatch(task ->
                                        task.number() != 0
                                                && !task.state().terminal()
                                                && task.desired() != TaskState.READY
                                                && !task.desired().after(TaskState.COMPLETE)));
    }

    @Override
    public @Nullable Instant due() {
        return Stream.concat(jobs.values().stream().map(Next::at), backupChecks.values().stream())
                .min(Comparator.naturalOrder())
                .orElse(null);
    }
}
