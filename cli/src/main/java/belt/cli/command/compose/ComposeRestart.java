package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.RelocationGuard;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.model.ServiceSpec;
import belt.operations.applications.project.DeployedProject;
import belt.operations.applications.project.OneOff;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.service.ForeignWriters;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.Comparator;
import java.util.List;

/// `belt compose restart`.
final class ComposeRestart implements Command {
    private final Opt<Boolean> noDeps = Opt.flag("--no-deps").hide();
    private final ProjectOptions project = new ProjectOptions();

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose restart",
                                "Restart the services of a Compose project")
                        .arguments("[SERVICE…]")
                        .options(noDeps)
                        .example("belt compose restart", "restart all services")
                        .example("belt compose restart web", "restart one service")
                        .note(
                                "The containers are replaced, so only data in volumes is kept. To apply changes to files, including bind-mounted files, run belt compose up.");
        return project.addTo(spec);
    }

    @Override
    public int run(Call call) throws InterruptedException {
        project.requireUnambiguousCluster(call);
        DeployedProject deployed = project.deployed(call);
        ClusterClient manager = call.apis().manager().client();
        List<ServiceSummary> services =
                deployed.services(manager, call.arguments()).stream()
                        .filter(each ->
                                !OneOff.isOne(each.spec())
                                        && (each.schedule().isEmpty()
                                                || !call.arguments().isEmpty()))
                        // dependencies were created first
                        .sorted(Comparator.comparing(ServiceSummary::createdAt))
                        .toList();
        if (services.stream()
                .flatMap(each -> each.spec().container().projectMounts().stream())
                .anyMatch(mount -> !mount.seedOnly())) {
            call.out()
                    .warn(
                            "a restart does not upload changes to bind-mounted files; to upload them, run belt compose up -d");
        }
        new ForeignWriters(manager, call.out())
                .check(services.stream().map(each -> each.spec().forceUpdated()).toList());
        Forecast forecast = Forecast.of(manager);
        services.forEach(each -> forecast.changeService(each.id(), ServiceSpec::forceUpdated));
        return Execution.of(
                        call,
                        services,
                        each ->
                                PlannedChange.update(
                                        "service",
                                        each.name(),
                                        Phrase.note(
                                                "new containers, with the deployed settings and files")))
                .namingCluster()
                .unlessUnchanged(call.out()::nothingToDo)
                .showing(call.out()::announce)
                .guarded(
                        new RelocationGuard(call, forecast.result()),
                        RelocationGuard::confirmUpdate)
                .run(() -> {
                    for (ServiceSummary service : services) {
                        manager.services().change(service.id(), ServiceSpec::forceUpdated);
                        deployed.awaitUp(List.of(service.name()), List.of(service.name()));
                        call.out()
                                .result(
                                        Result.of("service", service.name(), "restarted"),
                                        deployed.key(service));
                    }
                });
    }
}
