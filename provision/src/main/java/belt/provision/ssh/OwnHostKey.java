package belt.provision.ssh;

import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.shell.HostKeyScripts;
import belt.core.shell.ShellScript;
import belt.provision.ssh.connect.SshProblem;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.key.SshPublicKey;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// Gives a machine a unique SSH host key. The first boot's key came by user data, which every process on it can read,
/// and which all machines of the same call share: docs/adr/0161-host-keys-by-user-data.md.
///
/// The new key is pinned beside the old one before the machine shows it, and the old one is removed afterwards. So this
/// may be interrupted at any point and repeated.
public final class OwnHostKey {

    /// The path of a machine's public key.
    public static final String FILE = "/etc/ssh/ssh_host_ed25519_key.pub";

    private static final Duration RELOAD = Duration.ofSeconds(10);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private OwnHostKey() {}

    /// Whether a machine still has the first boot's key.
    ///
    /// @param publicKey the content of {@link #FILE} there; empty if it does not exist
    public static boolean isDue(Optional<String> publicKey) {
        return publicKey.filter(HostKeyScripts::isFirstBoot).isPresent();
    }

    /// Creates the key, and waits until the machine shows it.
    ///
    /// @param session as an account that can become root
    /// @return why it was not done; empty if it was
    public static Optional<String> make(SshSession session, SshClient client)
            throws InterruptedException {
        long startNanos = System.nanoTime();
        SshPublicKey own;
        try {
            own = install(session, client);
        } catch (BeltException.OperationFailed e) {
            return Optional.of(
                    "it keeps the SSH host key of its first boot, which its processes can read: "
                            + e.getMessage());
        }
        // a server that never reloads must not cost the whole timeout: wait by the speed just seen
        if (!await(session, client, own, Duration.ofNanos(10 * (System.nanoTime() - startNanos)))) {
            return Optional.of("its SSH server will present the new host key after a restart");
        }
        client.knownHosts().succeed(Map.of(session.target(), own));
        return Optional.empty();
    }

    /// Creates a key, pins it beside the old one, and tells the SSH server to load it.
    public static SshPublicKey install(SshSession session, SshClient client)
            throws InterruptedException {
        SshPublicKey own =
                SshPublicKey.parse(run(session, HostKeyScripts.create()))
                        .orElseThrow(() -> failure("ssh-keygen created no key"));
        client.knownHosts().pin(session.target(), own);
        run(session, HostKeyScripts.activate());
        return own;
    }

    /// Waits until the machine presents the key. It logs in again only if this session was opened with another one.
    ///
    /// @param extra time for a slow machine
    public static boolean await(
            SshSession session, SshClient client, SshPublicKey own, Duration extra)
            throws InterruptedException {
        return session.hostKey().equals(own)
                || Deadline.in(RELOAD.plus(extra))
                        .await(POLL_INTERVAL, () -> shows(client, session.target(), own));
    }

    /// Replaces the keys of other types. The machine must already present its pinned Ed25519 key.
    public static void replaceOtherTypes(SshSession session) throws InterruptedException {
        run(session, ShellScript.load(OwnHostKey.class, "replace-other-host-keys.sh").text());
    }

    private static String run(SshSession session, String script) throws InterruptedException {
        ExecResult result = session.run(RemoteCommand.of(script).root());
        if (result.exitCode() != 0) {
            throw failure(result.stderr().strip());
        }
        return result.stdout();
    }

    private static BeltException failure(String reason) {
        return new BeltException.OperationFailed(
                SshProblem.COMMAND_FAILED, "cannot replace the host key: " + reason);
    }

    private static boolean shows(SshClient client, SshTarget target, SshPublicKey own)
            throws InterruptedException {
        try (SshSession next = client.connect(target)) {
            return next.hostKey().equals(own);
        } catch (BeltException.Unreachable _) {
            return false; // the daemon is restarting
        }
    }
}
