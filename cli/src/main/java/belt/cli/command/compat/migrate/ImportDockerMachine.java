package belt.cli.command.compat.migrate;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.LockedRun;
import belt.cli.command.Spec;
import belt.operations.workspace.WorkspaceWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.migration.ImportReport;
import belt.operations.workspace.migration.MachineConfig;
import belt.operations.workspace.migration.MachineStore;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// `belt import docker-machine`.
final class ImportDockerMachine implements Command {
    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.MACHINES,
                        "import docker-machine",
                        "Import machines from Docker Machine")
                .target(Spec.Target.CLUSTER)
                .arguments("[DIR]")
                .example("belt import docker-machine", "import the machines in ~/.docker/machine")
                .example("belt import docker-machine --plan DIR", "preview the import")
                .note(
                        "The import does not modify DIR or any machine, and is safe to repeat. Keys and"
                                + " certificates are copied to files that only you can read. Cloud credentials are reported but not copied.")
                .note(
                        "The machines are added to the current cluster, or to the cluster named default if none is selected.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Path folder =
                call.arguments().isEmpty()
                        ? call.io().environment().userHome().resolve(".docker/machine")
                        : call.io().path(call.argument(0));
        MachineStore store = MachineStore.open(folder);
        return Execution.planned(call, () -> plan(store))
                .exit(() -> {
                    ClusterContext clusterContext =
                            ClusterContext.of(call.invocation(), ImportTarget.of(call));
                    var importReport = new ImportReport();
                    LockedRun.of(call, clusterContext, "import docker-machine")
                            .run(() ->
                                    new WorkspaceWiring(clusterContext)
                                            .machineImport(importReport)
                                            .take(store));
                    int exit = ImportTable.print(call, importReport);
                    if (importReport.count("machine") > 0) {
                        call.out().next("belt machine ls");
                    }
                    return exit;
                });
    }

    private static List<PlannedChange> plan(MachineStore store) {
        var changes = new ArrayList<PlannedChange>();
        for (Path folder : store.machines()) {
            try {
                MachineConfig config = MachineConfig.read(folder);
                changes.add(
                        PlannedChange.create(
                                "machine",
                                config.name(),
                                Phrase.of(
                                        "machine.import",
                                        "{0} {1}",
                                        config.driverName(),
                                        config.driverText("IPAddress"))));
            } catch (MachineConfig.Unusable e) {
                changes.add(
                        PlannedChange.keep(
                                "machine",
                                folder.getFileName().toString(),
                                "left out: " + e.getMessage()));
            }
        }
        return changes;
    }
}
