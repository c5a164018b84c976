package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.swarm.TaskConsole;
import belt.client.ProcessClient;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.operations.applications.project.DeployedProject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/// Sends a request to each running container of a project. A node that cannot be reached does not keep it from the others.
final class RunningContainers {
    private final Call call;
    private final DeployedProject deployed;
    private final List<BeltException> failures = new ArrayList<>();

    RunningContainers(Call call, DeployedProject deployed) {
        this.call = call;
        this.deployed = deployed;
    }

    /// @return the tasks whose containers received the request
    List<TaskSummary> visit(ServiceSummary service, BiConsumer<TaskSummary, ProcessClient> request)
            throws InterruptedException {
        var reached = new ArrayList<TaskSummary>();
        for (TaskSummary task : DeployedProject.running(call.apis().recentManager(), service)) {
            try {
                request.accept(task, TaskConsole.node(call, task).processes());
                reached.add(task);
            } catch (BeltException.Conflict e) {
                call.out().detail("task " + task.id() + " is not running: " + e.getMessage());
            } catch (BeltException.Unreachable e) {
                failures.add(TaskConsole.explain(call, task, deployed.key(service), e));
            }
        }
        return reached;
    }

    /// @throws BeltException.Unreachable if a container was left out
    void requireAllReached() {
        if (!failures.isEmpty()) {
            failures.stream()
                    .skip(1)
                    .forEach(each -> call.out().warnOnce(String.valueOf(each.getMessage())));
            throw failures.getFirst();
        }
    }
}
