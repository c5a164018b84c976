package belt.daemon.trust;

import belt.core.BeltException;
import belt.core.shell.AuthorizedKeysEdit;
import belt.daemon.config.DaemonConfig;
import belt.daemon.config.DaemonProblem;
import belt.model.state.AccessPolicy;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// Removes replaced and revoked SSH keys from this machine. The new key is authorized only where a replaced one was.
public final class RetiredSshKeys {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private RetiredSshKeys() {}

    /// Has no effect unless belt installed this daemon, because the machine's accounts are then not belt's to manage.
    public static void remove(DaemonConfig config, AccessPolicy.Ssh policy) {
        if (!config.tlsDir().startsWith("/etc/belt")) {
            return;
        }
        run(AuthorizedKeysEdit.REVOKE, policy.revoked(), policy.key());
        run(AuthorizedKeysEdit.ADD, policy.replaced(), policy.key());
        run(AuthorizedKeysEdit.REVOKE, policy.replaced(), policy.key());
    }

    private static void run(AuthorizedKeysEdit edit, List<String> old, String key) {
        if (old.isEmpty()) {
            return;
        }
        try {
            Process process =
                    new ProcessBuilder("sh", "-c", edit.script(old, key, "belt"))
                            .inheritIO()
                            .start();
            if (!process.waitFor(TIMEOUT) || process.exitValue() != 0) {
                process.destroyForcibly();
                throw new IOException("the script failed or timed out");
            }
        } catch (IOException | InterruptedException e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new BeltException.OperationFailed(
                    DaemonProblem.STATE, "cannot edit authorized_keys: " + e.getMessage(), e);
        }
    }
}
