package belt.daemon.trust;

import belt.core.BeltException;
import belt.core.shell.AuthorizedKeysEdit;
import belt.daemon.config.DaemonProblem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// The SSH keys of this machine.
public final class LocalSshAccess implements SshAccess {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @Override
    public String edit(AuthorizedKeysEdit edit, List<String> old, String key, String mark) {
        try {
            Process process =
                    new ProcessBuilder("sh", "-c", edit.script(old, key, mark))
                            .redirectError(ProcessBuilder.Redirect.INHERIT)
                            .start();
            // The few words that it prints fit into the pipe.
            if (!process.waitFor(TIMEOUT) || process.exitValue() != 0) {
                process.destroyForcibly();
                throw new IOException("the script failed or timed out");
            }
            try (InputStream output = process.getInputStream()) {
                return new String(output.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException | InterruptedException e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new BeltException.OperationFailed(
                    DaemonProblem.STATE, "cannot edit authorized_keys: " + e.getMessage(), e);
        }
    }

    @Override
    public String hostKey() {
        try {
            return Files.readString(Path.of("/etc/ssh/ssh_host_ed25519_key.pub"));
        } catch (IOException _) {
            return "";
        }
    }
}
