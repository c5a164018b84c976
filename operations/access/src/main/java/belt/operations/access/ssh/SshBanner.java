package belt.operations.access.ssh;

import belt.core.BeltException;
import belt.provider.Machine;
import belt.provision.ssh.connect.SshProblem;
import belt.provision.ssh.connect.SshTarget;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/// Tests within seconds whether an SSH server responds. A login would wait much longer.
public final class SshBanner {
    private static final int TIMEOUT_MILLIS = 2_000;

    private SshBanner() {}

    /// A machine behind a jump host passes untested.
    ///
    /// @throws BeltException.Unreachable if the machine is dead or frozen
    public static Machine require(Machine machine) {
        SshTarget target = ClusterSsh.target(machine);
        if (target.jump() != null) {
            return machine;
        }
        var socket = new Socket();
        try (socket) {
            socket.connect(new InetSocketAddress(target.host(), target.port()), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            if (socket.getInputStream().read() < 0) {
                throw new IOException("the connection was closed");
            }
            return machine;
        } catch (IOException e) {
            throw socket.isConnected()
                    ? new BeltException.Unreachable(
                            SshProblem.NO_BANNER,
                            machine.name() + ": SSH is not responding on port " + target.port(),
                            e)
                    : new BeltException.Unreachable(
                            SshProblem.NO_ANSWER,
                            machine.name() + ": cannot connect to SSH on port " + target.port(),
                            e);
        }
    }
}
