package belt.control.schedule;

import belt.control.volume.VolumeLocations;
import belt.model.Service;
import belt.model.Task;
import belt.model.backup.BackupStatus;
import belt.model.backup.VolumeSnapshot;
import belt.model.schedule.Schedule;
import belt.model.setting.BackupSettings;
import belt.store.View;
import java.time.Instant;
import java.util.List;

/// How the schedule of a backup differs from that of other jobs: it waits for the volume, and repeats a run that an outage ended.
record ScheduledBackup(View view, Service job, BackupSettings settings) {
    /// Whether the first deployment has yet to place a task with the volume. A run would fail, and claim the volume for its own node.
    boolean awaitsVolume() {
        return view.claim(settings.volume()).isEmpty()
                && VolumeLocations.holders(view, settings.volume()).isEmpty()
                && view.serviceByName(settings.service()).stream()
                        .flatMap(service -> view.tasksOf(service.id()).stream())
                        .allMatch(task -> task.number() == 0);
    }

    /// Whether the outcome of the current run is still unknown.
    boolean isUnfinished() {
        List<Task> run = currentRun();
        return job.jobIteration() > 0
                && (run.isEmpty() || run.stream().anyMatch(VolumeLocations::isLive));
    }

    /// Whether a scheduled snapshot is missing because the current run was stopped, lost its node, or may have failed for lack of a leader.
    boolean needsRepeating(Schedule schedule, Instant leadingSince, Instant now) {
        Instant lastGood =
                view.find(BackupStatus.KIND, settings.volume())
                        .map(BackupStatus::lastGood)
                        .map(VolumeSnapshot::time)
                        .orElse(job.meta().createdAt());
        List<Task> run = currentRun();
        return !run.isEmpty()
                && !schedule.after(lastGood).isAfter(now)
                && run.stream().allMatch(task -> wasInterrupted(task, leadingSince));
    }

    private static boolean wasInterrupted(Task task, Instant leadingSince) {
        return switch (task.state()) {
            case COMPLETE, REJECTED -> false;
            case FAILED -> task.meta().createdAt().isBefore(leadingSince);
            default -> !VolumeLocations.isLive(task);
        };
    }

    private List<Task> currentRun() {
        return view.tasksOf(job.id()).stream()
                .filter(task -> task.jobIteration() == job.jobIteration())
                .toList();
    }
}
