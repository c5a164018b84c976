package belt.operations.up;

import belt.core.BeltException;
import belt.operations.workspace.cluster.FolderRole;
import belt.operations.workspace.state.ClusterState;
import java.util.List;

/// Refuses a plan that the operator's role could only apply in part.
final class AdminSteps {
    private AdminSteps() {}

    /// A dry run shows any role what an admin's run would do.
    ///
    /// @throws BeltException.MissingCredentials if a step changes the cluster's settings, and the folder's role is below `admin`
    static void check(ClusterState cluster, List<UpStep> steps) {
        List<String> lines =
                steps.stream()
                        .filter(AdminSteps::needsAdmin)
                        .map(step -> step.planned().line())
                        .toList();
        if (!lines.isEmpty() && cluster.access().writes()) {
            try {
                FolderRole.requireAdmin(cluster, "apply this file");
            } catch (BeltException.MissingCredentials e) {
                throw e.withDetail(
                        "nothing was changed; an admin has to run belt up for:\n"
                                + String.join("\n", lines));
            }
        }
    }

    private static boolean needsAdmin(UpStep step) {
        return switch (step) {
            case UpStep.SetPorts _,
                    UpStep.OpenChosenPorts _,
                    UpStep.SetWebhook _,
                    UpStep.RemoveWebhook _,
                    UpStep.ConfigureDns _,
                    UpStep.RemoveDns _,
                    UpStep.ConfigureProxy _,
                    UpStep.ConfigureKernels _,
                    UpStep.ConfigureEngines _,
                    UpStep.ChangeRole _,
                    UpStep.SetLabels _,
                    UpStep.SetAvailability _,
                    UpStep.SetGroups _ ->
                    true;
            default -> false;
        };
    }
}
