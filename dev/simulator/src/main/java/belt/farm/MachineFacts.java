package belt.farm;

import belt.core.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;

/// What `facts.sh` prints on a simulated machine.
final class MachineFacts {
    static final String ARCHITECTURE = System.getProperty("os.arch").replace("amd64", "x86_64");

    private final StringBuilder text =
            new StringBuilder(
                    """
                    os\tID=debian
                    os\tVERSION_ID="12"
                    kernel\t6.1.0
                    systemd\tyes
                    cgroups\t2
                    hosts-know-name\tyes
                    package-manager\tapt-get
                    memory-kb\t1000000
                    cpus\t2
                    disk-kb\t10000000
                    default-route\teth0
                    """);

    private MachineFacts() {}

    static String of(SimulatedMachine machine, Script script) throws IOException {
        var facts = new MachineFacts();
        facts.add("arch", ARCHITECTURE);
        facts.add("hostname", machine.name);
        facts.add("address", "eth0 " + machine.publicAddress);
        facts.add("address", "eth1 " + machine.address);
        facts.addSoftware(machine);
        facts.addFiles(machine.disk, script.variable("FILES"), false);
        facts.addFiles(machine.disk, script.variable("CONTENTS"), true);
        for (String key : Script.words(script.variable("SYSCTLS"))) {
            facts.add("sysctl", key + " " + machine.kernelValue(key));
        }
        facts.add("time", Long.toString(Instant.now().getEpochSecond()));
        return facts.text.toString();
    }

    private void addSoftware(SimulatedMachine machine) {
        if (machine.engineInstalled) {
            add("engine-path", "/usr/sbin/dockerd");
            add("engine-version", SimulatedRuntime.ENGINE_VERSION);
        }
        add("engine-running", machine.engineRunning);
        add("engine-enabled", machine.engineRunning);
        add("beltd-running", machine.isBeltdRunning());
        add("beltd-enabled", machine.isBeltdRunning());
        add("login-in-group", machine.isBeltdRunning());
        machine.bundles.forEach((version, digest) -> add("bundle", version + " " + digest));
        add("current", machine.linkedVersion);
        add("applied", machine.disk.read("/etc/belt/.applied").strip());
    }

    private void addFiles(MachineDisk disk, String paths, boolean withContent) throws IOException {
        for (String path : Script.words(paths)) {
            if (disk.exists(path)) {
                byte[] content = disk.read(path).getBytes(StandardCharsets.UTF_8);
                add(
                        "file",
                        path
                                + " "
                                + Integer.toOctalString(disk.mode(path))
                                + " "
                                + Sha256.ofBytes(content));
                if (withContent) {
                    add("content", path + " " + Base64.getEncoder().encodeToString(content));
                }
            }
        }
    }

    private void add(String key, boolean value) {
        add(key, value ? "yes" : "no");
    }

    private void add(String key, String value) {
        text.append(key).append('\t').append(value).append('\n');
    }
}
