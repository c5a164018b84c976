package belt.farm;

import belt.core.shell.AuthorizedKeysEdit;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// Applies the effects of belt's scripts to a simulated machine. It recognizes each script by a part of its text, and fails on any other.
record MachineShell(BundleScripts bundles) {
    private static final int MAX_STORED_BYTES = 100_000;

    /// Parts of scripts that print nothing and change nothing that belt reads later.
    private static final List<String> IGNORED =
            List.of(
                    "cloud-init status",
                    "for d in /etc /opt",
                    "journalctl -u beltd",
                    "usermod",
                    "Terminates the process group",
                    "mkdir -p /opt/belt && ");

    /// @return the exit code
    int run(Execution run) throws Exception {
        Script script = run.script();
        if (script.has("say arch")) {
            run.print(MachineFacts.of(run.machine(), script));
        } else if (script.has("objection()")) {
            MachineDisk disk = run.machine().disk;
            disk.write("/etc/docker/daemon.json", disk.read("/etc/belt/daemon.json.next"));
            disk.remove("/etc/belt/daemon.json.next");
        } else if (script.has("curl -fs") || script.has("systemctl is-active")) {
            return script.has("engine.sock") || run.machine().isBeltdRunning() ? 0 : 1;
        } else if (!(bundles.apply(run)
                || applyToFiles(run)
                || applyToSystem(run)
                || applyToKeys(run)
                || script.text().equals("true")
                || IGNORED.stream().anyMatch(script::has))) {
            throw new IllegalArgumentException("the script is not simulated");
        }
        return 0;
    }

    private static boolean applyToFiles(Execution run) throws IOException {
        Script script = run.script();
        MachineDisk disk = run.machine().disk;
        if (script.startsWith("to=")) {
            byte[] head = run.in().readNBytes(MAX_STORED_BYTES);
            boolean whole = run.in().transferTo(OutputStream.nullOutputStream()) == 0;
            disk.write(
                    script.variable("to"),
                    whole ? new String(head, StandardCharsets.UTF_8) : "",
                    Integer.parseInt(script.variable("mode"), 8));
        } else if (script.startsWith("mkdir -p /") && script.has("chown 0:0")) {
            disk.createDirectory(
                    script.find("mkdir -p (\\S+)"),
                    Integer.parseInt(script.find("chmod (\\d+)"), 8));
        } else if (script.has("/etc/belt/found.new")) {
            disk.createDirectory("/etc/belt/found", 0700);
        } else if (script.startsWith("rm -rf -- ")) {
            for (String path : Script.words(script.find("-- (.*)"))) {
                disk.remove(path);
                run.machine().bundles.remove(path.replace("/opt/belt/", ""));
            }
        } else if (script.startsWith("cat /")) {
            run.print(disk.read(script.find("cat (\\S+)")));
        } else {
            return false;
        }
        return true;
    }

    private static boolean applyToSystem(Execution run) throws Exception {
        Script script = run.script();
        SimulatedMachine machine = run.machine();
        if (script.has("hostname \"$name\"")) {
            machine.name = script.variable("name");
        } else if (script.has("apt-get")) {
            machine.installPackages(script.has("docker.io"));
        } else if (script.has("/etc/belt/sysctl.before")) {
            setKernelValues(machine, script);
        } else if (script.has("systemctl start docker")) {
            machine.engineRunning = true;
        } else if (script.has("systemctl start beltd")) {
            machine.startBeltd();
        } else if (script.has("systemctl restart beltd")) {
            machine.stopBeltd();
            machine.startBeltd();
        } else {
            return false;
        }
        return true;
    }

    static void setKernelValues(SimulatedMachine machine, Script script) throws IOException {
        for (String line : script.findAll("^one (.*)")) {
            List<String> words = Script.words(line);
            machine.setKernelValue(words.get(0), words.get(1));
        }
    }

    private static boolean applyToKeys(Execution run) throws Exception {
        Script script = run.script();
        SimulatedMachine machine = run.machine();
        if (script.has("ssh-keygen")) {
            machine.nextHostKey = FarmSshd.generateKey();
            run.print(FarmSshd.publicLine(machine.nextHostKey) + "\n");
        } else if (script.has("mv -f belt_host_key")) {
            machine.hostKey = machine.nextHostKey;
            machine.disk.write(SimulatedMachine.HOST_KEY, FarmSshd.publicLine(machine.hostKey));
        } else if (script.has("getent passwd")) {
            var edit = new Script(script.variable("edit"));
            var _ =
                    new SimulatedSshAccess(machine.disk)
                            .edit(
                                    AuthorizedKeysEdit.valueOf(
                                            edit.variable("mode").toUpperCase(Locale.ROOT)),
                                    Script.words(edit.variable("old")),
                                    edit.variable("new"),
                                    "");
        } else if (script.has("authorized_keys")) {
            machine.disk.write(SimulatedMachine.AUTHORIZED_KEYS, editKeys(run));
        } else {
            return false;
        }
        return true;
    }

    private static String editKeys(Execution run) throws IOException {
        String keys = run.machine().disk.read(SimulatedMachine.AUTHORIZED_KEYS);
        return without(keys, Script.words(run.script().find("^set -- (.*)"))) + run.readInput();
    }

    private static String without(String text, List<String> parts) {
        return text.lines()
                .filter(line -> parts.stream().noneMatch(line::contains))
                .collect(Collectors.joining("\n", "", "\n"));
    }
}
