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
public record Command(
        List<String> arguments,
        String stdin,
        Map<String, String> environment,
        @Nullable Path directory,
        Duration deadline,
        @Nullable NetNamespace network) {
    /// The default time limit.
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    /// The pause between two reads of a program's output: short while it prints, longer while it does not.
    private static final Duration MIN_PAUSE = Duration.ofMillis(1);

    private static final Duration MAX_PAUSE = Duration.ofMillis(32);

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
        return new Command(arguments, "", Map.of(), null, DEFAULT_TIMEOUT, null);
    }

    public Command withStdin(String text) {
        return new Command(arguments, text, environment, directory, deadline, network);
    }

    public Command withEnvironment(String name, String value) {
        var more = new HashMap<>(environment);
        more.put(name, value);
        return new Command(arguments, stdin, more, directory, deadline, network);
    }

    public Command in(Path folder) {
        return new Command(arguments, stdin, environment, folder, deadline, network);
    }

    public Command within(Duration time) {
        return new Command(arguments, stdin, environment, directory, time, network);
    }

    /// The same in a network namespace, entered by `nsenter`.
    public Command in(NetNamespace namespace) {
        return new Command(arguments, stdin, environment, directory, deadline, namespace);
    }

    /// Runs the program and returns its result, whatever the exit status. The output is all that was printed until
    /// the program ended; a process that it leaves behind is not waited for.
    ///
    /// @throws BeltException.OperationFailed if it could not be started or took too long
    /// @throws InterruptedException if the caller was interrupted; the program was killed
    public Result run() throws InterruptedException {
        Deadline end = Deadline.in(deadline);
        Process process = start();
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        try {
            if (!stdin.isEmpty()) {
                Thread.ofVirtual().name(name() + " in").start(() -> feed(process));
            }
            // No read may block: the JDK closes the pipes at the program's end only if none does,
            // and the result would depend on which came first.
            Duration pause = MIN_PAUSE;
            while (true) {
                boolean ended = process.waitFor(pause);
                int read =
                        drain(process.getInputStream(), out) + drain(process.getErrorStream(), err);
                if (ended) {
                    return entered(
                            new Result(
                                    process.exitValue(),
                                    out.toString(StandardCharsets.UTF_8),
                                    err.toString(StandardCharsets.UTF_8)));
                }
                if (end.passed()) {
                    throw timeout();
                }
                if (read > 0) {
                    pause = MIN_PAUSE;
                } else if (pause.compareTo(MAX_PAUSE) < 0) {
                    pause = pause.multipliedBy(2);
                }
            }
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    LinuxProblem.COMMAND_FAILED, "the output of " + name() + " cannot be read", e);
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
                        name() + " did not finish within " + deadline.toSeconds() + " s")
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
                            name() + " exited with status " + result.exit() + lastWords(result))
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
                    // the JDK continues with advice about its own installation
                    .withDetail(String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
    }

    private void feed(Process process) {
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

    /// Takes what a pipe holds now, and returns how many bytes that was.
    private static int drain(InputStream from, ByteArrayOutputStream to) throws IOException {
        byte[] bytes = from.readNBytes(from.available());
        to.writeBytes(bytes);
        return bytes.length;
    }
}
