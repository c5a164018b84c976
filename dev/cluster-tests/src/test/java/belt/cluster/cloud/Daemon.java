package belt.cluster.cloud;

import belt.core.Deadline;
import belt.linux.Command;
import belt.linux.NetNamespace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A server program that runs until the test bed closes.
final class Daemon implements AutoCloseable {
    private final Process process;

    private Daemon(Process process) {
        this.process = process;
    }

    /// Starts the program and waits until it listens on the TCP port.
    static Daemon start(NetNamespace network, int port, Path log, List<String> command)
            throws IOException, InterruptedException {
        var line = new ArrayList<>(List.of("nsenter", "--net=" + network.file()));
        line.addAll(command);
        var builder =
                new ProcessBuilder(line).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().keySet().retainAll(List.of("PATH"));
        Process process = builder.start();
        Command listeners = Command.of("ss", "-Hltn", "sport", "=", ":" + port).in(network);
        boolean settled =
                Deadline.in(Duration.ofMinutes(1))
                        .await(
                                Duration.ofMillis(50),
                                () -> !process.isAlive() || !listeners.output().isBlank());
        if (!settled || !process.isAlive()) {
            process.destroyForcibly();
            throw new IllegalStateException(
                    command.getFirst() + " did not start: " + Files.readString(log));
        }
        return new Daemon(process);
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().join();
    }
}
