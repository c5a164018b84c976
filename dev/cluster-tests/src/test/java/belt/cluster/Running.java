package belt.cluster;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/// A started command.
final class Running {
    static final Duration STALL_TIMEOUT = Duration.ofMinutes(6);
    private static final int SLOW_SECONDS = 10;

    private final Process process;
    private final List<String> command;
    private final List<String> out = new CopyOnWriteArrayList<>();
    private final List<String> err = new CopyOnWriteArrayList<>();
    private final List<Thread> readers;
    private final long begunNanos = System.nanoTime();
    private String description;

    private Running(Process process, List<String> command) {
        this.process = process;
        this.command = command;
        this.description = String.join(" ", command);
        this.readers =
                List.of(
                        Thread.startVirtualThread(() -> take(process.getInputStream(), out)),
                        Thread.startVirtualThread(() -> take(process.getErrorStream(), err)));
    }

    static Running begin(ProcessBuilder builder) throws IOException {
        return new Running(builder.start(), List.copyOf(builder.command()));
    }

    /// Shows this text in the test's output instead of the whole command line.
    Running loggedAs(String text) {
        description = text;
        return this;
    }

    private static void take(InputStream in, List<String> lines) {
        try (BufferedReader reader =
                new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                lines.add(line);
            }
        } catch (IOException e) {
            lines.add(e.toString());
        }
    }

    /// Waits until its stderr matches the pattern.
    void awaitErr(Pattern pattern) throws InterruptedException {
        Operator.eventually(
                command + " says " + pattern,
                () ->
                        err.stream().anyMatch(line -> pattern.matcher(line).find())
                                || !process.isAlive());
        if (err.stream().noneMatch(line -> pattern.matcher(line).find())) {
            throw new AssertionError(command + " ended without saying " + pattern + ": " + err);
        }
    }

    /// Like Ctrl-C, but with a signal that shells do not make their children ignore.
    void terminate() {
        process.toHandle().destroy(); // unlike Process.destroy it keeps the streams open
    }

    /// What a crash does, and what it left said; nobody is asked.
    void kill() throws InterruptedException {
        process.toHandle().destroyForcibly();
        end();
    }

    Operator.Result end() throws InterruptedException {
        return end(STALL_TIMEOUT);
    }

    Operator.Result end(Duration stallTimeout) throws InterruptedException {
        // belt repeats what it waits for, so only a line that it has not said before is progress
        for (long said = -1; !process.waitFor(stallTimeout.toSeconds(), TimeUnit.SECONDS); ) {
            long before = said;
            said = err.stream().map(line -> line.replaceAll("\\d", "")).distinct().count();
            if (said == before) {
                process.destroyForcibly();
                throw new AssertionError(
                        command + " made no progress for " + stallTimeout + ": " + err);
            }
        }
        for (Thread reader : readers) {
            reader.join();
        }
        log();
        return new Operator.Result(process.exitValue(), text(out), text(err));
    }

    /// The test's output shows where its time went.
    private void log() {
        double seconds = (System.nanoTime() - begunNanos) / 1e9;
        String line = description.replace('\n', ' ');
        System.out.printf("%6.1f s  exit %d  %.200s%n", seconds, process.exitValue(), line);
        if (seconds > SLOW_SECONDS) {
            System.out.print(text(err).indent(10));
        }
    }

    private static String text(List<String> lines) {
        return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
    }
}
