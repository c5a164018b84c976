package belt.operations.service;

import belt.client.ServiceField;
import belt.client.ServiceSummary;
import belt.operations.api.ApiChanges;

/// Runs a job again whose last run has failed, when a deployment needs its result: the cause may have been mended elsewhere.
public final class FailedJobs {
    private FailedJobs() {}

    /// @return whether a run was started
    public static boolean retry(ApiChanges manager, String name) {
        ServiceSummary service = manager.client().requireService(name);
        if (!service.isJob()
                || !JobRun.of(service, Convergence.tasks(manager.client(), service)).failed()) {
            return false;
        }
        String[] counter = ServiceField.FORCE_UPDATE.path();
        manager.changeService(service.id(), spec -> spec.put(spec.number(counter) + 1, counter));
        return true;
    }
}
