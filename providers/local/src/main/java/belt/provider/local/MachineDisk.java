package belt.provider.local;

import belt.core.BeltException;
import belt.core.RandomId;
import belt.linux.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Set;

/// A machine's disks: `upper` and `work` are its layer over the base, `docker` is bound to `/var/lib/docker` (an
/// engine's own overlay cannot stand on an overlay), `root` is the mount point of the two, `log` is the output of its
/// first process.
///
/// @param folder the folder that holds them
record MachineDisk(Path folder) {
    private static final Set<String> UNFIT = Set.of("overlay", "nfs", "nfs4", "9p", "vfat", "cifs");

    /// For a machine without outbound access. A resolver that refuses immediately is better than one that does not
    /// answer: otherwise an engine spends 40 s on each look-up of an image's registry.
    static final String NO_RESOLVER = "nameserver 127.0.0.1\noptions timeout:1 attempts:1\n";

    /// The host's settings, which machine.sh installs at each boot.
    Path fromHost() {
        return folder.resolve("from-host");
    }

    /// Exists while the machine's outbound access is switched off.
    Path offlineMarker() {
        return folder.resolve("offline");
    }

    /// An optional read-only layer between the base and `upper`.
    Path imageLayer() {
        return folder.resolve("layer");
    }

    Path log() {
        return folder.resolve("log");
    }

    /// Creates them from scratch.
    ///
    /// @param record the machine's record
    /// @param publicKey the key to authorize, one line in authorized_keys form
    /// @param userData a script for the first boot; empty for none
    /// @return the machine's public host key
    String make(MachineRecord record, String publicKey, String userData)
            throws InterruptedException {
        Tree.remove(folder);
        try {
            Files.createDirectories(folder);
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
            checkFileSystem();
            for (String part : new String[] {"upper", "work", "root", "docker"}) {
                Files.createDirectories(folder.resolve(part));
            }
            Path etc = Files.createDirectories(folder.resolve("upper/etc"));
            names(record, etc);
            letIn(publicKey);
            firstBoot(userData);
            return hostKey(record, Files.createDirectories(etc.resolve("ssh")));
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                            LocalProblem.FILE_SYSTEM,
                            record.name() + ": its disks cannot be created in " + folder,
                            e)
                    .withDetail(e.toString());
        }
    }

    private void checkFileSystem() throws IOException {
        String type = Files.getFileStore(folder).type();
        if (UNFIT.contains(type)) {
            throw new BeltException.OperationFailed(
                            LocalProblem.FILE_SYSTEM,
                            folder
                                    + " is on "
                                    + type
                                    + ", which is not supported for a machine's disks")
                    .withDetail("use ext4, xfs, btrfs or tmpfs");
        }
    }

    private static void names(MachineRecord record, Path etc) throws IOException {
        Files.writeString(etc.resolve("hostname"), record.name() + "\n");
        Files.writeString(
                etc.resolve("hosts"),
                "127.0.0.1 localhost\n%s %s\n::1 localhost ip6-localhost ip6-loopback\n"
                        .formatted(record.address(), record.name()));
        Files.writeString(etc.resolve("resolv.conf"), NO_RESOLVER);
        byte[] id = new byte[16];
        new SecureRandom().nextBytes(id);
        Files.writeString(etc.resolve("machine-id"), HexFormat.of().formatHex(id) + "\n");
    }

    private void firstBoot(String userData) throws IOException {
        if (!userData.isEmpty()) {
            Path place = Files.createDirectories(folder.resolve("upper/var/lib/belt-local"));
            Files.setPosixFilePermissions(place, PosixFilePermissions.fromString("rwx------"));
            Path script = place.resolve("user-data");
            Files.writeString(script, userData);
            Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        }
    }

    private void letIn(String publicKey) throws IOException {
        Path home = Files.createDirectories(folder.resolve("upper/root"));
        Path ssh = Files.createDirectories(home.resolve(".ssh"));
        for (Path each : new Path[] {home, ssh}) {
            Files.setPosixFilePermissions(each, PosixFilePermissions.fromString("rwx------"));
        }
        Path keys = ssh.resolve("authorized_keys");
        Files.writeString(keys, publicKey.strip() + "\n");
        Files.setPosixFilePermissions(keys, PosixFilePermissions.fromString("rw-------"));
    }

    private static String hostKey(MachineRecord record, Path ssh)
            throws IOException, InterruptedException {
        Path key = ssh.resolve("ssh_host_ed25519_key");
        Command.of(
                        "ssh-keygen",
                        "-q",
                        "-t",
                        "ed25519",
                        "-N",
                        "",
                        "-C",
                        record.name() + "-" + RandomId.next().substring(0, 4),
                        "-f",
                        key.toString())
                .output();
        String[] words = Files.readString(ssh.resolve("ssh_host_ed25519_key.pub")).split(" ");
        return words[0] + " " + words[1].strip();
    }
}
