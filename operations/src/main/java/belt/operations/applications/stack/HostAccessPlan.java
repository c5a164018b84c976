package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.model.HostAccess;
import belt.model.ServiceSpec;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Highlights {@link HostAccess} in plans, and checks the operator's role before the first step.
public final class HostAccessPlan {
    private HostAccessPlan() {}

    /// The change with a line that lists the service's host access, if it has any.
    public static PlannedChange highlight(PlannedChange change, ServiceSpec spec) {
        List<String> access = HostAccess.all(spec.container());
        if (access.isEmpty() || !change.changes()) {
            return change;
        }
        var lines = new ArrayList<>(change.fields());
        lines.addFirst(
                Phrase.of(
                        "host-access",
                        "! host access: {0}{1}",
                        access,
                        Phrase.of("host-access.admin", " (needs the role admin)")
                                .when(isRestricted(spec))));
        return change.with(lines);
    }

    /// The manager enforces the role, but only after the steps before such a service have run.
    static void requireRole(ClusterClient manager, Stream<ServiceSpec> deployed) {
        List<String> restricted =
                deployed.filter(HostAccessPlan::isRestricted).map(ServiceSpec::name).toList();
        if (restricted.isEmpty()) {
            return;
        }
        try {
            manager.cluster().inspect(); // only admins may
        } catch (BeltException.MissingCredentials e) {
            throw e.withDetail(
                    "nothing was changed; these services have host access: "
                            + String.join(", ", restricted));
        }
    }

    private static boolean isRestricted(ServiceSpec spec) {
        return !HostAccess.restricted(spec.container()).isEmpty();
    }
}
