package belt.playbooks.connection;

import belt.provision.ssh.SshSession;
import belt.provision.ssh.connect.SshTarget;

/// Logs in to a node when a task first needs it, and after its restart.
@FunctionalInterface
public interface Login {
    SshSession connect(SshTarget target) throws InterruptedException;
}
