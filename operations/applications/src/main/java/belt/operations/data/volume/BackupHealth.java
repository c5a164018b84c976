package belt.operations.data.volume;

import belt.client.BackupSummary;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.model.ServiceVolumes;
import belt.model.TaskState;
import belt.model.VolumeIdentity;
import belt.model.backup.VolumeSnapshot;
import belt.model.schedule.Schedule;
import belt.model.setting.BackupSettings;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The state of a volume's backups, from their stored results and the tasks of their job.
///
/// @param snapshot the last good snapshot of the volume's present data; empty if none is recorded
/// @param time when the last good backup was made
/// @param earlierTime when the last good backup was made, if the data was replaced since
/// @param problem a sentence for the operator; empty if there is nothing to attend to
/// @param drill empty if the volume has no restore drill
/// @param flaw why that backup may not bring the data back; empty if nothing is known against it
public record BackupHealth(
        String volume,
        String job,
        State state,
        String snapshot,
        Optional<Instant> time,
        Optional<Instant> earlierTime,
        Optional<Instant> checkedAt,
        String problem,
        Optional<Drill> drill,
        String flaw) {
    /// @param proven the time of the last snapshot that passed
    /// @param error empty unless the last drill failed
    public record Drill(Optional<Instant> proven, String error) {
        public String text() {
            return proven.map(Instant::toString).orElse("never")
                    + (error.isEmpty() ? "" : " (last drill failed)");
        }
    }

    public enum State {
        NONE,
        OK,
        RUNNING,
        PENDING,
        OVERDUE,
        FAILED,
        DAMAGED,
        /// The files are saved, but the `before` command did not run.
        PARTIAL,
        /// The snapshot is saved, but the last restore drill failed.
        UNPROVEN,
        /// The files were read while containers could write to them, or at another time than the service's other volumes.
        INCONSISTENT,
        /// The snapshots are lost with the node.
        LOCAL,
        /// The snapshot does not record what the two previous states depend on.
        UNVERIFIED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// @return by name, for the volumes that have a backup job
    public static Map<String, BackupHealth> of(
            ClusterClient manager, List<ClaimedVolume> volumes, Instant now) {
        var all = new TreeMap<String, BackupHealth>();
        List<ClaimedVolume> backedUp =
                volumes.stream()
                        .filter(each -> BackupJob.find(each.services(), each.name()).isPresent())
                        .toList();
        List<BackupSummary> stored = backedUp.isEmpty() ? List.of() : manager.volumes().backups();
        List<BackupJob> jobs =
                backedUp.isEmpty() ? List.of() : BackupJob.list(manager.services().list());
        for (ClaimedVolume volume : backedUp) {
            BackupJob job = BackupJob.find(volume.services(), volume.name()).orElseThrow();
            all.put(
                    volume.name(),
                    of(
                            job,
                            findApart(job, volume.services(), jobs),
                            volume.claim().identity(),
                            stored.stream()
                                    .filter(each -> each.volume().equals(volume.name()))
                                    .findFirst(),
                            manager.tasks().list(Map.of("service", List.of(job.service().id()))),
                            now));
        }
        return all;
    }

    /// Another volume that a writer of the job's volume writes to, and that is captured at other times because it has another repository.
    static Optional<String> findApart(
            BackupJob job, List<ServiceSummary> users, List<BackupJob> jobs) {
        List<ServiceVolumes> writers =
                users.stream()
                        .map(each -> new ServiceVolumes(each.spec()))
                        .filter(each -> !each.isJob() && each.writes(job.volume()))
                        .toList();
        return jobs.stream()
                .filter(other -> !other.settings().repository().equals(job.settings().repository()))
                .map(BackupJob::volume)
                .filter(other -> writers.stream().anyMatch(each -> each.writes(other)))
                .findFirst();
    }

    /// @param apart see {@link #findApart}
    static BackupHealth of(
            BackupJob job,
            Optional<String> apart,
            @Nullable VolumeIdentity identity,
            Optional<BackupSummary> stored,
            List<TaskSummary> tasks,
            Instant now) {
        BackupSummary result =
                stored.filter(each -> each.repository().equals(job.settings().repository()))
                        .orElse(BackupSummary.NONE);
        boolean sameData =
                identity == null
                        || result.dataSet().isEmpty()
                        || result.dataSet().equals(identity.id());
        // A job whose runs have stored no result is judged by its tasks.
        Optional<Instant> time =
                stored.isPresent()
                        ? result.time()
                        : tasks.stream()
                                .filter(task -> task.state() == TaskState.COMPLETE)
                                .map(task -> task.status().at())
                                .max(Comparator.naturalOrder());
        Optional<TaskSummary> last =
                tasks.stream()
                        .max(Comparator.comparing(TaskSummary::createdAt))
                        .filter(task -> time.filter(task.status().at()::isBefore).isEmpty());
        TaskState phase = last.map(TaskSummary::state).orElse(TaskState.NEW);
        boolean failed = phase == TaskState.FAILED || phase == TaskState.REJECTED;
        String taskError = last.map(task -> task.status().error()).orElse("");
        Optional<Instant> missed =
                job.service()
                        .schedule()
                        .map(schedule ->
                                schedule.after(time.orElseGet(() -> job.service().createdAt())))
                        .filter(due -> due.plus(Schedule.GRACE).isBefore(now));
        String name = job.volume();
        Optional<Drill> drill =
                Optional.ofNullable(job.settings().drill())
                        .map(_ ->
                                new Drill(
                                        result.provenAt()
                                                .filter(_ -> sameData)
                                                .map(each -> each.truncatedTo(ChronoUnit.SECONDS)),
                                        result.drillError()));
        BiFunction<State, String, BackupHealth> health =
                (state, problem) ->
                        new BackupHealth(
                                name,
                                job.service().name(),
                                state,
                                sameData ? "%.8s".formatted(result.snapshot()) : "",
                                time.filter(_ -> sameData)
                                        .map(each -> each.truncatedTo(ChronoUnit.SECONDS)),
                                time.filter(_ -> !sameData)
                                        .map(each -> each.truncatedTo(ChronoUnit.SECONDS)),
                                result.checkedAt(),
                                problem,
                                drill,
                                StoredData.Backup.flawOf(result));
        if (result.damaged()) {
            return health.apply(State.DAMAGED, "the backup repository of " + name + " is damaged");
        }
        if (failed || !result.error().isEmpty()) {
            return health.apply(
                    State.FAILED,
                    "the last backup of "
                            + name
                            + " failed: "
                            + (failed ? taskError : result.error()));
        }
        if (phase == TaskState.PENDING && !taskError.isEmpty()) {
            return health.apply(
                    State.PENDING, "the backup of " + name + " cannot start: " + taskError);
        }
        if (missed.isPresent()) {
            return health.apply(
                    State.OVERDUE,
                    "the backup of "
                            + name
                            + " that was due at "
                            + missed.get()
                            + (phase == TaskState.RUNNING ? " is still running" : " did not run"));
        }
        if (drill.isPresent() && !result.drillError().isEmpty()) {
            return health.apply(
                    State.UNPROVEN,
                    "the restore drill of " + name + " failed: " + result.drillError());
        }
        if (result.hookSkipped() && sameData) {
            return health.apply(
                    State.PARTIAL,
                    "the last backup of "
                            + name
                            + " has its files but no new dump: the before command did not run because its service was stopped");
        }
        if (time.isPresent() && sameData && phase != TaskState.RUNNING) {
            BackupSettings settings = job.settings();
            Optional<VolumeSnapshot.Conditions> conditions = result.conditions();
            if (!conditions.map(VolumeSnapshot.Conditions::paused).orElse(settings.pauses())) {
                return health.apply(
                        State.INCONSISTENT,
                        "the last backup of %s was taken without a pause, so its files may be from different moments; remove pause: false, deploy, and run: belt volume backup %s"
                                .formatted(name, name));
            }
            if (conditions.filter(VolumeSnapshot.Conditions::ownDisk).isPresent()) {
                return health.apply(
                        State.LOCAL,
                        "the backups of %s are on the disk of its node, in %s, and would be lost with it"
                                .formatted(name, settings.repository()));
            }
            if (apart.isPresent()) {
                return health.apply(
                        State.INCONSISTENT,
                        "%s and %s belong to one service but have different repositories, so their backups are from different moments; give them the same repository, deploy, and run: belt volume backup %1$s"
                                .formatted(name, apart.get()));
            }
            if (conditions.isEmpty()) {
                return health.apply(
                        State.UNVERIFIED,
                        "an older belt made the last backup of %s, and did not record whether it is consistent and outside the node's own disk; after belt upgrade, run: belt volume backup %s"
                                .formatted(name, name));
            }
        }
        return health.apply(
                phase == TaskState.RUNNING
                        ? State.RUNNING
                        : time.isPresent() && sameData ? State.OK : State.NONE,
                result.pruneError().isEmpty()
                        ? ""
                        : "expired snapshots of "
                                + name
                                + " were not removed: "
                                + result.pruneError());
    }

    /// The lines of `belt why` about the backups of a service's volumes.
    public static List<String> explain(
            ClusterClient manager,
            List<ServiceSummary> services,
            ServiceSummary service,
            Instant now) {
        if (BackupJob.list(services).isEmpty()) {
            return List.of();
        }
        return of(
                        manager,
                        ClaimedVolume.list(manager).stream()
                                .filter(each -> each.claim().holds(service))
                                .toList(),
                        now)
                .values()
                .stream()
                .flatMap(each -> Stream.of(each.problem, each.lastGood()))
                .filter(line -> !line.isEmpty())
                .toList();
    }

    String lastGood() {
        return time.map(at ->
                        (flaw.isEmpty() ? "the last good backup of " : "the last snapshot of ")
                                + volume
                                + " is from "
                                + at
                                + (snapshot.isEmpty() ? "" : ", snapshot " + snapshot)
                                + (flaw.isEmpty() ? "" : ", but it is " + flaw))
                .or(() ->
                        earlierTime.map(at ->
                                "the data of %s was replaced after its last backup at %s"
                                        .formatted(volume, at)))
                .orElse("volume " + volume + " has no good backup yet");
    }

    /// For a table.
    public String text() {
        return time.map(Instant::toString)
                        .or(() -> earlierTime.map(at -> at + " (earlier data)"))
                        .orElse("never")
                + (state == State.OK || state == State.NONE
                        ? ""
                        : (state == State.FAILED ? " (last run " : " (") + state.word() + ")");
    }

    /// For structured output.
    public Map<String, Object> data() {
        return new TreeMap<>(
                Map.of(
                        "state",
                        state.word(),
                        "snapshot",
                        snapshot,
                        "time",
                        time.map(Instant::toString).orElse(""),
                        "checked",
                        checkedAt.map(Instant::toString).orElse(""),
                        "proven",
                        drill.flatMap(Drill::proven).map(Instant::toString).orElse(""),
                        "problem",
                        problem));
    }
}
