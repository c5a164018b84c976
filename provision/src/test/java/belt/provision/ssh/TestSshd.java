package belt.provision.ssh;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import belt.core.Deadline;
import belt.core.testkit.Ports;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.hostkey.FirstContact;
import belt.provision.ssh.hostkey.KnownHosts;
import belt.provision.ssh.key.SshIdentity;
import belt.provision.ssh.key.SshKeyPair;
import belt.provision.ssh.key.SshPublicKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A real sshd on 127.0.0.1 for tests, with its own host key and one authorized key, and without SFTP. Closing it kills its processes.
public final class TestSshd implements AutoCloseable {
    private final Path folder;
    private final int port;
    private final Path clientKey;
    private final SshPublicKey hostKey;
    private final Process process;

    private TestSshd(Path folder, int port, Path clientKey, SshPublicKey hostKey, Process process) {
        this.folder = folder;
        this.port = port;
        this.clientKey = clientKey;
        this.hostKey = hostKey;
        this.process = process;
    }

    public static TestSshd start(Path folder, String... extraConfig)
            throws IOException, InterruptedException {
        return start(folder, List.of(), extraConfig);
    }

    /// With an account `deploy` that has this password. It exists in a mount namespace of sshd's own, with other files
    /// in place of `/etc/passwd`, `/etc/shadow` and `/etc/sudoers`.
    ///
    /// @param sudoers what the account may do, for example `deploy ALL=(ALL) ALL`
    public static TestSshd startWithDeploy(Path folder, String password, String sudoers)
            throws IOException, InterruptedException {
        return startWithDeploy(folder, password, sudoers, "/bin/sh");
    }

    /// The same with a login shell; its home is `home` in the folder.
    public static TestSshd startWithDeploy(
            Path folder, String password, String sudoers, String shell, String... extraConfig)
            throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(Path.of(shell)), "needs " + shell + ": see dev/packages.txt");
        assumeTrue(
                Files.isExecutable(Path.of("/usr/bin/sudo")), "needs sudo: apt-get install sudo");
        Process hashing = new ProcessBuilder("openssl", "passwd", "-6", password).start();
        String hash = new String(hashing.getInputStream().readAllBytes(), US_ASCII).strip();
        Path home = Files.createDirectories(folder.resolve("home"));
        Files.setAttribute(home, "unix:uid", 61234);
        etc(folder, "passwd", "deploy:x:61234:61234::" + home + ":" + shell, "rw-r--r--");
        etc(folder, "shadow", "deploy:" + hash + ":19000:0:99999:7:::", "rw-------");
        etc(folder, "sudoers", sudoers, "r--r-----");
        String script =
                "for file in passwd shadow sudoers; do mount --bind \"$0/$file\" /etc/$file ||"
                        + " exit; done; exec \"$@\"";
        return start(
                folder,
                List.of("unshare", "-m", "sh", "-c", script, folder.toString()),
                extraConfig);
    }

    private static void etc(Path folder, String name, String line, String mode) throws IOException {
        String before = name.equals("sudoers") ? "" : Files.readString(Path.of("/etc", name));
        Path file = Files.writeString(folder.resolve(name), before + line + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }

    private static TestSshd start(Path folder, List<String> wrapper, String... extraConfig)
            throws IOException, InterruptedException {
        assumeTrue(
                "root".equals(System.getProperty("user.name")), "needs root: sudo ./mvnw verify");
        assumeTrue(
                Files.isExecutable(Path.of("/usr/sbin/sshd")),
                "needs sshd: apt-get install openssh-server");
        Files.createDirectories(Path.of("/run/sshd"));
        Path clientKey = folder.resolve("id");
        SshKeyPair client = SshKeyPair.generate("test");
        client.write(clientKey);
        SshKeyPair host = SshKeyPair.generate("host");
        host.write(folder.resolve("host"));
        Path authorized = folder.resolve("authorized_keys");
        Files.writeString(authorized, client.publicLine() + "\n");
        // an unprivileged account reads it, too
        for (Path up = folder; up != null && up.getNameCount() > 1; up = up.getParent()) {
            Files.setPosixFilePermissions(up, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        int port = Ports.free();
        Path config = writeConfig(folder, port, authorized, extraConfig);
        Process process = launch(wrapper, config, folder);
        var sshd =
                new TestSshd(
                        folder,
                        port,
                        clientKey,
                        SshPublicKey.parse(host.publicLine()).orElseThrow(),
                        process);
        sshd.awaitPort();
        return sshd;
    }

    private static Path writeConfig(Path folder, int port, Path authorized, String... extra)
            throws IOException {
        var lines = new ArrayList<>(List.of(extra)); // of two values sshd takes the first
        lines.add("ListenAddress 127.0.0.1");
        lines.add("Port " + port);
        lines.add("HostKey " + folder.resolve("host"));
        lines.add("AuthorizedKeysFile " + authorized);
        lines.add("PidFile none");
        lines.add("UsePAM no");
        lines.add("StrictModes no");
        lines.add("UseDNS no");
        lines.add("PasswordAuthentication no");
        lines.add("PermitRootLogin prohibit-password");
        if (lines.stream().noneMatch(line -> line.startsWith("MaxStartups"))) {
            lines.add("MaxStartups 200"); // of this one, some versions take the last
        }

        return Files.write(folder.resolve("sshd_config"), lines);
    }

    private static Process launch(List<String> wrapper, Path config, Path folder)
            throws IOException {
        var command = new ArrayList<>(wrapper);
        command.addAll(List.of("/usr/sbin/sshd", "-D", "-e", "-f", config.toString()));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("sshd.log").toFile())
                .start();
    }

    private void awaitPort() throws InterruptedException {
        boolean up =
                Deadline.in(Duration.ofSeconds(20)).await(Duration.ofMillis(20), this::answers);
        if (!up) {
            throw new AssertionError("sshd did not start, see " + folder.resolve("sshd.log"));
        }
    }

    /// Waits until all its connections are closed.
    public void awaitNobody() throws InterruptedException {
        boolean nobody =
                Deadline.in(Duration.ofSeconds(20))
                        .await(
                                Duration.ofMillis(20),
                                () -> process.descendants().findAny().isEmpty());
        if (!nobody) {
            throw new AssertionError("somebody is still connected");
        }
    }

    private boolean answers() {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), 500);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /// How many logins it has accepted.
    public long logins() throws IOException {
        try (Stream<String> lines = Files.lines(folder.resolve("sshd.log"))) {
            return lines.filter(line -> line.startsWith("Accepted ")).count();
        }
    }

    public int port() {
        return port;
    }

    public Path clientKey() {
        return clientKey;
    }

    public SshPublicKey hostKey() {
        return hostKey;
    }

    public SshTarget target(String user) {
        return SshTarget.of("web1", "127.0.0.1", port, user);
    }

    public KnownHosts pinned() {
        var known = new KnownHosts(folder.resolve("known_hosts"));
        known.pin(target("root"), hostKey);
        return known;
    }

    public SshClient client() {
        return client(pinned(), FirstContact.never());
    }

    public SshClient client(KnownHosts known, FirstContact contact) {
        return new SshClient(
                new SshClient.Settings(
                        List.of(SshIdentity.keyFile(clientKey)),
                        known,
                        contact,
                        Duration.ofSeconds(10)));
    }

    /// Kills the listener and every connection, like a power cut.
    public void crash() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    @Override
    public void close() {
        crash();
    }
}
