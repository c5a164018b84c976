package belt.operations.access.ssh;

import belt.client.link.Link;
import belt.core.BeltException;
import belt.core.StopRequest;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.Access;
import belt.provider.Machine;
import belt.provision.ssh.RemoteCommand;
import belt.provision.ssh.RemoteStream;
import belt.provision.ssh.SocketForward;
import belt.provision.ssh.SshClient;
import belt.provision.ssh.SshSession;
import belt.provision.ssh.connect.SshProblem;
import belt.provision.step.BundleCarrier;
import belt.provision.step.Plan;
import belt.provision.step.Step;
import belt.provision.step.StepRunner;
import belt.provision.system.NodePaths;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// A node's API at its Unix socket, through one SSH session that begins with the first use. Thread-safe: the object's
/// lock guards the session and the forward.
final class NodeSocket implements AutoCloseable {
    private static final String GROUP = "belt";

    private final ClusterSsh ssh;
    private final Access access;
    private final Reporter out;
    private final StopRequest stop;
    private final AtomicInteger links = new AtomicInteger();
    private @Nullable SshSession session;
    private @Nullable Forward forward;

    private record Forward(Path file, SocketForward listener) {}

    NodeSocket(ClusterSsh ssh, Access access, Reporter out, StopRequest stop) {
        this.ssh = ssh;
        this.access = access;
        this.out = out;
        this.stop = stop;
    }

    /// A new connection.
    ///
    /// @throws BeltException if the login fails, or beltd does not run
    Link connect(Machine machine) throws InterruptedException {
        links.incrementAndGet();
        try {
            return new StreamLink(
                    session(machine).openSocket(NodePaths.SOCKET), links, new AtomicBoolean());
        } catch (RuntimeException | InterruptedException e) {
            links.decrementAndGet();
            throw e;
        }
    }

    void closeIfIdle() {
        if (links.get() > 0) {
            return; // without waiting for a login, which holds the lock
        }
        synchronized (this) {
            if (links.get() == 0 && forward == null) {
                close();
            }
        }
    }

    /// A socket on this host that leads there, for another program. Only this user may open it.
    synchronized Path file(Machine machine) throws InterruptedException {
        SshSession open = session(machine);
        if (forward == null) {
            try {
                Path file = Files.createTempDirectory("belt-api").resolve("docker.sock");
                forward = new Forward(file, open.forward(file, NodePaths.SOCKET));
            } catch (IOException e) {
                throw new BeltException.OperationFailed(
                        SshProblem.FORWARD_FAILED,
                        "cannot create a directory for the socket of "
                                + machine.name()
                                + ": "
                                + e.getMessage(),
                        e);
            }
        }
        return forward.file();
    }

    private synchronized SshSession session(Machine machine) throws InterruptedException {
        if (session == null || !session.isConnected()) {
            close();
            session = logIn(machine);
        }
        return session;
    }

    /// The socket is for root and one group, which an account has only from its next login on.
    private SshSession logIn(Machine machine) throws InterruptedException {
        SshClient client = ssh.reader(List.of(machine));
        SshSession first = client.connect(ClusterSsh.target(machine));
        boolean kept = false;
        try {
            kept = !access.writes() || mayUseSocket(first);
            if (kept) {
                return first;
            }
            var join = new Step.JoinGroup(machine.ssh().user(), GROUP);
            new StepRunner(BundleCarrier.upload())
                    .run(first, new Plan(machine.name(), List.of(join), List.of()), _ -> {}, stop);
        } finally {
            if (!kept) {
                first.close();
            }
        }
        return client.connect(ClusterSsh.target(machine));
    }

    private static boolean mayUseSocket(SshSession session) throws InterruptedException {
        return session.target().isRoot()
                || List.of(session.run(RemoteCommand.of("id -Gn")).stdout().strip().split(" "))
                        .contains(GROUP);
    }

    @Override
    public synchronized void close() {
        if (forward != null) {
            forward.listener().close();
            try {
                Files.deleteIfExists(forward.file().getParent());
            } catch (IOException e) {
                out.detail("cannot remove a temporary directory: " + e.getMessage());
            }
            forward = null;
        }
        if (session != null) {
            session.close();
            session = null;
        }
    }

    private record StreamLink(RemoteStream stream, AtomicInteger links, AtomicBoolean closed)
            implements Link {
        @Override
        public InputStream input() {
            return stream.input();
        }

        @Override
        public OutputStream output() {
            return stream.output();
        }

        @Override
        public void shutdownOutput() throws IOException {
            stream.output().close();
        }

        @Override
        public void limitReads(Duration timeout) {
            stream.readLimit().accept(timeout);
        }

        @Override
        public void close() {
            stream.close();
            if (!closed.getAndSet(true)) {
                links.decrementAndGet();
            }
        }
    }
}
