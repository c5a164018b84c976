package belt.cli.command.swarm;

import belt.cli.command.Call;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ProcessClient;
import belt.client.ProcessStreams;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.model.NodeState;
import belt.operations.access.api.Apis;
import belt.operations.access.api.NodeIndex;
import belt.provider.Machine;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Connects the operator's streams to the container of a task through the node's API, which confirms the end of the output. For a terminal,
/// or if the API is unavailable, it uses the local docker CLI or else that of the task's node.
public final class TaskConsole {
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration REPORT_INTERVAL = Duration.ofMillis(100);

    private TaskConsole() {}

    /// Whether only the API can be used, because a pipeline has neither a key file nor SSH. No terminal is allocated then.
    public static boolean usesApi(Call call) {
        return call.invocation().environment().findCredential().isPresent();
    }

    /// Runs a command in the task's container, and returns its exit code.
    public static int exec(
            Call call, TaskSummary task, ProcessClient.ExecRequest request, boolean terminal)
            throws InterruptedException {
        ProcessClient node = node(call, task).processes();
        if (usesApi(call) || !terminal) {
            try {
                return withStreams(
                        call, streams -> node.exec(task.containerId(), request, streams));
            } catch (BeltException e) {
                if (usesApi(call) || !ProcessClient.isUnavailable(e)) {
                    throw e;
                }
                call.out().detail("using the docker CLI: " + e.getMessage());
            }
        }
        var words = new ArrayList<>(List.of("exec"));
        if (request.detached()) {
            words.add("-d");
        }
        if (request.input()) {
            words.add(terminal ? "-it" : "-i");
        }
        for (String pair : request.environment()) {
            // A local docker inherits the variable, which keeps its value out of the process list.
            String name = pair.split("=", 2)[0];
            boolean inherited =
                    environment(call, List.of(name)).contains(pair)
                            && !name.startsWith("DOCKER_")
                            && DockerCli.find(call).isPresent();
            words.addAll(List.of("-e", inherited ? name : pair));
        }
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

    /// How an attached container was left.
    ///
    /// @param finished false if it may still be running
    public record Ending(int code, boolean finished) {}

    /// Starts the task's container.
    ///
    /// @throws BeltException.Unreachable if the connection was lost
    public static Ending start(Call call, TaskSummary task, boolean input, boolean terminal)
            throws InterruptedException {
        ProcessClient node = node(call, task).processes();
        String container = task.containerId();
        if (choosesApi(call, node, task, terminal)) {
            int code = withStreams(call, streams -> node.start(container, input, streams));
            return new Ending(
                    code, code != ProcessClient.OUTPUT_CLOSED || isReportedEnded(call, task));
        }
        int code = run(call, task, List.of("start", input ? "-ai" : "-a", container), terminal);
        // docker also exits when it detaches or loses the connection.
        Optional<Boolean> running = node.findRunning(container);
        return new Ending(code, running.isPresent() ? !running.get() : isReportedEnded(call, task));
    }

    private static boolean isReportedEnded(Call call, TaskSummary task)
            throws InterruptedException {
        try {
            ClusterClient manager = call.apis().manager().client();
            return Deadline.in(REPORT_TIMEOUT)
                    .await(
                            REPORT_INTERVAL,
                            () -> manager.tasks().require(task.id()).state().terminal());
        } catch (BeltException _) {
            return false;
        }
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
        int run(ProcessStreams streams) throws InterruptedException;
    }

    /// The API of the node that has the task's container.
    public static ClusterClient node(Call call, TaskSummary task) throws InterruptedException {
        Apis apis = call.apis();
        ClusterClient manager = apis.recentManager();
        NodeSummary node = new NodeIndex(manager).require(task.nodeId());
        return apis.ofNode(node, apis.machineNodes(manager, List.of(node.hostname())));
    }

    /// Names the cause if a request for a container has failed because its node is down. The request is worth trying first: a node that has
    /// lost its managers may still respond.
    public static BeltException explain(
            Call call, TaskSummary task, String service, BeltException.Unreachable failure)
            throws InterruptedException {
        NodeSummary node;
        try {
            node = call.apis().recentManager().nodes().require(task.nodeId());
        } catch (BeltException _) {
            return failure;
        }
        return node.state() != NodeState.DOWN
                ? failure
                : new BeltException.Unreachable(
                                failure.code(),
                                "cannot reach the container of "
                                        + service
                                        + ": node "
                                        + node.hostname()
                                        + " is down",
                                failure)
                        .withDetail(String.valueOf(failure.getMessage()))
                        .withRemedy("belt node ls");
    }

    private static boolean choosesApi(
            Call call, ProcessClient node, TaskSummary task, boolean terminal) {
        return usesApi(call) || (!terminal && node.findRunning(task.containerId()).isPresent());
    }

    private static int withStreams(Call call, Attachment attachment) throws InterruptedException {
        try (InputStream in = call.io().forRemoteProgram()) {
            return attachment.run(new ProcessStreams(in, call.io().out(), call.io().err()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (BeltException.InvalidInput | BeltException.Conflict | BeltException.NotFound e) {
            // The Docker CLI exits with 1 if the engine refuses, and a terminal must not change
            // that.
            throw usesApi(call) || ProcessClient.isUnavailable(e)
                    ? e
                    : new BeltException.OperationFailed(
                            e.code(), String.valueOf(e.getMessage()), e);
        }
    }

    /// @param words the arguments of docker
    /// @param terminal whether they need a terminal
    /// @return the exit code of the command in the container
    private static int run(Call call, TaskSummary task, List<String> words, boolean terminal)
            throws InterruptedException {
        Apis apis = call.apis();
        ClusterClient manager = apis.recentManager();
        Machine machine = apis.requireMachine(new NodeIndex(manager).require(task.nodeId()));
        manager.endSnapshot(); // docker's changes do not end it
        Optional<DockerCli> cli = DockerCli.find(call);
        return new AttachedDocker(call, apis, machine)
                .run(
                        words,
                        () -> {
                            if (cli.isPresent()) {
                                return cli.get().run(apis, machine, words);
                            }
                            var remote = new RemoteDocker(call, call.cluster());
                            return terminal
                                    ? remote.runInTerminal(machine, words)
                                    : remote.run(machine, words);
                        });
    }
}
