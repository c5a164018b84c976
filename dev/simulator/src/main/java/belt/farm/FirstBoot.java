package belt.farm;

import belt.core.Sha256;
import belt.core.json.Json;
import belt.daemon.join.JoinHostKey;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.Map;

/// The effects of cloud-init and of belt's join script.
record FirstBoot(Script userData) {
    KeyPair hostKey() throws IOException, GeneralSecurityException {
        return FarmSshd.parseKey(
                userData.find("(?s)( *-----BEGIN OPENSSH.*?END OPENSSH PRIVATE KEY-----)")
                        .stripIndent());
    }

    void runCloudInit(SimulatedMachine machine, String keys) throws IOException {
        machine.disk.write(SimulatedMachine.AUTHORIZED_KEYS, keys + "\n");
        machine.disk.write(SimulatedMachine.HOST_KEY, userData.find("ed25519_public: (.*)"));
    }

    void runJoinScript(SimulatedMachine machine) throws Exception {
        MachineDisk disk = machine.disk;
        MachineShell.setKernelValues(machine, userData);
        disk.write(
                "/etc/sysctl.d/90-belt.conf",
                userData.find("echo '(# Written by belt for .*)' >") + "\n");
        machine.installPackages(true);
        machine.engineRunning = true;
        machine.linkedVersion = userData.variable("version");
        machine.bundles.put(machine.linkedVersion, userData.variable("digest"));
        disk.write("/etc/docker/daemon.json", userData.document("cat >\\$conf; conf=;"));
        disk.write("/etc/systemd/system/beltd.service", userData.document(">beltd.service"));
        for (String file : userData.findAll("put (\\S+/belt.conf) ")) {
            disk.write(
                    Path.of("/etc/systemd/system").resolve(file).toString(),
                    userData.document("put " + file));
        }
        disk.write("/etc/belt/beltd.yaml", config(machine));
        disk.write(
                "/var/lib/belt/join.yaml",
                Json.compact(
                        Map.of(
                                "format",
                                1,
                                "managers",
                                Script.words(userData.variable("managers")),
                                "ticket",
                                userData.find("(SWMTKN-[-\\w]+)"))));
        if (userData.has("own-host-key: true")) {
            // A real beltd runs ssh-keygen, and activates the key only after its admission.
            machine.hostKey = FarmSshd.generateKey();
            String line = FarmSshd.publicLine(machine.hostKey);
            disk.write(SimulatedMachine.HOST_KEY, line);
            disk.write(JoinHostKey.file(Path.of("/var/lib/belt")).toString(), line);
        }
        if (userData.has("/etc/belt/.applied")) {
            String inputs =
                    userData.variable("digest")
                            + config(machine)
                            + userData.document(">beltd.service");
            disk.write("/etc/belt/.applied", Sha256.ofText(inputs) + "\n");
        }
        machine.startBeltd();
    }

    private String config(SimulatedMachine machine) {
        String site = userData.variable("site");
        String location =
                (site.isEmpty() ? "" : "site: \"" + site + "\"\n")
                        + "public-addr: \""
                        + machine.publicAddress
                        + "\"\n";
        return userData.document("conf=/etc/belt/beltd.yaml\n")
                .replace("@BELT_NAME@", machine.name)
                .replace("@BELT_ADDRESS@", machine.address)
                .replace("hostname:", location + "hostname:");
    }
}
