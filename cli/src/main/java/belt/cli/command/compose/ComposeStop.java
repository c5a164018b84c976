package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.service.Numbers;
import belt.client.ServiceSummary;
import belt.operations.applications.project.ProjectLifecycle;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.time.Duration;
import java.util.List;

/// `belt compose stop`.
final class ComposeStop implements Command {
    private final Opt<Duration> timeout = timeoutOption("-t, --timeout");
    private final ProjectOptions project = new ProjectOptions();

    static Opt<Duration> timeoutOption(String names) {
        return Opt.of(names, "SECONDS", text -> Duration.ofSeconds(Numbers.count(text)))
                .help("time to wait before killing a container (default: its stop_grace_period)");
    }

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose stop",
                                "Stop the services of a Compose project")
                        .arguments("[SERVICE…]")
                        .options(timeout)
                        .example("belt compose stop", "stop all services")
                        .example("belt compose stop -t 60 db", "give one service a minute to exit")
                        .note(
                                "The containers are kept. To start them again, run belt compose start or belt compose up.");
        return project.addTo(spec);
    }

    @Override
    public int run(Call call) throws InterruptedException {
        // BELT_TIMEOUT still limits the wait, and is not a default for this option.
        Duration stopTimeout = call.given(timeout) ? call.get(timeout) : null;
        var selected = ServiceSelection.of(call, project, ServiceSelection.Related.NONE);
        List<ServiceSummary> services =
                ProjectLifecycle.stoppable(selected.manager(), selected.services());
        return Execution.of(
                        call,
                        services.reversed(),
                        each -> PlannedChange.update("service", each.name(), Phrase.note("stop")))
                .namingCluster()
                .unlessUnchanged(call.out()::nothingToDo)
                .showing(call.out()::announce)
                .run(() ->
                        selected.deployed()
                                .lifecycle()
                                .stop(
                                        services,
                                        selected.graph(),
                                        stopTimeout,
                                        selected.report(call, "stopped")));
    }
}
