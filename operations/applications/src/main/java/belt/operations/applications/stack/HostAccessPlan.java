package belt.operations.applications.stack;

import belt.model.HostAccess;
import belt.model.ServiceSpec;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.List;

/// Highlights {@link HostAccess} in plans.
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

    private static boolean isRestricted(ServiceSpec spec) {
        return !HostAccess.restricted(spec.container()).isEmpty();
    }
}
