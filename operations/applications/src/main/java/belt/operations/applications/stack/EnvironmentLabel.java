package belt.operations.applications.stack;

import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.operations.applications.stack.merge.Reconciler;
import belt.operations.workspace.file.FileProblem;

/// Records the environment for which a stack was deployed. It protects the stack where the cluster file is missing or outdated.
public final class EnvironmentLabel {
    public static final String NAME = Reconciler.MARKS + "environment";

    private EnvironmentLabel() {}

    /// @param selected empty if no environment is selected
    /// @throws BeltException.Refused if a service of the stack was deployed for another environment
    public static void requireSelected(LiveStack live, String stack, String selected) {
        for (ServiceSummary service : live.of(stack).services()) {
            String owner = service.labels().getOrDefault(NAME, selected);
            if (!owner.equals(selected)) {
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
