package belt.provision.ssh;

import belt.core.BeltException;
import belt.provision.ssh.connect.SshProblem;
import belt.provision.ssh.connect.SshTarget;
import belt.provision.ssh.key.SshPublicKey;
import com.jcraft.jsch.ChannelDirectTCPIP;
import com.jcraft.jsch.HostKey;
import com.jcraft.jsch.JSchException;
import com.jcraft.jsch.Session;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A connection to a machine. Thread-safe: at most eight commands and transfers run at the same time (OpenSSH allows
/// ten by default), the others wait. Closing it ends everything on it.
public final class SshSession implements AutoCloseable {
    static final int CHANNEL_MILLIS = 20_000;

    private static final Logger LOG = LoggerFactory.getLogger(SshSession.class);
    private static final int CHANNELS = 8;

    /// Well below the initial window of common SSH servers.
    private static final int MIN_WINDOW_BYTES = 16 << 10;

    /// The reason for a refused channel, RFC 4254 §5.1.
    private static final int PROHIBITED = 1;

    private final Session session;
    private final SshTarget target;
    private final JumpHosts.@Nullable Lease jump;
    private final Semaphore channels = new Semaphore(CHANNELS);
    private final RootAccess rootAccess;
    private final SpareConnections spares;
    private final Patience patience;

    /// @param again logs in to the same machine once more
    SshSession(
            Session session,
            SshTarget target,
            JumpHosts.@Nullable Lease jump,
            SudoPasswords passwords,
            Patience patience,
            Reboot.Login again) {
        this.session = session;
        this.target = target;
        this.jump = jump;
        this.rootAccess = new RootAccess(this, passwords);
        this.spares = new SpareConnections(again);
        this.patience = patience;
    }

    /// The target of this connection.
    public SshTarget target() {
        return target;
    }

    public Patience patience() {
        return patience;
    }

    /// Begins the wait for a command on this machine.
    public CommandWatchdog watchdog(RemoteCommand command) {
        return new CommandWatchdog(target.node(), command, patience, System::nanoTime);
    }

    /// Whether the connection is open, as far as known: the loss of a machine is detected after 30 s.
    public boolean isConnected() {
        return session.isConnected();
    }

    /// Runs a command to its end. A non-zero exit code is a result, not an exception.
    ///
    /// @throws BeltException.OperationFailed after the time-out
    /// @throws BeltException.Unreachable if the connection broke
    /// @throws BeltException.Refused if it needs root and sudo denied it
    public ExecResult run(RemoteCommand command) throws InterruptedException {
        if (command.asRoot()) {
            requireRoot();
        }
        channels.acquire();
        try (RemoteProcess process = start(command)) {
            return process.await();
        } finally {
            channels.release();
        }
    }

    /// As {@link #run}, for commands that must succeed.
    ///
    /// @param purpose its purpose, to follow "node: cannot "
    /// @throws BeltException.OperationFailed if the code is not 0; its last lines are the detail
    public ExecResult require(String purpose, RemoteCommand command) throws InterruptedException {
        ExecResult result = run(command.to(purpose));
        if (!result.ok()) {
            throw new BeltException.OperationFailed(
                            SshProblem.COMMAND_FAILED,
                            target.node() + ": cannot " + purpose + ": " + result.describe())
                    .withDetail(String.join(" · ", result.lastLines(3)));
        }
        return result;
    }

    /// Starts a command and returns immediately; the caller closes it. It does not count against the eight.
    public RemoteProcess start(RemoteCommand command) throws InterruptedException {
        return start(command, command.asRoot() && !target.isRoot() ? rootAccess.require() : null);
    }

    /// @param sudo null to run it as the login account
    RemoteProcess start(RemoteCommand command, @Nullable Sudo sudo) throws InterruptedException {
        Function<Session, Optional<RemoteProcess>> on =
                connection -> RemoteProcess.start(this, connection, command, sudo);
        Optional<RemoteProcess> process =
                canCarry(command.stdin()) ? on.apply(session) : Optional.empty();
        return (process.isPresent() ? process : spares.place(on))
                .orElseThrow(() ->
                        new BeltException.OperationFailed(
                                        SshProblem.COMMAND_FAILED,
                                        target.describe()
                                                + ": sshd accepts the login of "
                                                + target.user()
                                                + ", but refuses to run commands")
                                .withDetail("MaxSessions in its sshd_config must be at least 1"));
    }

    /// Ensures that commands can run as root. If sudo needs a password, it is asked for or fetched now.
    ///
    /// @throws BeltException.Refused if the account is not root, and sudo does not exist, does not allow it, or does not
    ///     accept the password
    public void requireRoot() throws InterruptedException {
        if (!target.isRoot()) {
            rootAccess.require();
        }
    }

    /// Sends a file. It appears atomically under its name.
    ///
    /// @throws BeltException.OperationFailed if it cannot be written, or its checksum differs
    public void upload(Upload upload) throws InterruptedException {
        new Transfer(this, upload).run();
    }

    /// Opens a terminal on the machine.
    ///
    /// @param command the command to run in it; null for the account's login shell
    /// @param in keyboard input; read by a thread that may outlive the terminal, as it cannot be interrupted
    /// @param out the terminal's output; never closed
    public RemoteTerminal terminal(
            RemoteTerminal.Screen screen,
            @Nullable String command,
            InputStream in,
            OutputStream out) {
        return JschExecutor.call(() -> RemoteTerminal.open(this, screen, command, in, out));
    }

    /// Connects to a Unix socket on the machine (OpenSSH's `direct-streamlocal`), with the account's own permissions.
    ///
    /// @throws BeltException.Unreachable if no process listens there, or access is denied
    public RemoteStream openSocket(String path) {
        return JschExecutor.call(() -> RemoteStream.open(this, path));
    }

    /// Whether a TCP port accepts connections from the machine. It needs no program there.
    public boolean reaches(String host, int port) {
        return JschExecutor.call(() -> findRefusal(host, port)).isEmpty();
    }

    /// Whether sshd lets this login forward connections. It says so only for ports, not for sockets.
    public boolean mayForward() {
        return !JschExecutor.call(() -> findRefusal("127.0.0.1", 0))
                .equals(OptionalInt.of(PROHIBITED));
    }

    /// When JSch splits a packet at the end of the server's window, a first part that grows by compression overwrites the second.
    /// Input that could fill the window therefore uses a spare connection, which is never compressed.
    private boolean canCarry(@Nullable InputStream input) {
        return input == null
                || fitsWindow(input)
                || !session.getConfig("compression.c2s").startsWith("zlib");
    }

    static boolean fitsWindow(InputStream input) {
        return input instanceof ByteArrayInputStream bytes && bytes.available() <= MIN_WINDOW_BYTES;
    }

    private OptionalInt findRefusal(String host, int port) {
        ChannelDirectTCPIP direct = null;
        try {
            direct = (ChannelDirectTCPIP) session.openChannel("direct-tcpip");
            direct.setHost(host);
            direct.setPort(port);
            direct.connect(CHANNEL_MILLIS);
            direct.disconnect();
            return OptionalInt.empty();
        } catch (JSchException e) {
            if (direct == null || !isConnected()) {
                throw lost("cannot probe " + host + ":" + port, e);
            }
            return OptionalInt.of(direct.getExitStatus()); // where JSch keeps the reason
        }
    }

    /// Listens on a local Unix socket and forwards every connection to one on the machine. Only the current user has
    /// access to the socket (0600); an existing file is an error, not removed.
    public SocketForward forward(Path local, String remote) {
        return SocketForward.unix(this, local, remote);
    }

    /// Listens on a free port of 127.0.0.1 and forwards every connection to a Unix socket on the machine. Every local
    /// user can connect to it: prefer {@link #forward(Path, String)}.
    public SocketForward forwardLoopback(String remote) {
        return SocketForward.loopback(this, remote, () -> openSocket(remote));
    }

    /// Listens on a free port of 127.0.0.1 and forwards every connection to a TCP port that the machine reaches. Every local
    /// user can connect to it.
    public SocketForward forwardLoopback(String host, int port) {
        return SocketForward.loopback(
                this,
                host + ":" + port,
                () -> JschExecutor.call(() -> RemoteStream.open(this, host, port)));
    }

    /// Closes all channels of this connection, the connection itself, and that to its jump host if no other target uses it.
    @Override
    public void close() {
        spares.close();
        session.disconnect();
        if (jump != null) {
            jump.close();
        }
    }

    /// The machine's host key.
    SshPublicKey hostKey() {
        HostKey shown = session.getHostKey();
        return SshPublicKey.ofBlob(Base64.getDecoder().decode(shown.getKey()));
    }

    Session jsch() {
        return session;
    }

    Logger logger() {
        return LOG;
    }

    BeltException lost(String what, @Nullable Exception cause) {
        String message = target.describe() + ": " + what;
        return cause == null
                ? new BeltException.Unreachable(SshProblem.CONNECTION_LOST, message)
                : new BeltException.Unreachable(
                        SshProblem.CONNECTION_LOST, message + ": " + cause.getMessage(), cause);
    }
}
