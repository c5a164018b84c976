package belt.cli.command.swarm;

import belt.cli.command.Call;
import belt.client.ClusterClient;
import belt.client.ProcessClient;
import belt.client.ProcessStreams;
import belt.client.TaskSummary;
import belt.operations.access.api.Apis;
import belt.provider.Machine;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Connects the operator's streams to the container of a task, with the local docker CLI or else with that of the task's node.
/// A pipeline has neither a key file nor SSH, so it uses the node's API.
public final class TaskConsole {
    private TaskConsole() {}

    /// Whether belt itself is the Docker client. It then allocates no terminal.
    public static boolean usesApi(Call call) {
        return call.invocation().environment().findCredential().isPresent();
    }

    /// Runs a command in the task's container, and returns its exit code.
    public static int exec(
            Call call, TaskSummary task, ProcessClient.ExecRequest request, boolean terminal)
            throws InterruptedException {
        if (usesApi(call)) {
            return throughApi(
                    call, task, (node, streams) -> node.exec(task.containerId(), request, streams));
        }
        var words = new ArrayList<>(List.of("exec"));
        if (request.detached()) {
            words.add("-d");
        }
        if (request.input()) {
            words.add(terminal ? "-it" : "-i");
        }
        request.environment().forEach(each -> words.addAll(List.of("-e", each)));
        if (!request.user().isEmpty()) {
            words.addAll(List.of("-u", request.user()));
        }
        if (!request.directory().isEmpty()) {
            words.addAll(List.of("-w", request.directory()));
        }
        words.add(task.containerId());
        words.addAll(request.command());
        return run(call, task, words, terminal);
    }

    /// Starts the task's container, and returns its exit code.
    public static int start(Call call, TaskSummary task, boolean input, boolean terminal)
            throws InterruptedException {
        return usesApi(call)
                ? throughApi(
                        call,
                        task,
                        (node, streams) -> node.start(task.containerId(), input, streams))
                : run(
                        call,
                        task,
                        List.of("start", input ? "-ai" : "-a", task.containerId()),
                        terminal);
    }

    /// `KEY=VALUE` pairs. A key without a value takes the operator's, if there is one.
    public static List<String> environment(Call call, List<String> given) {
        return given.stream()
                .flatMap(each ->
                        each.contains("=")
                                ? Stream.of(each)
                                : call.io().environment().deploymentVariable(each).stream()
                                        .map(value -> each + "=" + value))
                .toList();
    }

    @FunctionalInterface
    private interface Attachment {
        int run(ProcessClient node, ProcessStreams streams) throws InterruptedException;
    }

    private static int throughApi(Call call, TaskSummary task, Attachment attachment)
            throws InterruptedException {
        Apis apis = call.apis();
        ClusterClient node = apis.ofNode(apis.recentManager().nodes().require(task.nodeId()));
        try (InputStream in = call.io().forRemoteProgram()) {
            return attachment.run(
                    node.processes(), new ProcessStreams(in, call.io().out(), call.io().err()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// @param words the arguments of docker
    /// @param terminal whether they need a terminal
    /// @return the exit code of the command in the container
    private static int run(Call call, TaskSummary task, List<String> words, boolean terminal)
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
