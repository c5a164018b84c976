package belt.operations.up;

import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.operations.access.ssh.ClusterSsh;
import belt.provider.Machine;
import belt.provision.ssh.connect.SshProblem;
import belt.provision.ssh.connect.SshTarget;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;

/// Finds dead and frozen machines within seconds, whereas provisioning would wait for them to boot.
final class SshCheck {
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final int MAX_PARALLEL = 64;

    private SshCheck() {}

    /// A machine behind a jump host passes untested.
    static List<Outcome<Machine>> run(List<Machine> machines) throws InterruptedException {
        return machines.isEmpty()
                ? List.of()
                : new Fanout(MAX_PARALLEL)
                        .run(
                                machines.stream()
                                        .map(each ->
                                                new Fanout.Job<>(each.name(), () -> check(each)))
                                        .toList());
    }

    private static Machine check(Machine machine) {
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
