package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.DeletedData;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.stack.RemovalRun;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.operations.applications.project.ProjectLifecycle;
import belt.operations.applications.stack.AnonymousVolumes;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.plan.ReleaseStep;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.data.DataWiring;
import belt.operations.data.volume.VolumeDeletion;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.List;

/// `belt compose rm`.
final class ComposeRm implements Command {
    private final Opt<Boolean> force = Opt.flag("-f, --force").help("do not ask for confirmation");
    private final Opt<Boolean> stop = Opt.flag("-s, --stop").help("stop running services first");
    private final Opt<Boolean> volumes =
            Opt.flag("-v, --volumes").help("also delete anonymous volumes (risk: data-loss)");
    private final ProjectOptions project = new ProjectOptions("--file", "-p, --project-name");

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose rm",
                                "Remove the stopped services of a Compose project")
                        .arguments("[SERVICE…]")
                        .options(force, stop, volumes)
                        .example(
                                "belt compose rm",
                                "remove all services that are stopped or have exited")
                        .example("belt compose rm -s -f web", "stop and remove one service")
                        .note("Networks, named volumes and the data in bind mounts are kept.");
        return project.addTo(spec);
    }

    @Override
    public int run(Call call) throws InterruptedException {
        var selected = ServiceSelection.of(call, project, ServiceSelection.Related.NONE);
        ClusterClient manager = selected.manager();
        List<ServiceSummary> services =
                selected.services().reversed().stream()
                        .filter(each ->
                                call.has(stop)
                                        || ((each.schedule().isEmpty() || each.spec().stopped())
                                                && ProjectLifecycle.hasEnded(manager, each)))
                        .toList();
        StackPlan plan =
                StackPlan.removal(
                        project.name(call),
                        new LiveStack(List.of(), List.of(), services),
                        List.of(new ReleaseStep.SaveRelease()));
        RemovalRun run = RemovalRun.check(call, List.of(plan));
        VolumeDeletion deletion = new DataWiring(call.invocation()).volumeDeletion();
        List<VolumeDeletion.Target> targets =
                call.has(volumes) && !services.isEmpty()
                        ? deletion.find(volume ->
                                services.stream()
                                        .anyMatch(each ->
                                                AnonymousVolumes.belongsTo(each.name(), volume)))
                        : List.of();
        List<String> deleted = targets.stream().map(VolumeDeletion.Target::volume).toList();

        var changes = new ArrayList<>(plan.planned());
        changes.addAll(run.ports().plan());
        deleted.forEach(volume ->
                changes.add(PlannedChange.remove("volume", volume, Phrase.note("with its data"))));
        Execution execution =
                Execution.of(call, changes)
                        .namingCluster()
                        .unlessUnchanged(call.out()::nothingToDo)
                        .showing(call.out()::announce)
                        .deploying(run.deployment())
                        .guarded(() -> {
                            if (!deleted.isEmpty()) {
                                new DeletedData(call).showVolumes(deleted);
                                call.risks()
                                        .accept(
                                                "the data in "
                                                        + Risks.named(deleted)
                                                        + " will be deleted",
                                                Risk.DATA_LOSS);
                            }
                        });
        return (call.has(force) ? execution : execution.asking("Remove these services?"))
                .run(() -> {
                    if (call.has(stop)) {
                        selected.deployed()
                                .lifecycle()
                                .stop(
                                        ProjectLifecycle.stoppable(manager, services),
                                        selected.graph(),
                                        null,
                                        _ -> {});
                    }
                    run.execute(plan);
                    for (VolumeDeletion.Target target : targets) {
                        deletion.delete(target);
                    }
                    services.forEach(selected.report(call, "removed"));
                });
    }
}
