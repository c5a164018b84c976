package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.ServiceGuard;
import belt.cli.command.Spec;
import belt.cli.command.service.MaintenanceNotice;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.operations.applications.project.DeployedProject;
import belt.operations.applications.project.OneOff;
import belt.operations.applications.project.ProjectLifecycle;
import belt.operations.applications.service.ServiceProblem;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;

/// `belt compose start`.
final class ComposeStart implements Command {
    private final Opt<Boolean> wait =
            Opt.flag("--wait").help("return when the containers are running and healthy");
    private final ProjectOptions project = new ProjectOptions();

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose start",
                                "Start the stopped services of a Compose project")
                        .arguments("[SERVICE…]")
                        .options(wait)
                        .example("belt compose start", "start all services")
                        .example("belt compose start web", "start one service and its dependencies")
                        .note("To create services or apply changes to files, run belt compose up.");
        return project.addTo(spec);
    }

    @Override
    public int run(Call call) throws InterruptedException {
        var selected = ServiceSelection.of(call, project, ServiceSelection.Related.DEPENDENCIES);
        DeployedProject deployed = selected.deployed();
        if (selected.services().isEmpty()
                && deployed.services(selected.manager(), List.of()).stream()
                        .allMatch(each ->
                                OneOff.isOne(each.spec()) || each.spec().backup().isPresent())) {
            throw new BeltException.OperationFailed(
                            ServiceProblem.DOES_NOT_RUN,
                            "project " + project.name(call) + " has no container to start")
                    .withRemedy("belt compose up -d");
        }
        MaintenanceNotice.show(call, selected.manager(), project.name(call));
        List<ServiceSummary> services =
                ProjectLifecycle.startable(selected.manager(), selected.services());
        var _ =
                ServiceGuard.checkRestart(
                        call,
                        selected.manager(),
                        services.stream().map(each -> each.spec().restarted()).toList());
        return Execution.of(
                        call,
                        selected.services(),
                        each ->
                                services.contains(each)
                                        ? PlannedChange.update(
                                                "service", each.name(), Phrase.note("start"))
                                        : PlannedChange.keep(
                                                "service", each.name(), "is not stopped"))
                .namingCluster()
                .showing(call.out()::announce)
                .run(() -> {
                    if (services.isEmpty()) {
                        call.out().nothingToDo();
                    }
                    deployed.lifecycle()
                            .start(services, selected.graph(), selected.report(call, "started"));
                    // Compose also checks the conditions of services that have nothing to start.
                    for (String name : selected.names()) {
                        if (services.stream().noneMatch(each -> each.name().equals(name))) {
                            deployed.lifecycle().awaitDependencies(name, selected.graph());
                        }
                    }
                    deployed.warnOfDifferences(
                            services.stream().map(ServiceSummary::name).toList());
                    if (call.has(wait)) {
                        deployed.awaitHealthy(
                                selected.services().stream().map(ServiceSummary::name).toList());
                    }
                });
    }
}
