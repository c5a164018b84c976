package belt.client;

import belt.client.link.TcpTunnel;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.json.JsonObject;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/// Runs processes in the containers of this client's node, without a terminal.
public final class ProcessClient {
    /// A command for a running container.
    ///
    /// @param environment `KEY=VALUE` pairs
    /// @param user empty for the container's
    /// @param directory empty for the container's
    /// @param input whether it reads the client's input
    public record ExecRequest(
            List<String> command,
            List<String> environment,
            String user,
            String directory,
            boolean input,
            boolean detached) {}

    /// The engine may close the output shortly before it records the exit code.
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration EXIT_INTERVAL = Duration.ofMillis(100);

    /// The exit code of a process that SIGPIPE has ended.
    public static final int OUTPUT_CLOSED = 141;

    private final ApiRequests api;

    ProcessClient(ApiRequests api) {
        this.api = api;
    }

    /// @return the command's exit code; 0 if it is detached
    public int exec(String container, ExecRequest request, ProcessStreams streams)
            throws InterruptedException {
        JsonObject config =
                JsonObject.empty()
                        .put(request.command(), "Cmd")
                        .put(request.environment(), "Env")
                        .put(request.user(), "User")
                        .put(request.directory(), "WorkingDir")
                        .put(request.input(), "AttachStdin")
                        .put(!request.detached(), "AttachStdout")
                        .put(!request.detached(), "AttachStderr")
                        .put(request.detached(), "Detach");
        String path = "/belt/v1" + containerPath(container) + "/exec";
        if (request.detached()) {
            api.post(path, config);
            return 0;
        }
        try (TcpTunnel tunnel = api.upgrade(path, config.bytes())) {
            return switch (streams.copy(tunnel, request.input())) {
                case ProcessStreams.End.Exited(int code) -> code;
                case ProcessStreams.End.OutputClosed _ -> OUTPUT_CLOSED;
                case ProcessStreams.End.Confirmed _ ->
                        throw new EOFException("the node sent no exit code");
            };
        } catch (IOException e) {
            throw ProcessStreams.incomplete(api.place(), e);
        }
    }

    /// Whether {@link #exec} has failed before anything was started, because the node's API or engine is unavailable or too old.
    public static boolean isUnavailable(BeltException failure) {
        return failure instanceof BeltException.Unreachable
                ? failure.code() != ClientProblem.CONNECTION_LOST
                : failure instanceof BeltException.NotFound
                        && failure.code() == ClientProblem.NOT_UNDERSTOOD;
    }

    /// Attaches to a created container, starts it, and returns its exit code.
    ///
    /// @throws BeltException.Unreachable if the container may have started, and its output or exit code is not known completely
    public int start(String container, boolean input, ProcessStreams streams)
            throws InterruptedException {
        String path = containerPath(container);
        // A restart of the engine ends the output regularly, but breaks the wait.
        try (TcpTunnel tunnel =
                        api.upgrade(path + "/attach?stream=1&stdout=1&stderr=1&stdin=" + input);
                InputStream exit = api.begin(path + "/wait?condition=next-exit")) {
            start(container);
            if (follow(tunnel, input, streams, () -> state(container)).isEmpty()) {
                return OUTPUT_CLOSED;
            }
            return Math.toIntExact(JsonObject.parse(exit.readAllBytes()).number("StatusCode"));
        } catch (IOException e) {
            throw ProcessStreams.incomplete(api.place(), e);
        }
    }

    private void start(String container) {
        try {
            api.post(containerPath(container) + "/start");
        } catch (BeltException e) {
            // Only the response may have been lost.
            if (findRunning(container).orElse(true)) {
                throw ProcessStreams.incomplete(api.place(), e);
            }
            throw e;
        }
    }

    /// The processes of a running container. Each maps the column titles of `ps -ef` to its values.
    public List<Map<String, String>> list(String container) {
        JsonObject table = api.getObject(containerPath(container) + "/top");
        List<String> titles = table.texts("Titles");
        var processes = new ArrayList<Map<String, String>>();
        if (table.find("Processes") instanceof List<?> rows) {
            for (Object row : rows) {
                if (row instanceof List<?> cells && cells.size() == titles.size()) {
                    var process = new HashMap<String, String>();
                    for (int i = 0; i < cells.size(); i++) {
                        process.put(titles.get(i), String.valueOf(cells.get(i)));
                    }
                    processes.add(process);
                }
            }
        }
        return processes;
    }

    /// Sends a signal, such as `SIGHUP`, to the main process of a container.
    public void signal(String container, String signal) {
        api.post(containerPath(container) + "/kill?signal=" + ApiRequests.word(signal));
    }

    /// Whether a container is running; empty if the node cannot tell.
    public Optional<Boolean> findRunning(String container) {
        try {
            return Optional.of(state(container).flag("Running"));
        } catch (BeltException _) {
            return Optional.empty();
        }
    }

    /// For a stream that another program opens to this node.
    public ConnectionWatch watch() {
        return api.watch();
    }

    /// @return the exit code; empty if the local output was closed first
    private OptionalInt follow(
            TcpTunnel tunnel, boolean input, ProcessStreams streams, Supplier<JsonObject> state)
            throws InterruptedException {
        try {
            if (streams.copy(tunnel, input) instanceof ProcessStreams.End.OutputClosed) {
                return OptionalInt.empty();
            }
            return OptionalInt.of(awaitExit(state));
        } catch (IOException | BeltException e) {
            throw ProcessStreams.incomplete(api.place(), e);
        }
    }

    private static int awaitExit(Supplier<JsonObject> process)
            throws IOException, InterruptedException {
        Deadline deadline = Deadline.in(EXIT_TIMEOUT);
        do {
            JsonObject state = process.get();
            if (!state.flag("Running") && state.find("ExitCode") != null) {
                return Math.toIntExact(state.number("ExitCode"));
            }
        } while (deadline.pause(EXIT_INTERVAL));
        throw new EOFException("the output ended before the process");
    }

    private JsonObject state(String container) {
        return api.getObject(containerPath(container) + "/json").object("State");
    }

    private static String containerPath(String container) {
        return "/containers/" + ApiRequests.word(container);
    }
}
