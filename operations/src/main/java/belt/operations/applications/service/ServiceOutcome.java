package belt.operations.applications.service;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.model.TaskState;
import belt.model.UpdateStatus;
import java.util.List;
import java.util.Optional;

/// What became of a service's current spec, without waiting for it.
public final class ServiceOutcome {
    private ServiceOutcome() {}

    /// Whether its update was paused or rolled back, or its tasks fail. A completed update remains a success if tasks fail later.
    public static boolean hasFailed(ClusterClient manager, ServiceSummary service) {
        Optional<UpdateStatus> update = service.updateStatus();
        if (service.schedule().isPresent() || hasCompleted(manager, service)) {
            return false;
        }
        if (update.isPresent() && update.get().state() != UpdateStatus.State.UPDATING) {
            return update.get().state() != UpdateStatus.State.COMPLETED;
        }
        if (update.isEmpty() && service.running() > 0) {
            return false;
        }
        return Convergence.tasks(manager, service).stream()
                .anyMatch(task -> !task.status().error().isEmpty());
    }

    /// Whether deploying it runs it once: a job without a schedule, or a service that has exited successfully and is not restarted.
    public static boolean runsOnce(ClusterClient manager, ServiceSummary service) {
        return service.isJob() ? service.schedule().isEmpty() : hasCompleted(manager, service);
    }

    /// Whether it has run to its end successfully.
    public static boolean hasCompleted(ClusterClient manager, ServiceSummary service) {
        if (service.isJob()) {
            return JobRun.of(service, Convergence.tasks(manager, service)).complete();
        }
        if (service.running() > 0) {
            return false;
        }
        List<TaskSummary> tasks = Convergence.tasks(manager, service);
        return tasks.stream().anyMatch(task -> task.state() == TaskState.COMPLETE)
                && tasks.stream().allMatch(task -> task.state().compareTo(TaskState.RUNNING) > 0);
    }
}
