package belt.operations.applications.service;

import belt.client.ClusterClient;
import belt.client.ServiceField;
import belt.client.ServiceSummary;

/// Starts runs of jobs whose spec stays as it is.
public final class JobStart {
    private JobStart() {}

    /// Runs a job again whose last run has failed: the cause may have been mended elsewhere.
    ///
    /// @return whether a run was started
    public static boolean retry(ClusterClient manager, String name) {
        ServiceSummary service = manager.services().require(name);
        if (!service.isJob() || !JobRun.of(service, Convergence.tasks(manager, service)).failed()) {
            return false;
        }
        start(manager, service);
        return true;
    }

    /// Starts a run now, also if it has a schedule.
    public static void start(ClusterClient manager, ServiceSummary job) {
        String[] counter = ServiceField.FORCE_UPDATE.path();
        manager.services().change(job.id(), spec -> spec.put(spec.number(counter) + 1, counter));
    }
}
