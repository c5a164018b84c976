package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.json.JsonObject;
import belt.core.yaml.YamlProblem;

/// A service that names no mode is a job if another one waits for its end, or if it has a schedule.
final class ImpliedJob {
    private ImpliedJob() {}

    /// As with `docker compose`, it is not tried again unless the file says so.
    ///
    /// @param service is changed
    /// @return false if it names a mode that is not a job's
    static boolean make(JsonObject service) {
        if (service.has("deploy", "mode")) {
            return service.text("deploy", "mode").endsWith("-job");
        }
        JsonObject deploy =
                service.object("deploy").remove("update_config").remove("rollback_config");
        if (service.text("restart").equals("no")) {
            service.remove("restart");
        }
        if (!service.has("restart") && !deploy.has("restart_policy")) {
            deploy.put("none", "restart_policy", "condition");
        }
        service.put(deploy.put("replicated-job", "mode"), "deploy");
        return true;
    }

    /// @param place where the service stands
    /// @throws BeltException.InvalidInput if it has a schedule and a mode that is not a job's
    static void ifScheduled(String place, JsonObject service) {
        if (service.has(ExtensionKeys.KEY, "schedule") && !make(service)) {
            throw new BeltException.InvalidInput(
                            YamlProblem.BAD_VALUE,
                            place
                                    + ": only jobs can have a schedule, but the mode is "
                                    + service.text("deploy", "mode"))
                    .withDetail("omit the mode, or set it to replicated-job or global-job");
        }
    }
}
