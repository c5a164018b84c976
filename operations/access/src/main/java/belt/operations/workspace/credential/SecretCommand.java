package belt.operations.workspace.credential;

import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.Durations;
import belt.core.Secret;
import belt.operations.workspace.invocation.Environment;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// A program that prints a secret. It has the operator's terminal, so that a password manager can ask.
///
/// @param environment the operator's surroundings
/// @param timeout how long it may take, a person who types included
public record SecretCommand(Environment environment, Duration timeout) {
    static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(2);

    /// What it printed and how it ended.
    record Answer(int exit, Bytes output) {
        String text() {
            return new String(output.toArray(), StandardCharsets.UTF_8);
        }

        /// Its first line; empty if it said nothing.
        String line() {
            return text().lines().findFirst().orElse("").strip();
        }
    }

    /// Runs it and takes the first line.
    ///
    /// @param what what to call it in a message
    Secret run(List<String> words, String what) throws InterruptedException {
        Answer answer = ask(words, what);
        if (answer.exit() != 0) {
            throw none(what + " exited with code " + answer.exit());
        }
        if (answer.line().isEmpty()) {
            throw none(what + " printed nothing");
        }
        return Secret.of(answer.line());
    }

    /// All that a shell command prints.
    ///
    /// @throws BeltException.MissingCredentials if it fails
    public static byte[] output(Environment environment, String command)
            throws InterruptedException {
        Answer answer =
                new SecretCommand(environment, DEFAULT_TIMEOUT)
                        .ask(List.of("sh", "-c", command), "the command");
        if (answer.exit() != 0) {
            throw none("the command exited with code " + answer.exit());
        }
        return answer.output().toArray();
    }

    Answer ask(List<String> words, String what) throws InterruptedException {
        var builder =
                new ProcessBuilder(new ArrayList<>(words))
                        .directory(environment.directory().toFile())
                        .redirectInput(ProcessBuilder.Redirect.INHERIT)
                        .redirectError(ProcessBuilder.Redirect.INHERIT);
        Map<String, String> env = builder.environment();
        env.clear();
        env.putAll(environment.env());
        try (var _ = environment.terminal().take()) {
            Process process = builder.start();
            var printed = new ByteArrayOutputStream();
            Thread reader = Thread.ofVirtual().start(() -> read(process, printed));
            try {
                if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                    throw none(what + " timed out after " + Durations.text(timeout));
                }
                reader.join(timeout); // a child of it may hold the pipe
                return new Answer(process.exitValue(), Bytes.of(printed.toByteArray()));
            } finally {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            }
        } catch (IOException e) {
            throw none(what + " cannot be run: " + words.getFirst());
        }
    }

    private static void read(Process process, ByteArrayOutputStream printed) {
        try (var in = process.getInputStream()) {
            in.transferTo(printed);
        } catch (IOException _) {
            // the process was ended, and its output with it
        }
    }

    static BeltException none(String what) {
        return new BeltException.MissingCredentials(AccountProblem.NO_SECRET, what);
    }
}
