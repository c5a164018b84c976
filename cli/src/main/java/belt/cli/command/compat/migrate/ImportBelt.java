package belt.cli.command.compat.migrate;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.LockedRun;
import belt.cli.command.Spec;
import belt.core.BeltException;
import belt.operations.workspace.WorkspaceWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.migration.ClusterImport;
import belt.operations.workspace.migration.ImportProblem;
import belt.operations.workspace.migration.ImportReport;
import belt.operations.workspace.migration.MachineStore;
import belt.operations.workspace.migration.OldBelt;
import belt.operations.workspace.state.Workspace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Optional;

/// `belt import belt`: a folder of belt 2016.
final class ImportBelt implements Command {
    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.CLUSTERS, "import belt", "Import clusters from belt 2016")
                .target(Spec.Target.NO_CLUSTER)
                .arguments("DIR")
                .example(
                        "belt import belt ~/swarm2k",
                        "import .belt and .belt.yaml from this directory")
                .note(
                        "The import does not modify DIR or any machine, and is safe to repeat. Tokens found in the"
                                + " files are reported but not copied. Because belt 2016 did not keep a list of machines, use belt"
                                + " adopt to find them by tag.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Path given = call.io().path(call.argument(0));
        boolean itself =
                given.getFileName() != null && given.getFileName().toString().equals(".belt");
        Path folder = itself ? given : given.resolve(".belt");
        Path defaults = given.resolveSibling(".belt.yaml");
        if (!itself) {
            defaults = given.resolve(".belt.yaml");
        }
        if (!Files.isDirectory(folder) && !Files.isRegularFile(defaults)) {
            throw new BeltException.NotFound(
                    ImportProblem.NOT_A_STORE, "no .belt or .belt.yaml found in " + given);
        }
        var importReport = new ImportReport();
        var old = new OldBelt(folder, defaults);
        var clusters = new ClusterImport(call.workspace(), call.io().environment(), importReport);
        var taken = new HashMap<String, ClusterContext>();
        for (OldBelt.Cluster cluster : old.clusters(importReport)) {
            Optional<ClusterContext> clusterContext =
                    clusters.take(cluster)
                            .map(state -> ClusterContext.lazy(call.invocation(), state));
            if (clusterContext.isPresent()) {
                taken.put(cluster.name(), clusterContext.get());
                machines(call, importReport, cluster, clusterContext.get());
            }
        }
        ClusterContext active = taken.get(old.active());
        if (active != null) {
            use(call, importReport, active);
        }
        int exit = ImportTable.print(call, importReport);
        if (call.access().writes()) {
            call.out().next("belt cluster ls");
        }
        return exit;
    }

    /// 2016's `init` kept a Docker Machine folder in the cluster's.
    private static void machines(
            Call call,
            ImportReport importReport,
            OldBelt.Cluster cluster,
            ClusterContext clusterContext)
            throws InterruptedException {
        Path store = cluster.folder().resolve("machine");
        if (Files.isDirectory(store.resolve("machines"))) {
            LockedRun.toPlan(call, clusterContext, "import belt")
                    .run(() ->
                            new WorkspaceWiring(clusterContext)
                                    .machineImport(importReport)
                                    .take(MachineStore.open(store)));
        }
    }

    private static void use(Call call, ImportReport importReport, ClusterContext clusterContext) {
        Workspace workspace = call.workspace();
        String active = clusterContext.cluster().name();
        if (workspace.active().isEmpty()) {
            if (call.access().writes()) {
                workspace.use(active);
            }
            importReport.taken("cluster in use", active, "");
        } else if (workspace.active().filter(active::equals).isPresent()) {
            importReport.known("cluster in use", active, "");
        } else {
            importReport.left(
                    "cluster in use", active, workspace.active().get() + " is in use here already");
        }
        boolean none = clusterContext.cluster().inventory().machines().isEmpty();
        if (none && (call.access().writes() || importReport.count("machine") == 0)) {
            importReport.left(
                    "machines",
                    active,
                    "belt 2016 kept no list of them: belt adopt tag:NAME, or belt import docker-machine");
        }
    }
}
