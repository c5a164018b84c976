package belt.operations.access.ssh;

import belt.operations.workspace.cluster.StoppedMachines;
import belt.provider.Machine;
import belt.provision.ssh.Logins;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.key.SshIdentity;
import java.util.List;

/// Refuses logins to machines that are stopped.
///
/// @param usual for all others
/// @param doubtful the machines that are on record as stopped
/// @param check asks their providers
record RunningLogins(Logins usual, List<Machine> doubtful, StoppedMachines check)
        implements Logins {
    @Override
    public SshTarget route(SshTarget target) {
        doubtful.stream()
                .filter(each -> each.name().equals(target.node()))
                .forEach(check::requireRunning);
        return usual.route(target);
    }

    @Override
    public List<SshIdentity> identities(SshTarget target) {
        return usual.identities(target);
    }
}
