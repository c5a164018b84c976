package belt.cli.command.service;

import belt.cli.command.Call;
import belt.client.ClusterClient;
import belt.operations.applications.service.ProjectMaintenance;

/// Reminds the operator that visitors do not reach a project.
public final class MaintenanceNotice {
    private MaintenanceNotice() {}

    public static void show(Call call, ClusterClient manager, String project) {
        ProjectMaintenance.of(manager, project).findNotice().ifPresent(call.out()::warnOnce);
    }
}
