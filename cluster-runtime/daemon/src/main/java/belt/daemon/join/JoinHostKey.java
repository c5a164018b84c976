package belt.daemon.join;

import belt.core.AtomicFile;
import belt.core.BeltException;
import belt.core.shell.HostKeyScripts;
import belt.linux.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces the SSH host key from the user data of a machine that joins with a ticket. The join request reports the new key, and sshd
/// presents it only after the admission. Operators can therefore still log in to a machine that fails to join.
public final class JoinHostKey {
    private static final Logger LOG = LoggerFactory.getLogger(JoinHostKey.class);

    private final Path stateDirectory;
    private final Path sshDirectory;
    private final Function<String, Command> shell;

    public JoinHostKey(Path stateDirectory) {
        this(stateDirectory, Path.of("/etc/ssh"), script -> Command.of("sh", "-c", script));
    }

    JoinHostKey(Path stateDirectory, Path sshDirectory, Function<String, Command> shell) {
        this.stateDirectory = stateDirectory;
        this.sshDirectory = sshDirectory;
        this.shell = shell;
    }

    /// Contains the public key that the node reports.
    public static Path file(Path stateDirectory) {
        return stateDirectory.resolve("ssh-host-key.pub");
    }

    /// Empty if the node created no key.
    public static String reported(Path stateDirectory) {
        return read(file(stateDirectory));
    }

    /// Call before the join request. A failure does not prevent the join.
    public void prepare() throws InterruptedException {
        try {
            if (isShared()) {
                AtomicFile.of(file(stateDirectory))
                        .write(shell.apply(HostKeyScripts.create()).output());
            }
        } catch (IOException | BeltException e) {
            LOG.error("cannot create an SSH host key: {}", e.getMessage());
        }
    }

    /// Call after the admission. Does nothing if provisioning over SSH has replaced the key meanwhile.
    ///
    /// @return false if it must be repeated
    public boolean activate() throws InterruptedException {
        try {
            if (isShared() && !reported(stateDirectory).isEmpty()) {
                shell.apply(HostKeyScripts.activate()).output();
            }
            return true;
        } catch (BeltException e) {
            LOG.error("cannot activate the new SSH host key: {}", e.getMessage());
            return false;
        }
    }

    private boolean isShared() {
        return HostKeyScripts.isFirstBoot(read(sshDirectory.resolve("ssh_host_ed25519_key.pub")));
    }

    private static String read(Path file) {
        try {
            return Files.exists(file) ? Files.readString(file).strip() : "";
        } catch (IOException e) {
            LOG.warn("cannot read {}: {}", file, e.getMessage());
            return "";
        }
    }
}
