package belt.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import belt.cluster.cloud.Condition;
import belt.cluster.cloud.NetworkBed;
import belt.core.shell.ShellScript;
import belt.linux.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// The laptop of a {@link NetworkBed} as a developer has it: with an ordinary account that may use `sudo`, and a running Docker Engine.
/// Both exist only in the mounts of `dev/isolated`.
final class UsedLaptop {
    static final String USER = "laptop-user";

    /// `dev/isolated` has a private `/var/lib`.
    private static final Path HOME = Path.of("/var/lib/home");

    /// The working directory of all commands.
    static final Path PROJECT = HOME.resolve("my project");

    private final NetworkBed bed;
    private final Operator root;
    private final Running engine;

    UsedLaptop(Path directory, Condition... conditions) throws IOException, InterruptedException {
        assertThat(System.getenv("HOST_NETWORK")).as("set by dev/isolated").isNotNull();
        // Hides the sockets of an engine that runs on this host.
        Command.of("mount", "-t", "tmpfs", "-o", "mode=755", "run", "/run").output();
        bed = NetworkBed.start(directory, conditions);
        SampleProject.publish(bed);
        SampleProject.copyTo(PROJECT);
        root = new Operator(Operator.CLONE, PROJECT);
        runScript("laptop-user.sh", USER, HOME.toString());
        Files.deleteIfExists(Path.of("/etc/docker/daemon.json"));
        // The engine gives containers the upstream server that systemd-resolved lists here.
        Path resolved = Files.createDirectories(Path.of("/run/systemd/resolve"));
        Files.writeString(resolved.resolve("resolv.conf"), "nameserver 198.51.100.1\n");
        // containerd would create /opt/containerd on this host.
        engine =
                root.beginRun(
                        inLoginEnvironment(
                                "unshare",
                                "--mount",
                                "sh",
                                "-c",
                                "mount -t tmpfs opt /opt && exec dockerd"));
        engine.awaitErr(Pattern.compile("API listen on"));
    }

    NetworkBed bed() {
        return bed;
    }

    /// Runs a shell command as {@link #USER}. `$BELT` is this clone's launcher.
    Operator.Result run(String command) {
        try {
            return root.run(
                    inLoginEnvironment(
                            "setpriv",
                            "--reuid",
                            USER,
                            "--regid",
                            USER,
                            "--init-groups",
                            "sh",
                            "-ec",
                            command));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /// Its packages, firewall rules, network sysctls, routes and containers.
    List<String> state() throws IOException, InterruptedException {
        return runScript("laptop-state.sh").lines().toList();
    }

    private String runScript(String name, String... arguments)
            throws IOException, InterruptedException {
        String script =
                ShellScript.load(UsedLaptop.class, name).withArguments(List.of(arguments)).text();
        return root.run(inLoginEnvironment("sh", "-c", script)).succeeds().out();
    }

    private List<String> inLoginEnvironment(String... command) {
        var line =
                new ArrayList<>(
                        List.of(
                                "env",
                                "-i",
                                "PATH=/usr/sbin:/usr/bin:/sbin:/bin",
                                "LANG=C.UTF-8",
                                "HOME=" + HOME,
                                "BELT_NO_BUILD=1",
                                "BELT=" + Operator.CLONE.resolve("belt")));
        bed.environment()
                .forEach((name, value) -> {
                    if (name.toLowerCase(Locale.ROOT).endsWith("_proxy")) {
                        line.add(name + "=" + value);
                    }
                });
        line.addAll(List.of(command));
        return line;
    }

    void close() throws InterruptedException {
        engine.terminate();
        engine.end();
        bed.close();
    }
}
