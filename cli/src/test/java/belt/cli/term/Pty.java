package belt.cli.term;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import belt.core.Deadline;
import belt.core.ShellWords;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A program on a pseudo-terminal of its own (`script` of util-linux), with methods to read and type.
final class Pty implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

    private final Process process;
    private final StringBuilder shown = new StringBuilder();
    private final Thread reader;
    private int read;

    private Pty(Process process) {
        this.process = process;
        this.reader = Thread.ofVirtual().start(this::collect);
    }

    /// Runs a main class with this test's class path.
    static Pty java(Path directory, List<String> words) throws IOException {
        return shell(directory, words, "%s");
    }

    /// The same, within a line of a shell.
    ///
    /// @param line `%s` stands for the program
    static Pty shell(Path directory, List<String> words, String line) throws IOException {
        // Ctrl-C is ignored in tests that run in the background, and a child inherits that
        var command = new ArrayList<String>(List.of("env", "--default-signal=INT"));
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dbelt.tty=1,1,1"));
        // Without these options of the launcher, JVM warnings can appear in the middle of a prompt.
        command.add("--enable-native-access=ALL-UNNAMED");
        command.add("--sun-misc-unsafe-memory-access=allow");
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(words);
        var builder =
                new ProcessBuilder(
                                "script",
                                "-qefc",
                                line.formatted(ShellWords.join(command)),
                                "/dev/null")
                        .directory(directory.toFile());
        builder.environment().put("TERM", "xterm");
        builder.environment().put("SHELL", "/bin/sh");
        builder.environment().put("HOME", directory.toString());
        builder.environment().remove("CI");
        return new Pty(builder.start());
    }

    private void collect() {
        try (InputStream in = process.getInputStream()) {
            var buffer = new byte[4096];
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                synchronized (shown) {
                    shown.append(new String(buffer, 0, count, StandardCharsets.ISO_8859_1));
                }
            }
        } catch (IOException _) {
            // it has ended
        }
    }

    /// Waits until the text appears after the last awaited one.
    ///
    /// @return what was shown up to its end
    String await(String text) throws InterruptedException {
        if (!Deadline.in(TIMEOUT).await(POLL_INTERVAL, () -> rest().contains(text))) {
            fail("'" + text + "' did not appear in:\n" + rest());
        }
        synchronized (shown) {
            int end = shown.indexOf(text, read) + text.length();
            String before = shown.substring(read, end);
            read = end;
            return before;
        }
    }

    /// Checks that nothing more appears for this long.
    void staysAsItIs(Duration time) throws InterruptedException {
        boolean more = Deadline.in(time).await(POLL_INTERVAL, () -> !rest().isEmpty());
        assertThat(more).as("shown after the question: %s", rest()).isFalse();
    }

    private String rest() {
        synchronized (shown) {
            return shown.substring(read);
        }
    }

    void type(String text) throws IOException {
        process.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
    }

    /// Waits until the program has ended.
    ///
    /// @return what was shown after the last awaited text
    String end() throws InterruptedException {
        assertThat(process.waitFor(TIMEOUT)).as("ended").isTrue();
        reader.join();
        return rest();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
