package belt.operations.access.ssh;

import belt.core.BeltException;
import belt.provider.Machine;
import belt.provision.ssh.SocketForward;
import belt.provision.ssh.SshSession;
import java.net.InetSocketAddress;
import java.util.List;

/// A port of {@link #HOST} that leads through SSH to a port that a machine reaches.
///
/// @param session its own, which ends with it
/// @param forward listens here
public record PortTunnel(SshSession session, SocketForward forward) implements AutoCloseable {
    public static final String HOST = "127.0.0.1";

    /// Logs in to the machine, and begins to listen.
    ///
    /// @throws BeltException if the login fails
    public static PortTunnel open(ClusterSsh ssh, Machine machine, String host, int port)
            throws InterruptedException {
        SshSession session = ssh.reader(List.of(machine)).connect(ClusterSsh.target(machine));
        try {
            return new PortTunnel(session, session.forwardLoopback(host, port));
        } catch (BeltException e) {
            session.close();
            throw e;
        }
    }

    /// The port here.
    public int port() {
        return ((InetSocketAddress) forward.address()).getPort();
    }

    @Override
    public void close() {
        forward.close();
        session.close();
    }
}
