package belt.faults;

import belt.linux.CgroupLayout;
import belt.linux.ControlGroup;
import belt.linux.MountTable;
import belt.pki.OperatorCa;
import belt.pki.Pem;
import belt.simulator.Programs;
import belt.simulator.SimulationFailed;
import belt.simulator.SmallDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// `beltd` as a manager in a network namespace, with its state on a file system of its own. Its process can be killed or
/// stopped, and its disk filled.
final class FaultyManager {
    private static final int DISK_MB = 192;

    /// The names of the cluster's networks are the same on every manager.
    private static final String OWN_NAMESPACES =
            "mount -t tmpfs tmpfs /run/netns && exec \"$0\" --config \"$1\"";

    private static final Executor LATER = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);

    private static final Duration END = Duration.ofSeconds(10);

    private final Path beltd;
    private final Path folder;
    private final String name;
    private final MovableClock clock;
    private @Nullable Process process;
    private boolean wanted;

    private FaultyManager(Path beltd, Path folder, String name, MovableClock clock) {
        this.clock = clock;
        this.beltd = beltd;
        this.folder = folder;
        this.name = name;
    }

    /// @param number from 0
    /// @param parent gets a folder for it
    /// @param ca signs the certificate of its API, through which followers ask the leader
    static FaultyManager create(int number, Path beltd, Path parent, OperatorCa ca)
            throws IOException, InterruptedException, SimulationFailed {
        String name = FaultyNetwork.name(number);
        Path folder = Files.createDirectories(parent.resolve(name));
        Path state = SmallDisk.mount(folder.resolve("state"), DISK_MB).folder();
        Path tls = Files.createDirectories(folder.resolve("tls"));
        KeyPair key = OperatorCa.newKeyPair();
        Files.writeString(tls.resolve("ca.pem"), ca.rootPem());
        Files.writeString(
                tls.resolve("server.pem"),
                ca.server(key.getPublic(), name, List.of(FaultyNetwork.address(number))).pem());
        Files.writeString(tls.resolve("server-key.pem"), Pem.of(key.getPrivate()).reveal());
        Files.writeString(
                folder.resolve("beltd.yaml"),
                """
                format: 1
                advertise-addr: %s
                hostname: %s
                state-dir: %s
                run-dir: %s
                tls-dir: %s
                engine-socket: ""
                """
                        .formatted(
                                FaultyNetwork.address(number),
                                name,
                                state,
                                folder.resolve("run"),
                                tls));
        return new FaultyManager(beltd, folder, name, MovableClock.create(folder.resolve("clock")));
    }

    MovableClock clock() {
        return clock;
    }

    Path socket() {
        return folder.resolve("run").resolve("docker.sock");
    }

    /// Starts it, and again whenever it ends by itself, as the supervisor on a node does.
    synchronized void start() throws IOException {
        wanted = true;
        var command =
                new ProcessBuilder(
                                List.of(
                                        "nsenter",
                                        "--net=/run/netns/" + name,
                                        "unshare",
                                        "--mount",
                                        "sh",
                                        "-c",
                                        OWN_NAMESPACES,
                                        beltd.toString(),
                                        folder.resolve("beltd.yaml").toString()))
                        .redirectErrorStream(true)
                        .redirectOutput(
                                ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()));
        // a killed process leaves its native libraries there; none lives long enough for C2
        command.environment()
                .put("BELTD_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Djava.io.tmpdir=" + folder);
        command.environment().putAll(clock.environment());
        Process started = command.start();
        process = started;
        started.onExit().thenRunAsync(this::startAgain, LATER);
    }

    private synchronized void startAgain() {
        if (wanted && running().isEmpty()) {
            try {
                start();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private Optional<Process> running() {
        return Optional.ofNullable(process).filter(Process::isAlive);
    }

    /// `kill -9`.
    void kill() throws InterruptedException {
        Process killed;
        synchronized (this) {
            wanted = false;
            killed = running().orElse(null);
        }
        if (killed != null) {
            killed.destroyForcibly().waitFor();
        }
    }

    /// Stops the process, or lets it continue.
    synchronized void stop(boolean stopped)
            throws IOException, InterruptedException, SimulationFailed {
        Process it = running().orElse(null);
        if (it != null) {
            Programs.run("kill", stopped ? "-STOP" : "-CONT", Long.toString(it.pid()));
        }
    }

    SmallDisk disk() {
        return new SmallDisk(folder.resolve("state"));
    }

    String logTail() throws IOException {
        List<String> lines = Files.readAllLines(folder.resolve("log"));
        return name
                + ": "
                + String.join(
                        "\n    ", lines.subList(Math.max(0, lines.size() - 30), lines.size()));
    }

    /// Its tasks' processes outlive it, and their control groups would stay on the host.
    private void endTasks() throws IOException, InterruptedException {
        CgroupLayout groups = CgroupLayout.detect(MountTable.own());
        Path tasks = folder.resolve("state").resolve("exec");
        if (Files.isDirectory(tasks)) {
            try (var folders = Files.newDirectoryStream(tasks)) {
                for (Path task : folders) {
                    ControlGroup group = groups.group("belt-exec/" + task.getFileName());
                    group.kill(END);
                    group.remove(END);
                }
            }
        }
    }

    /// Ends it for good with its tasks, and unmounts its file system.
    void end() throws IOException, InterruptedException, SimulationFailed {
        stop(false);
        kill();
        endTasks();
        disk().unmount();
    }
}
