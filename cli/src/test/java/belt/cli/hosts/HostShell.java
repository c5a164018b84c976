package belt.cli.hosts;

import belt.provision.system.NodePaths;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Does to a {@link Host} what belt's scripts do to a machine. It knows each by a line of its text, and fails on any other, so that
/// a new script is noticed. The scripts themselves are tested on real machines.
record HostShell(Host host, ChangeGate gate) {
    private static final int NOT_FOUND = 127;
    private static final int NOTHING_NEWER = 9;

    /// @param text for stdout if the code is 0, else for stderr
    record Result(int code, String text) {
        static final Result DONE = new Result(0, "");
    }

    /// belt is shut out or the host is off: the connection is to be closed.
    static final class ShutOut extends IOException {}

    Result run(String script, InputStream in) throws IOException {
        if (!host.isOn()) {
            throw new ShutOut();
        }
        Optional<String> ofKeys =
                host.keys().isChecked() ? host.keys().run(script) : Optional.empty();
        if (ofKeys.isPresent()) {
            return new Result(0, ofKeys.get());
        }
        if (script.startsWith("to=")) {
            return receive(script, new String(in.readAllBytes(), StandardCharsets.UTF_8));
        }
        if (script.startsWith("LOGIN=")) {
            return new Result(
                    0, HostFactsText.of(host, paths("FILES", script), paths("CONTENTS", script)));
        }
        if (script.contains("objection()")) {
            return change("configure the engine", this::useEngineConfig);
        }
        if (script.contains(NodePaths.FOUND + ".new")) {
            var folder = new Host.File("700", Optional.empty());
            return change("record the machine", () -> host.write(NodePaths.FOUND, folder));
        }
        if (script.contains("needs_reboot()")) {
            return packages(script);
        }
        if (script.contains("curl -fs") || script.contains("systemctl is-active")) {
            boolean answers =
                    script.contains(NodePaths.ENGINE_SOCKET) || !host.runningVersion().isEmpty();
            return new Result(answers ? 0 : 1, "");
        }
        if (script.startsWith("# cloud-init status")) {
            synchronized (host) { // a test freezes the host by holding its lock
                return Result.DONE;
            }
        }
        boolean printsNothing =
                script.equals("true")
                        || script.contains("cloud-init status")
                        || script.contains("-exec sha256sum") // so the whole bundle is sent
                        || script.contains(
                                NodePaths.UPGRADES) // the test gives the daemon the archive
                        || script.startsWith("journalctl ")
                        || script.contains("for d in /etc /opt")
                        || script.startsWith("mkdir -p /opt/belt && ");
        return printsNothing ? Result.DONE : step(script);
    }

    private Result step(String script) throws IOException {
        if (script.contains("ssh-keygen")) {
            return change("create a host key", () -> {});
        }
        if (script.contains("tar -xzf")) {
            return unpack(word("version=(\\S+)", script), word("sha256=(\\w{64})", script));
        }
        if (script.startsWith("mkdir -p ") && script.contains("chown 0:0")) {
            String path = word("mkdir -p (\\S+)", script);
            var folder = new Host.File(word("chmod 0*(\\d+)", script), Optional.empty());
            return change("make " + path, () -> host.write(path, folder));
        }
        if (script.startsWith("ln -sfn ")) {
            return change("link beltd", () -> host.link(word("ln -sfn (\\S+)", script)));
        }
        if (script.startsWith("rm -rf -- ")) {
            List<String> paths = List.of(word("-- (.*)", script).split(" "));
            return change("remove files", () -> paths.forEach(host::remove));
        }
        return service(script);
    }

    private Result service(String script) throws ShutOut {
        if (script.endsWith("systemctl start beltd")) {
            return change("start beltd", host::startBeltd);
        }
        if (script.endsWith("systemctl restart beltd")) {
            return change(
                    "restart beltd",
                    () -> {
                        host.stopBeltd();
                        host.startBeltd();
                    });
        }
        if (script.contains("systemctl restart docker")) {
            return change("restart the engine", host::restartEngine);
        }
        return new Result(NOT_FOUND, "HostShell does not know the script: " + script);
    }

    private void useEngineConfig() {
        host.write(
                NodePaths.ENGINE_CONFIG, host.findFile(NodePaths.ENGINE_CONFIG_NEXT).orElseThrow());
        host.remove(NodePaths.ENGINE_CONFIG_NEXT);
    }

    private Result receive(String script, String content) throws ShutOut {
        String path = word("to=(\\S+)", script);
        var file = new Host.File(word("mode=0*(\\d+)", script), Optional.of(content));
        String name =
                path.startsWith(NodePaths.BUNDLES) && !path.equals(NodePaths.FALLBACK)
                        ? "the bundle"
                        : path;
        return change("write " + name, () -> host.write(path, file));
    }

    private Result unpack(String version, String sha256) throws ShutOut {
        String archive = NodePaths.incoming(version);
        if (host.findFile(archive).isEmpty()) {
            return new Result(2, "tar: " + archive + ": No such file or directory");
        }
        return change(
                "unpack the bundle",
                () -> {
                    host.unpack(version, sha256);
                    host.remove(archive);
                });
    }

    /// As with Debian's `docker.io`, an upgrade leaves the running engine alone.
    private Result packages(String script) throws ShutOut {
        Host.Releases engine = host.engine();
        Host.Releases kernel = host.kernel();
        boolean newerEngine = engine.installed() < engine.offered();
        if (script.startsWith("REFRESH=")) {
            int packages = (newerEngine ? 1 : 0) + (kernel.installed() < kernel.offered() ? 1 : 0);
            return new Result(
                    0,
                    "engine=%s\npackages=%d\nreboot=%s\n"
                            .formatted(
                                    newerEngine ? "20.10." + engine.offered() : "",
                                    packages,
                                    kernel.running() < kernel.installed() ? "yes" : "no"));
        }
        if (script.contains("upgrade_packages safe")) {
            return change(
                    "upgrade all packages",
                    () -> {
                        host.installEngine();
                        host.installKernel();
                    });
        }
        return newerEngine
                ? change("upgrade the engine", host::installEngine)
                : new Result(NOTHING_NEWER, "");
    }

    private Result change(String what, Runnable effect) throws ShutOut {
        if (!gate.pass(host.name() + ": " + what)) {
            throw new ShutOut();
        }
        effect.run();
        return Result.DONE;
    }

    private static List<String> paths(String variable, String script) {
        return List.of(word("(?m)^" + variable + "=(.*)", script).split(" "));
    }

    /// The first group of a pattern, without the shell's quotes.
    private static String word(String pattern, String script) {
        Matcher matcher = Pattern.compile(pattern).matcher(script);
        if (!matcher.find()) {
            throw new IllegalArgumentException("no " + pattern + " in " + script);
        }
        return matcher.group(1).replace("'", "");
    }
}
