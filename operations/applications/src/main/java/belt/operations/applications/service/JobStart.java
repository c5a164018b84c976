package belt.operations.applications.service;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.model.ServiceSpec;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Polling;
import java.util.List;

/// Starts runs of jobs whose spec stays as it is.
public final class JobStart {
    private JobStart() {}

    /// Whether a service is a job whose last run has failed.
    public static boolean hasFailed(ClusterClient manager, ServiceSummary service) {
        return service.isJob()
                && JobRun.of(service, manager.tasks().upToDate(List.of(service))).failed();
    }

    /// Starts a run now, also if it has a schedule.
    public static void start(ClusterClient manager, ServiceSummary job) {
        manager.services().change(job.id(), ServiceSpec::forceUpdated);
    }

    /// Polls until a job's current run has ended.
    ///
    /// @throws BeltException.OperationFailed if it has failed
    public static void await(Apis apis, Polling polling, String name) throws InterruptedException {
        polling.require(
                name + " has completed",
                CoreProblem.DEADLINE,
                () -> {
                    ClusterClient manager = apis.recentManager();
                    ServiceSummary job = manager.services().require(name);
                    JobRun run = JobRun.of(job, manager.tasks().upToDate(List.of(job)));
                    if (run.failed() && job.spec().task().restart().isNever()) {
                        throw new BeltException.OperationFailed(
                                        ServiceProblem.DOES_NOT_RUN,
                                        name + " failed: " + run.error())
                                .withRemedy("belt logs " + name);
                    }
                    return run.complete();
                });
    }
}
