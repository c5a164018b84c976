package belt.cli.command.service;

import belt.cli.command.Call;
import belt.client.ClusterClient;
import belt.operations.applications.service.ProjectMaintenance;
import java.util.Optional;

/// Reminds the operator that visitors do not reach a project.
public final class MaintenanceNotice {
    private MaintenanceNotice() {}

    public static void show(Call call, ClusterClient manager, String project) {
        find(call, ProjectMaintenance.of(manager, project)).ifPresent(call.out()::warnOnce);
    }

    /// Empty if the project is not in maintenance.
    public static Optional<String> find(Call call, ProjectMaintenance maintenance) {
        return maintenance.findNotice(
                command -> Call.style(call.values(), call.io()).recommended(command));
    }
}
