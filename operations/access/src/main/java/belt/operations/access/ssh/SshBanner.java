package belt.operations.access.ssh;

import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.provider.Machine;
import belt.provision.ssh.connect.SshProblem;
import belt.provision.ssh.connect.SshTarget;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Tests within seconds whether an SSH server responds. A login would wait much longer.
public final class SshBanner {
    private static final int TIMEOUT_MILLIS = 2_000;

    private static final int MAX_CONNECTIONS = 128;

    private SshBanner() {}

    /// {@link #require} for many machines at once.
    ///
    /// @param passed receives each machine as soon as it has passed, on any thread
    public static List<Outcome<Machine>> requireAll(
            List<Machine> machines, Consumer<Machine> passed) throws InterruptedException {
        var jobs = new ArrayList<Fanout.Job<Machine>>();
        for (Machine machine : machines) {
            jobs.add(
                    new Fanout.Job<>(
                            machine.name(),
                            () -> {
                                passed.accept(require(machine));
                                return machine;
                            }));
        }
        return jobs.isEmpty() ? List.of() : new Fanout(MAX_CONNECTIONS).run(jobs);
    }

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
