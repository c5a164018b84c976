package belt.overlay.names;

import belt.core.AtomicFile;
import belt.core.Deadline;
import belt.core.Sha256;
import belt.linux.Command;
import belt.linux.NetNamespace;
import belt.linux.ProcessId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One dnsmasq process, which outlives beltd. All its state is in its directory, so the next beltd adopts it.
record Dnsmasq(Path directory) {
    private static final int SIGHUP = 1;
    private static final int SIGTERM = 15;
    private static final int SIGKILL = 9;
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    /// Starts the process, or makes it reload changed records.
    ///
    /// @return whether it was started
    boolean ensure(
            Path program,
            NetNamespace namespace,
            List<String> addresses,
            int port,
            boolean external,
            StandbyView.Records records)
            throws IOException, InterruptedException {
        createReadable(directory);
        Optional<ProcessId> running = findUsable(namespace, addresses, port, external);
        boolean usable = running.isPresent();
        String digest = Sha256.ofText(records.hosts() + records.servers());
        if (usable && digest.equals(read("loaded"))) {
            return false;
        }
        Files.deleteIfExists(directory.resolve("loaded"));
        write("hosts", records.hosts());
        write("servers", records.servers());
        Files.writeString(directory.resolve("log"), ""); // each reload adds lines
        if (usable) {
            running.orElseThrow().signal(SIGHUP);
        } else {
            stop();
            write("config", config(addresses, port, external));
            Command.of(program.toString(), configOption()).in(namespace).output();
        }
        write("loaded", digest);
        return !usable;
    }

    /// The process, unless {@link #ensure} has to start one.
    Optional<ProcessId> findUsable(
            NetNamespace namespace, List<String> addresses, int port, boolean external)
            throws IOException {
        Optional<ProcessId> running = find();
        return running.isPresent()
                        && config(addresses, port, external).equals(read("config"))
                        && isCurrent(running.get(), namespace)
                ? running
                : Optional.empty();
    }

    private String config(List<String> addresses, int port, boolean external) {
        return """
        port=%2$s
        listen-address=%3$s
        bind-interfaces
        user=nobody
        pid-file=%1$s/pid
        log-facility=%1$s/log
        no-hosts
        addn-hosts=%1$s/hosts
        local-ttl=1
        no-resolv
        servers-file=%1$s/servers
        strict-order
        domain-needed
        cache-size=0
        dns-forward-max=1024
        edns-packet-max=1232
        %4$s
        """
                .formatted(
                        directory,
                        port,
                        String.join(",", addresses),
                        external ? "" : "address=/#/");
    }

    private String configOption() {
        return "--conf-file=" + directory.resolve("config");
    }

    /// False if the namespace was recreated or the package was upgraded.
    private static boolean isCurrent(ProcessId process, NetNamespace namespace) throws IOException {
        return Files.isSameFile(NetNamespace.of(process.pid()).file(), namespace.file())
                && !Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/exe"))
                        .toString()
                        .endsWith(" (deleted)");
    }

    Optional<ProcessId> find() throws IOException {
        String pid = read("pid").strip();
        return pid.matches("\\d{1,9}")
                ? ProcessId.find(Long.parseLong(pid)).filter(this::isOurs)
                : Optional.empty();
    }

    private boolean isOurs(ProcessId process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"))
                    .contains(configOption());
        } catch (IOException _) {
            return false; // it has just ended
        }
    }

    private void stop() throws IOException, InterruptedException {
        ProcessId process = find().orElse(null);
        if (process != null
                && process.signal(SIGTERM)
                && !Deadline.in(STOP_TIMEOUT).await(Duration.ofMillis(5), () -> !process.alive())) {
            process.signal(SIGKILL);
        }
    }

    /// Stops the process and deletes its directory.
    void remove() throws IOException, InterruptedException {
        stop();
        for (Path file : list(directory)) {
            Files.deleteIfExists(file);
        }
        Files.delete(directory);
    }

    private String read(String name) throws IOException {
        Path file = directory.resolve(name);
        return Files.exists(file) ? Files.readString(file) : "";
    }

    private void write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        AtomicFile.of(file).withMode("rw-r--r--").withoutSync().write(text);
    }

    /// dnsmasq reads its records as `nobody`, whatever the umask of beltd.
    private static void createReadable(Path path) throws IOException {
        Path parent = path.getParent();
        if (parent != null) {
            createReadable(parent);
        }
        if (!Files.isDirectory(path)) {
            Files.setPosixFilePermissions(
                    Files.createDirectory(path), PosixFilePermissions.fromString("rwxr-xr-x"));
        } else if (!Files.getPosixFilePermissions(path)
                .contains(PosixFilePermission.OTHERS_EXECUTE)) {
            throw new IOException("dnsmasq cannot enter " + path + "; run chmod o+x on it");
        }
    }

    static List<Path> list(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(path)) {
            return entries.toList();
        }
    }
}
