package belt.linux;

import belt.core.BeltException;
import belt.core.Deadline;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// One program to run, as data. Nothing happens before {@link #run}. The child sees the C locale, so that what it
/// prints can be parsed.
///
/// @param arguments the program and its arguments; never a secret, since every user can read them
/// @param stdin what the program reads; empty for nothing
/// @param environment variables added to this process's
/// @param directory its working directory; null for this process's
/// @param deadline how long it may take until it is killed
/// @param network its network namespace; null for this process's
/// @param daemonizes whether it leaves a process behind, which may keep its output open
public record Command(
        List<String> arguments,
        String stdin,
        Map<String, String> environment,
        @Nullable Path directory,
        Duration deadline,
        @Nullable NetNamespace network,
        boolean daemonizes) {
    /// The default time limit.
    private static final Duration USUAL = Duration.ofSeconds(30);

    /// How long the output of a program that daemonizes is read after its end.
    private static final Duration DRAIN = Duration.ofSeconds(1);

    private static final int NOT_FOUND = 127;

    public Command {
        arguments = List.copyOf(arguments);
        environment = Map.copyOf(environment);
    }

    /// A program's exit status (128 + n if signal n ended it) and output.
    public record Result(int exit, String out, String err) {
        /// Whether the exit status is 0.
        public boolean succeeded() {
            return exit == 0;
        }
    }

    public static Command of(String... arguments) {
        return of(List.of(arguments));
    }

    public static Command of(List<String> arguments) {
        return new Command(arguments, "", Map.of(), null, USUAL, null, false);
    }

    public Command withStdin(String text) {
        return new Command(arguments, text, environment, directory, deadline, network, daemonizes);
    }

    public Command withEnvironment(String name, String value) {
        var more = new HashMap<>(environment);
        more.put(name, value);
        return new Command(arguments, stdin, more, directory, deadline, network, daemonizes);
    }

    public Command in(Path folder) {
        return new Command(arguments, stdin, environment, folder, deadline, network, daemonizes);
    }

    public Command within(Duration time) {
        return new Command(arguments, stdin, environment, directory, time, network, daemonizes);
    }

    /// The same in a network namespace, entered by `nsenter`.
    public Command in(NetNamespace namespace) {
        return new Command(
                arguments, stdin, environment, directory, deadline, namespace, daemonizes);
    }

    /// The same for a program that leaves a process behind. Its output may be incomplete.
    public Command daemonizing() {
        return new Command(arguments, stdin, environment, directory, deadline, network, true);
    }

    /// Runs the program and returns its result, whatever the exit status.
    ///
    /// @throws BeltException.OperationFailed if it could not be started or took too long
    /// @throws InterruptedException if the caller was interrupted; the program was killed
    public Result run() throws InterruptedException {
        Deadline end = Deadline.in(deadline);
        Process process = start();
        var out = new Drain(process.getInputStream(), name() + " out");
        var err = new Drain(process.getErrorStream(), name() + " err");
        try {
            feed(process);
            if (!process.waitFor(deadline.toMillis(), TimeUnit.MILLISECONDS)) {
                throw timeout();
            }
            // Callers conclude from missing lines, so a part of the output is no result.
            Deadline read = daemonizes ? Deadline.in(DRAIN) : end;
            if (!(out.awaitEnd(read) && err.awaitEnd(read)) && !daemonizes) {
                throw timeout();
            }
            return entered(new Result(process.exitValue(), out.text(), err.text()));
        } finally {
            if (process.isAlive()) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            }
        }
    }

    private BeltException timeout() {
        return new BeltException.OperationFailed(
                        LinuxProblem.COMMAND_TIMEOUT,
                        name() + " did not end within " + deadline.toSeconds() + " s")
                .withDetail(String.join(" ", arguments));
    }

    /// Tells a failure of `nsenter` from one of the program.
    private Result entered(Result result) {
        if (network == null || result.succeeded() || !result.err().startsWith("nsenter: ")) {
            return result;
        }
        throw result.exit() == NOT_FOUND
                ? new BeltException.OperationFailed(
                                LinuxProblem.COMMAND_MISSING, name() + " cannot be started")
                        .withDetail(result.err())
                : new BeltException.OperationFailed(
                        LinuxProblem.NAMESPACE,
                        "network namespace "
                                + network.file()
                                + " cannot be entered"
                                + lastWords(result));
    }

    /// Runs the program and returns its output.
    ///
    /// @throws BeltException.OperationFailed with its last output if its exit status is not 0
    public String output() throws InterruptedException {
        Result result = run();
        if (!result.succeeded()) {
            throw new BeltException.OperationFailed(
                            LinuxProblem.COMMAND_FAILED,
                            name() + " ended with status " + result.exit() + lastWords(result))
                    .withDetail(String.join(" ", arguments));
        }
        return result.out();
    }

    /// The program's name without its folder.
    public String name() {
        String program = arguments.getFirst();
        return program.substring(program.lastIndexOf('/') + 1);
    }

    private Process start() {
        NetNamespace.requireOutside();
        var line = new ArrayList<String>();
        if (network != null) {
            line.addAll(List.of("nsenter", "--net=" + network.file(), "--"));
        }
        line.addAll(arguments);
        var builder = new ProcessBuilder(line);
        builder.environment().putAll(environment);
        builder.environment().put("LC_ALL", "C");
        if (directory != null) {
            builder.directory(directory.toFile());
        }
        if (stdin.isEmpty()) {
            builder.redirectInput(new File("/dev/null"));
        }
        try {
            return builder.start();
        } catch (IOException e) {
            String program = network == null ? name() : "nsenter";
            throw new BeltException.OperationFailed(
                            LinuxProblem.COMMAND_MISSING, program + " cannot be started", e)
                    .withDetail(String.valueOf(e.getMessage()));
        }
    }

    private void feed(Process process) {
        if (stdin.isEmpty()) {
            return;
        }
        try (var to = process.getOutputStream()) {
            to.write(stdin.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // It ended without reading all input: its exit status and output say more than a broken
            // pipe.
            return;
        }
    }

    private static String lastWords(Result result) {
        String words = result.err().isBlank() ? result.out() : result.err();
        String stripped = words.strip();
        return stripped.isEmpty() ? "" : ": " + stripped.substring(stripped.lastIndexOf('\n') + 1);
    }

    /// Reads one output to its end on a thread of its own, so that a full pipe never blocks the program.
    private static final class Drain {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final InputStream from;
        private final Thread thread;

        Drain(InputStream from, String name) {
            this.from = from;
            this.thread = Thread.ofVirtual().name(name).start(this::read);
        }

        private void read() {
            byte[] buffer = new byte[8192];
            try {
                int count = from.read(buffer);
                while (count >= 0) {
                    synchronized (bytes) {
                        bytes.write(buffer, 0, count);
                    }
                    count = from.read(buffer);
                }
            } catch (IOException e) {
                // closed after the program's end: the output read so far is the result
                return;
            }
        }

        boolean awaitEnd(Deadline end) throws InterruptedException {
            return thread.join(end.left());
        }

        String text() {
            synchronized (bytes) {
                return bytes.toString(StandardCharsets.UTF_8);
            }
        }
    }
}
