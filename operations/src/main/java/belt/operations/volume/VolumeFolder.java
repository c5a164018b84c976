package belt.operations.volume;

import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.SshSession;
import java.time.Duration;
import java.util.List;

/// A volume's data on a machine.
///
/// @param path the engine's mount point
record VolumeFolder(SshSession session, String path) {
    /// Reading or removing millions of files prints nothing.
    private static final Duration SILENCE = Duration.ofHours(1);

    RemoteCommand command(String script) {
        return RemoteCommand.of(List.of("sh", "-c", script, "sh", path)).root().allowing(SILENCE);
    }

    /// @param purpose to follow "cannot"
    /// @return what it printed
    String run(String purpose, String script) throws InterruptedException {
        return session.require(purpose, command(script).to(purpose)).stdout().strip();
    }

    String machine() {
        return session.target().node();
    }
}
