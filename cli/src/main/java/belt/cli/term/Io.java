package belt.cli.term;

import belt.operations.workspace.invocation.Environment;
import belt.operations.workspace.invocation.ProjectSettings;
import belt.operations.workspace.invocation.Sudo;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;

/// Everything the command line has from the outside world. Commands read no environment, clock or system property
/// themselves, so that a test can run them in-process.
///
/// @param in the operator's answers
/// @param out results, for people and programs
/// @param err messages, progress, errors
/// @param terminals which of the three are terminals
/// @param env the environment
/// @param directory the working directory, absolute
/// @param home where belt is installed: the clone, or the unpacked distribution
/// @param clock the time
/// @param columns the terminal's width, asked only when it matters; 0 if unknown
/// @param sudo present if belt runs as root on behalf of a user
/// @param project present if the command follows a cluster file
public record Io(
        InputStream in,
        PrintStream out,
        PrintStream err,
        Terminals terminals,
        Map<String, String> env,
        Path directory,
        Path home,
        InstantSource clock,
        IntSupplier columns,
        Optional<Sudo> sudo,
        Optional<ProjectSettings> project) {

    /// Coordinates writes to the operator's terminal with live lines and questions.
    public Io {
        ScreenStream talk = ScreenStream.of(err);
        err = talk;
        out = terminals.out() ? talk.beside(out) : out;
    }

    /// Without sudo.
    public Io(
            InputStream in,
            PrintStream out,
            PrintStream err,
            Terminals terminals,
            Map<String, String> env,
            Path directory,
            Path home,
            InstantSource clock,
            IntSupplier columns) {
        this(
                in,
                out,
                err,
                terminals,
                env,
                directory,
                home,
                clock,
                columns,
                Optional.empty(),
                Optional.empty());
    }

    /// Under sudo, gives the files that were written to the user.
    public void handOverFiles() {
        if (sudo.isPresent()) {
            sudo.get().files().handOver();
        }
    }

    public Io withEnv(Map<String, String> other) {
        return new Io(
                in, out, err, terminals, other, directory, home, clock, columns, sudo, project);
    }

    public Io withProject(ProjectSettings settings) {
        return new Io(
                in,
                out,
                err,
                terminals,
                env,
                directory,
                home,
                clock,
                columns,
                sudo,
                Optional.of(settings));
    }

    /// For a command that asks nothing and whose results go elsewhere.
    public Io withOutput(PrintStream other) {
        return new Io(
                InputStream.nullInputStream(),
                other,
                err,
                terminals,
                env,
                directory,
                home,
                clock,
                columns,
                sudo,
                project);
    }

    /// The operator's terminal, to be taken before another program asks something there.
    public Screen screen() {
        return ScreenStream.of(err).screen();
    }

    /// Why results could not be written; empty if they were, or if their reader went away.
    public Optional<String> lostResults() {
        out.flush();
        return out instanceof ResultStream results ? results.loss() : Optional.empty();
    }

    /// The input for a program on another machine, to be closed at its end. This process can continue reading afterwards.
    public InputStream forRemoteProgram() {
        if (terminals.in() && isOfProcess()) {
            try {
                return new TerminalInput(Answers.TERMINAL);
            } catch (IOException _) {
                // no terminal of its own: the standard input has to do
            }
        }
        return new FilterInputStream(in) {
            @Override
            public void close() {}
        };
    }

    /// Whether the input is the one of this process, so that its terminal is the operator's; not so in a test.
    @SuppressWarnings("ReferenceEquality") // the very stream of the process is meant
    boolean isOfProcess() {
        return in == System.in;
    }

    /// The part that operations use.
    public Environment environment() {
        var plain =
                new Environment(env, directory, home, clock, in, new OperatorTerminal(this), sudo);
        return project.isEmpty() ? plain : plain.withProject(project.get());
    }

    /// An environment variable; empty if it is unset or empty.
    public Optional<String> variable(String name) {
        return environment().variable(name);
    }

    /// As {@link Environment#xdg}.
    public Path xdg(String variable, String fallback) {
        return environment().xdg(variable, fallback);
    }

    /// As {@link Environment#path}.
    public Path path(String text) {
        return environment().path(text);
    }

    private record OperatorTerminal(Io io) implements Environment.Terminal {
        @Override
        public boolean interactive() {
            return io.terminals().interactive();
        }

        @Override
        public Environment.Turn take() throws InterruptedException {
            return io.screen().take();
        }
    }
}
