package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.RelocationGuard;
import belt.cli.command.Spec;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.model.ContainerReuse;
import belt.model.ServiceSpec;
import belt.operations.applications.project.DeployedProject;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.service.ForeignWriters;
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
                                "The containers and their files are kept. To apply changes to files, including bind-mounted files, run belt compose up.");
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
        if (services.stream()
                .flatMap(each -> each.spec().container().projectMounts().stream())
                .anyMatch(mount -> !mount.seedOnly())) {
            call.out()
                    .warn(
                            "a restart does not upload changes to bind-mounted files; to upload them, run belt compose up -d");
        }
        new ForeignWriters(manager, call.out())
                .check(services.stream().map(each -> each.spec().restarted()).toList());
        Forecast forecast = Forecast.of(manager);
        services.stream()
                .filter(each -> !ContainerReuse.appliesTo(each.spec()))
                .forEach(each -> forecast.changeService(each.id(), ServiceSpec::forceUpdated));
        return Execution.of(
                        call,
                        services,
                        each ->
                                PlannedChange.update(
                                        "service",
                                        each.name(),
                                        Phrase.note(
                                                "restart with the deployed settings and files")))
                .namingCluster()
                .unlessUnchanged(call.out()::nothingToDo)
                .showing(call.out()::announce)
                .guarded(
                        new RelocationGuard(call, forecast.result()),
                        RelocationGuard::confirmUpdate)
                .run(() -> {
                    deployed.lifecycle()
                            .restart(
                                    services,
                                    selected.graph().withoutConditions(),
                                    call.find(timeout).orElse(null),
                                    selected.report(call, "restarted"));
                    deployed.warnOfDifferences(
                            services.stream().map(ServiceSummary::name).toList());
                });
    }
}
