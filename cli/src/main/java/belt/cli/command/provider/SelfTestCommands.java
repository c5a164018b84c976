package belt.cli.command.provider;

import belt.cli.command.Call;
import belt.cli.command.CommandRunner;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.problem.CliProblem;
import belt.cli.term.Io;
import belt.cli.term.Terminals;
import belt.core.BeltException;
import belt.core.ShellWords;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.state.PipelineCredential;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Runs belt's own commands on the cluster of a self-test, and records them in its report.
record SelfTestCommands(
        Call call, CommandRunner runner, SelfTestDirectory directory, SelfTestReport report) {
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(30);
    private static final Set<Integer> SIGNAL_EXIT_CODES = Set.of(130, 143);

    /// Runs a command and shows its progress.
    ///
    /// @throws BeltException.OperationFailed if it fails
    void run(String... words) throws InterruptedException {
        execute(List.of(words), call.get(Globals.TIMEOUT), line -> call.out().say("  | " + line));
    }

    /// Runs a short command silently, and returns its output.
    ///
    /// @throws BeltException.OperationFailed if it fails
    String query(String... words) throws InterruptedException {
        return execute(
                List.of(words),
                Collections.min(List.of(QUERY_TIMEOUT, call.get(Globals.TIMEOUT))),
                _ -> {});
    }

    private String execute(List<String> words, Duration timeout, Consumer<String> progress)
            throws InterruptedException {
        call.interrupts().check();
        Io io = call.io();
        report.add(
                "\n"
                        + io.clock().instant().truncatedTo(ChronoUnit.SECONDS)
                        + " $ belt "
                        + ShellWords.join(words));
        var out = new ByteArrayOutputStream();
        int exit =
                runner.run(
                        words,
                        new Io(
                                InputStream.nullInputStream(),
                                new PrintStream(out, true, StandardCharsets.UTF_8),
                                new PrintStream(
                                        new LineOutput(progress.andThen(report::add)),
                                        true,
                                        StandardCharsets.UTF_8),
                                Terminals.NONE,
                                environment(timeout),
                                directory.state().folder(),
                                io.home(),
                                io.clock(),
                                () -> 0));
        if (Thread.interrupted() || SIGNAL_EXIT_CODES.contains(exit)) {
            throw new InterruptedException("the self-test was interrupted");
        }
        String output = out.toString(StandardCharsets.UTF_8);
        report.add(output + "exit code " + exit);
        if (exit != Exit.DONE) {
            throw new BeltException.OperationFailed(
                    CliProblem.SELF_TEST,
                    "belt " + words.getFirst() + " failed with exit code " + exit);
        }
        return output.strip();
    }

    /// The operator's defaults for options are meant for other clusters.
    private Map<String, String> environment(Duration timeout) {
        var env = new HashMap<>(call.io().env());
        Stream.concat(Globals.ALL.stream(), Globals.ACCEPTED.stream())
                .forEach(option -> env.remove(option.variable()));
        env.remove("BELT_API_PORT");
        env.remove(PipelineCredential.VARIABLE);
        env.put(Globals.CONTEXT.variable(), directory.name());
        env.put(Globals.TIMEOUT.variable(), Math.max(1, timeout.toSeconds()) + "s");
        Optional.ofNullable(directory.state().config().options().get(ClusterProviders.ACCOUNT))
                .ifPresent(account -> env.put("BELT_ACCOUNT", account));
        return env;
    }

    private static final class LineOutput extends OutputStream {
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        private final Consumer<String> lines;

        LineOutput(Consumer<String> lines) {
            this.lines = lines;
        }

        @Override
        public void write(int next) {
            if (next == '\n') {
                lines.accept(line.toString(StandardCharsets.UTF_8));
                line.reset();
            } else {
                line.write(next);
            }
        }
    }
}
