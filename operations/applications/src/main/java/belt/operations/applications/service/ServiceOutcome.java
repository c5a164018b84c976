package belt.operations.applications.service;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.TaskSamples;
import belt.client.TaskSummary;
import belt.model.TaskState;
import java.util.List;

/// What became of a service's current spec, without waiting for it.
public final class ServiceOutcome {
    private ServiceOutcome() {}

    /// The tasks that the other methods need for these services.
    public static TaskSamples tasks(ClusterClient manager, List<ServiceSummary> services) {
        return manager.tasks()
                .upToDate(
                        services.stream()
                                .filter(each -> each.isJob() || each.running() == 0)
                                .toList());
    }

    /// Whether no task runs because they have failed, rather than because the service was stopped.
    public static boolean hasFailed(TaskSamples upToDate, ServiceSummary service) {
        return service.running() == 0
                && !service.spec().stopped()
                && upToDate.of(service).stream().anyMatch(task -> task.state() == TaskState.FAILED);
    }

    /// Whether deploying it runs it once: a job without a schedule, or a service that has exited successfully and is not restarted.
    public static boolean runsOnce(TaskSamples upToDate, ServiceSummary service) {
        return service.isJob() ? service.schedule().isEmpty() : hasCompleted(upToDate, service);
    }

    /// Whether it has run to its end successfully.
    public static boolean hasCompleted(TaskSamples upToDate, ServiceSummary service) {
        if (service.isJob()) {
            return JobRun.of(service, upToDate).complete();
        }
        if (service.running() > 0) {
            return false;
        }
        List<TaskSummary> tasks = upToDate.of(service);
        if (service.spec().stopped()
                && tasks.stream().anyMatch(task -> task.state() == TaskState.SHUTDOWN)) {
            return false;
        }
        return tasks.stream().anyMatch(task -> task.state() == TaskState.COMPLETE)
                && tasks.stream().allMatch(task -> task.state().compareTo(TaskState.RUNNING) > 0);
    }
}
