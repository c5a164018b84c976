package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.RelocationGuard;
import belt.cli.command.ServiceGuard;
import belt.cli.command.Spec;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.model.ProjectMount;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.bind.BindConflicts;
import belt.operations.applications.compose.Compose;
import belt.operations.applications.compose.ProjectFileSources;
import belt.operations.applications.deploy.Application;
import belt.operations.applications.project.DeployedProject;
import belt.operations.applications.stack.mount.EditedFiles;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.time.Duration;
import java.util.List;

/// `belt compose restart`.
final class ComposeRestart implements Command {
    private final Opt<Boolean> noDeps =
            Opt.flag("--no-deps").help("do not restart dependents that have restart: true");
    private final Opt<Duration> timeout = ComposeStop.timeoutOption("-t");
    private final ProjectOptions project = new ProjectOptions();

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose restart",
                                "Restart the services of a Compose project")
                        .arguments("[SERVICE…]")
                        .options(noDeps, timeout)
                        .example("belt compose restart", "restart all services")
                        .example("belt compose restart web", "restart one service")
                        .note(
                                "Edits to mounted files are uploaded. A container is kept unless the file of a secret or config has changed. To apply changes to the Compose files, run belt compose up.");
        return project.addTo(spec);
    }

    @Override
    public int run(Call call) throws InterruptedException {
        var selected =
                ServiceSelection.of(
                        call,
                        project,
                        call.has(noDeps)
                                ? ServiceSelection.Related.NONE
                                : ServiceSelection.Related.RESTARTING_DEPENDENTS);
        DeployedProject deployed = selected.deployed();
        ClusterClient manager = selected.manager();
        List<ServiceSummary> services =
                selected.services().stream()
                        .filter(each ->
                                each.schedule().isEmpty()
                                        || each.spec().stopped()
                                        || call.arguments().contains(deployed.key(each)))
                        .toList();
        EditedFiles edits = findEdits(call, manager, services);
        RelocationGuard guard =
                ServiceGuard.checkRestart(
                        call,
                        manager,
                        services.stream().map(each -> each.spec().restarted()).toList());
        return Execution.of(
                        call,
                        services,
                        each ->
                                PlannedChange.update(
                                        "service",
                                        each.name(),
                                        Phrase.note(
                                                edits.changes(each.spec())
                                                        ? "restart with the edited files"
                                                        : "restart with the deployed settings and files")))
                .namingCluster()
                .unlessUnchanged(call.out()::nothingToDo)
                .showing(call.out()::announce)
                .guarded(guard, RelocationGuard::confirmUpdate)
                .run(() -> {
                    if (!edits.uploads().steps().isEmpty()) {
                        new ApplicationsWiring(call.invocation())
                                .deployer()
                                .deploy(edits.uploads());
                    }
                    deployed.lifecycle()
                            .restart(
                                    services,
                                    spec -> edits.applyTo(manager, spec),
                                    selected.graph().withoutConditions(),
                                    call.find(timeout).orElse(null),
                                    selected.report(call, "restarted"));
                    List<String> names = services.stream().map(ServiceSummary::name).toList();
                    deployed.warnOfDifferences(names);
                    if (!edits.equals(EditedFiles.NONE)) {
                        BindConflicts.requireNone(call.apis().recentManager(), names, call.out());
                    }
                });
    }

    private EditedFiles findEdits(Call call, ClusterClient manager, List<ServiceSummary> services)
            throws InterruptedException {
        List<ProjectMount> mounts =
                services.stream()
                        .flatMap(each -> each.spec().container().projectMounts().stream())
                        .filter(mount -> !mount.seedOnly())
                        .toList();
        if (mounts.isEmpty()
                && services.stream()
                        .map(each -> each.spec().container())
                        .allMatch(each -> each.secrets().isEmpty() && each.configs().isEmpty())) {
            return EditedFiles.NONE;
        }
        if (project.findCheckout(call, mounts).isEmpty()) {
            call.out()
                    .warn(
                            "the project's Compose files are not here, so the containers keep the deployed versions of their mounted files; to upload edits, add -f FILE");
            return EditedFiles.NONE;
        }
        Compose compose = project.read(call, call.arguments());
        return EditedFiles.find(
                manager,
                Application.read(
                                project.environment(call),
                                call.out(),
                                compose.name(),
                                compose,
                                false)
                        .spec(),
                ProjectFileSources.paths(compose, compose.name()),
                services,
                call.out());
    }
}
