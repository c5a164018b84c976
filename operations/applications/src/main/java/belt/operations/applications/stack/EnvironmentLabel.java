package belt.operations.applications.stack;

import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.operations.applications.stack.merge.Reconciler;
import belt.operations.workspace.file.FileProblem;
import java.util.List;

/// Records the environment for which a stack was deployed. It protects the stack where the cluster file is missing or outdated.
public final class EnvironmentLabel {
    public static final String NAME = Reconciler.MARKS + "environment";

    private EnvironmentLabel() {}

    /// @param selected empty if no environment is selected
    /// @throws BeltException.Refused if a service of the stack was deployed for another environment
    public static void requireSelected(LiveStack live, String stack, String selected) {
        requireSelected(live.services(), stack, selected);
    }

    /// The same for a list of the cluster's services.
    public static void requireSelected(
            List<ServiceSummary> services, String stack, String selected) {
        for (ServiceSummary service : services) {
            String owner = service.labels().getOrDefault(NAME, selected);
            if (LiveStack.belongs(service.labels(), stack) && !owner.equals(selected)) {
                throw new BeltException.Refused(
                                FileProblem.ENVIRONMENT,
                                "%s belongs to environment %s, but %s is selected"
                                        .formatted(
                                                stack,
                                                owner,
                                                selected.isEmpty() ? "none" : selected))
                        .withDetail(
                                "nothing was changed; pass -e %s in the directory of belt.yaml. If that environment no longer exists, run belt service update --label-rm %s %s"
                                        .formatted(owner, NAME, service.name()));
            }
        }
    }
}
