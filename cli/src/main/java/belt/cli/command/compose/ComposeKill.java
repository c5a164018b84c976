package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.operations.applications.project.ProjectLifecycle;
import java.time.Duration;
import java.util.List;

/// `belt compose kill`.
final class ComposeKill implements Command {
    private final Opt<String> signal =
            Opt.text("-s, --signal", "SIGNAL")
                    .orElse("SIGKILL")
                    .help("signal to send (default SIGKILL)");
    private final ProjectOptions project = new ProjectOptions();

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose kill",
                                "Send a signal to the containers of a Compose project")
                        .arguments("[SERVICE…]")
                        .options(signal)
                        .example("belt compose kill", "stop all services without a grace period")
                        .example(
                                "belt compose kill -s HUP proxy",
                                "make a server reload its configuration")
                        .note(
                                "A service that SIGKILL, SIGTERM, SIGINT or SIGQUIT ends remains stopped.")
                        .unplannable("the effects of a signal cannot be predicted");
        return project.addTo(spec);
    }

    @Override
    public int run(Call call) throws InterruptedException {
        var selected = ServiceSelection.of(call, project, ServiceSelection.Related.NONE);
        call.out().expectResults();
        if (call.get(signal).matches("(?i)(SIG)?KILL|9")) {
            kill(call, selected);
            return Exit.DONE;
        }
        var containers = new RunningContainers(call, selected.deployed());
        for (ServiceSummary service : selected.services().reversed()) {
            List<TaskSummary> tasks =
                    containers.visit(
                            service,
                            (task, node) -> node.signal(task.containerId(), call.get(signal)));
            tasks.forEach(_ -> selected.report(call, "signaled").accept(service));
            if (call.get(signal).matches("(?i)(SIG)?(INT|QUIT|TERM)|2|3|15")) {
                ProjectLifecycle.keepStopped(selected.manager(), service, tasks);
            }
        }
        containers.requireAllReached();
        return Exit.DONE;
    }

    /// A stop alone would send the stop signal first, even without a grace period. It follows at once to prevent a restart, and also
    /// ends the containers that the signal did not reach.
    private static void kill(Call call, ServiceSelection selected) throws InterruptedException {
        List<ServiceSummary> services =
                ProjectLifecycle.stoppable(selected.manager(), selected.services());
        var containers = new RunningContainers(call, selected.deployed());
        for (ServiceSummary service : services.reversed()) {
            containers.visit(service, (task, node) -> node.signal(task.containerId(), "SIGKILL"));
            selected.manager()
                    .services()
                    .change(
                            service.id(),
                            spec -> spec.withRunState(spec.runState().stop(Duration.ZERO)));
        }
        selected.deployed()
                .lifecycle()
                .stop(services, selected.graph(), Duration.ZERO, selected.report(call, "killed"));
    }
}
