package belt.operations.applications.deploy;

import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.model.HostAccess;
import belt.model.ServiceSpec;
import belt.model.state.ReservedNames;
import belt.operations.applications.stack.FileStep;
import belt.operations.applications.stack.ServiceStep;
import belt.operations.applications.stack.StackPlan;
import belt.operations.applications.stack.StackStep;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.TreeSet;

/// Finds the steps that need the role admin. The leader enforces the role too, but only after the builds.
final class RoleCheck {
    private RoleCheck() {}

    /// @throws BeltException.MissingCredentials if the operator's role does not allow a step
    static void require(ClusterClient manager, StackPlan plan) {
        var hostAccess = new TreeSet<String>();
        var reserved = new TreeSet<String>();
        var specs = new ArrayList<>(plan.services().toList());
        var updated = new HashSet<String>();
        for (StackStep step : plan.steps()) {
            switch (step) {
                case ServiceStep.UpdateService update -> updated.add(update.id());
                case ServiceStep.RerunJob rerun -> specs.add(rerun.job().spec());
                case FileStep.CreateFile(var file)
                        when ReservedNames.includeFile(file.name(), file.labels()) ->
                        reserved.add(file.name());
                default -> {}
            }
        }
        if (!updated.isEmpty()) {
            // Removing host access from a service also needs the role.
            manager.services().list().stream()
                    .filter(service -> updated.contains(service.id()))
                    .forEach(service -> specs.add(service.spec()));
        }
        for (ServiceSpec spec : specs) {
            if (!HostAccess.restricted(spec.container()).isEmpty()) {
                hostAccess.add(spec.name());
            }
            if (ReservedNames.include(spec)) {
                reserved.add(spec.name());
            }
        }
        if (hostAccess.isEmpty() && reserved.isEmpty()) {
            return;
        }
        try {
            manager.cluster().inspect(); // Only admins may.
        } catch (BeltException.MissingCredentials e) {
            throw e.withDetail(
                    hostAccess.isEmpty()
                            ? "nothing was changed; these objects have a name or label that is reserved for belt: "
                                    + String.join(", ", reserved)
                            : "nothing was changed; these services have host access: "
                                    + String.join(", ", hostAccess));
        }
    }
}
