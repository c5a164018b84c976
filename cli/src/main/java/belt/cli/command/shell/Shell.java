package belt.cli.command.shell;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.CommandRunner;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Spec;
import belt.cli.term.Io;
import belt.cli.term.LineInput;
import belt.core.BeltException;
import belt.core.ShellWords;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.state.SecretWords;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/// `belt shell`.
///
/// @param runner runs what is typed
record Shell(CommandRunner runner) implements Command {
    private static final List<String> ENDS = List.of("exit", "quit");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.START,
                        "shell",
                        "Start an interactive shell with cluster status and tab completion")
                .target(Spec.Target.CLUSTER)
                .example(
                        "belt shell", "press Tab to complete commands, options, nodes and services")
                .note(
                        "The prompt shows the current cluster, its leader and the number of reachable managers."
                                + " You can omit the leading 'belt' from commands. To quit, type exit or press Ctrl-D."
                                + " Without a terminal, the shell reads commands from standard input and stops at the first failure.")
                .unplannable("it runs other commands; add --plan to those instead")
                .unrecorded();
    }

    @Override
    public int run(Call call) {
        return call.io().terminals().in() && call.io().terminals().out()
                ? atPrompt(call)
                : fromInput(call);
    }

    private int atPrompt(Call call) {
        Path history = call.io().xdg("XDG_STATE_HOME", ".local/state").resolve("shell_history");
        try (var cluster = new LiveCluster(call.invocation());
                LineInput input =
                        LineInput.open(
                                history,
                                Shell::withoutSecrets,
                                words -> new Completions(call.tree(), cluster.names()).of(words))) {
            cluster.start();
            int code = Exit.DONE;
            while (true) {
                String failed = code == Exit.DONE ? "" : "[" + code + "] ";
                Optional<String> line = input.read(failed + cluster.prompt() + "> ");
                if (line.isEmpty() || ENDS.contains(line.get().strip())) {
                    return Exit.DONE;
                }
                if (!line.get().isBlank()) {
                    code = run(call, line.get());
                    cluster.refresh();
                }
            }
        }
    }

    private int fromInput(Call call) {
        var lines =
                new BufferedReader(new InputStreamReader(call.io().in(), StandardCharsets.UTF_8));
        try {
            int code = Exit.DONE;
            for (String line = lines.readLine();
                    line != null && code == Exit.DONE && !ENDS.contains(line.strip());
                    line = lines.readLine()) {
                boolean text = !line.isBlank() && !line.strip().startsWith("#");
                code = text ? run(call, line) : Exit.DONE;
            }
            return code;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private int run(Call call, String line) {
        try {
            List<String> words = words(line);
            boolean named = words.getFirst().equals("belt");
            return run(call, named ? words.subList(1, words.size()) : words);
        } catch (BeltException.InvalidInput e) {
            call.out().warn(String.valueOf(e.getMessage()));
            return Exit.BAD_INPUT;
        }
    }

    /// On a thread of its own, which Ctrl-C interrupts without ending the shell.
    private int run(Call call, List<String> words) {
        Io io = call.io().withEnv(call.values().exported(Globals.INHERITED));
        var command = new FutureTask<>(() -> runner.run(words, io));
        Thread thread = Thread.ofVirtual().name("command").start(command);
        try (var _ = call.interrupts().interrupting(thread)) {
            return command.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a command ended without an exit code", e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Exit.INTERRUPTED;
        }
    }

    private static List<String> words(String line) {
        return ShellWords.split(
                line,
                () ->
                        new BeltException.InvalidInput(
                                RequestProblem.BAD_VALUE, "unterminated quote: " + line));
    }

    /// What is kept of a line.
    private static String withoutSecrets(String line) {
        try {
            return ShellWords.join(SecretWords.redacted(words(line)));
        } catch (BeltException.InvalidInput _) {
            return "";
        }
    }
}
