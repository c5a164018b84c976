package belt.cli.command.swarm;

import belt.cli.command.Call;
import belt.client.TaskSummary;
import belt.operations.access.api.Apis;
import belt.provider.Machine;
import java.util.List;
import java.util.Optional;

/// Connects the operator's streams to the container of a task, with the local docker CLI or else with that of the task's node.
public final class TaskConsole {
    private TaskConsole() {}

    /// @param words the arguments of docker
    /// @param terminal whether they need a terminal
    /// @return the exit code of the command in the container
    public static int run(Call call, TaskSummary task, List<String> words, boolean terminal)
            throws InterruptedException {
        Apis apis = call.apis();
        Machine machine =
                apis.requireMachine(apis.manager().client().nodes().require(task.nodeId()));
        Optional<DockerCli> cli = DockerCli.find(call);
        if (cli.isPresent()) {
            return cli.get().run(apis, machine, words);
        }
        var remote = new RemoteDocker(call, call.cluster());
        return terminal ? remote.runInTerminal(machine, words) : remote.run(machine, words);
    }
}
