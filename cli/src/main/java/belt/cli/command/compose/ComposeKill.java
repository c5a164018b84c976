package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.command.swarm.TaskConsole;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.operations.applications.project.DeployedProject;
import belt.operations.applications.project.ProjectLifecycle;
import java.time.Duration;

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
                                "If a signal other than SIGKILL ends a container, its restart policy applies.")
                        .unplannable("the effects of a signal cannot be predicted");
        return project.addTo(spec);
    }

    @Override
    public int run(Call call) throws InterruptedException {
        var selected = ServiceSelection.of(call, project, ServiceSelection.Related.NONE);
        call.out().expectResults();
        if (call.get(signal).matches("(?i)(SIG)?KILL|9")) {
            selected.deployed()
                    .lifecycle()
                    .stop(
                            ProjectLifecycle.stoppable(selected.manager(), selected.services()),
                            selected.graph(),
                            Duration.ZERO,
                            selected.report(call, "killed"));
            return Exit.DONE;
        }
        for (ServiceSummary service : selected.services()) {
            for (TaskSummary task :
                    DeployedProject.tasks(selected.manager(), service)
                            .filter(TaskSummary::running)
                            .toList()) {
                TaskConsole.node(call, task)
                        .processes()
                        .signal(task.containerId(), call.get(signal));
                selected.report(call, "signaled").accept(service);
            }
        }
        return Exit.DONE;
    }
}
