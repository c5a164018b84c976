package belt.cli.command.up;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.DeletedData;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.PlanHeading;
import belt.cli.command.PromptRecheck;
import belt.cli.command.Spec;
import belt.core.Words;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.machines.MachinesWiring;
import belt.operations.machines.machine.PackageRecord;
import belt.operations.up.DownPlan;
import belt.operations.up.UpWiring;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.WorkspaceWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.invocation.ProjectSettings;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.state.PipelineCredential;
import belt.operations.workspace.state.Workspace;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// `belt down`.
final class Down implements Command {
    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.START,
                        "down",
                        "Remove the cluster defined in a cluster file, including its machines")
                .target(Spec.Target.NAMED_CLUSTER)
                .arguments(FileArgument.SYNTAX)
                .executingItsPlan()
                .example("belt down quickstart", "remove the cluster after confirmation")
                .example(
                        "belt down -y --accept-risk data-loss belt.yaml",
                        "remove the cluster without prompting")
                .note(
                        "Packages that belt up installed on this host are listed but not uninstalled.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterFile file = FileArgument.read(call);
        return run(call.onClusterOf(file), file);
    }

    private static int run(Call call, ClusterFile file) throws InterruptedException {
        ProjectSettings project = file.source().project();
        var environments = new ArrayList<>(project.neighbors().keySet());
        environments.addFirst(project.environment());
        PlanHeading.showEnvironment(call, String.join(", ", environments));
        Workspace workspace = call.workspace();
        if (workspace.lacks(file.name())) {
            // A credential hides the other clusters, so this one may well exist.
            PipelineCredential.refuse(workspace.folder(), "remove the cluster " + file.name());
            call.out().nothingToDo();
            return Exit.DONE;
        }
        new AccessWiring(call.invocation(), workspace.require(file.name())).folderRefresh().run();
        ClusterContext clusterContext =
                ClusterContext.of(call.invocation(), workspace.require(file.name()));
        var recheck = new PromptRecheck(call, clusterContext);
        List<Machine> machines = new WorkspaceWiring(clusterContext).listing().refreshed(false);
        var plan =
                new DownPlan(
                        file.name(),
                        machines.stream().map(Machine::name).toList(),
                        file.dns().isPresent() || clusterContext.cluster().managesDns());
        return Execution.of(call, plan.planned())
                .showing(call.out()::applied)
                .guarded(() -> new DeletedData(call).showMachines(clusterContext, machines))
                .checking(() ->
                        FileProviders.of(call, file)
                                .forEach(type ->
                                        new MachinesWiring(call.invocation())
                                                .hostSetup()
                                                .requireNoBlocker(type)))
                .checking(() ->
                        call.prompt()
                                .confirm(
                                        "Remove the cluster "
                                                + file.name()
                                                + " and its "
                                                + Words.count(machines.size(), "machine")
                                                + ", including all data"
                                                + (environments.size() > 1
                                                        ? " of the environments "
                                                                + String.join(", ", environments)
                                                        : "")
                                                + "?",
                                        Risk.DATA_LOSS))
                .checking(recheck::requireUnchanged)
                .locking(clusterContext, FileArgument.holder(call))
                .run(() -> {
                    new AccessWiring(clusterContext)
                            .dnsWithdrawer()
                            .release(
                                    plan.machines(),
                                    plan.managesDns(),
                                    loss -> call.risks().acceptByName(loss, Risk.EXPOSE));
                    try (Progress progress = call.progress("down")) {

                        if (!Set.copyOf(clusterContext.cluster().inventory().machines())
                                .containsAll(machines)) {
                            clusterContext
                                    .cluster()
                                    .inventory()
                                    .put(machines); // those that only the provider knew of
                        }
                        plan.execute(new UpWiring(clusterContext).teardown(progress));
                    }
                    List<String> packages =
                            PackageRecord.of(call.invocation().environment()).packages();
                    if (!packages.isEmpty()) {
                        call.out()
                                .say(
                                        "packages that remain installed on this host: "
                                                + String.join(", ", packages));
                    }
                });
    }
}
