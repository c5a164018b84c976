package belt.provision.ssh;

import belt.core.BeltException;
import belt.provision.ssh.connect.SshProblem;
import com.jcraft.jsch.ChannelDirectStreamLocal;
import com.jcraft.jsch.ChannelDirectTCPIP;
import com.jcraft.jsch.JSchException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.function.Consumer;

/// A connection to a Unix socket or a TCP port on a machine. Closing only the output signals the end of the stream to the peer, while
/// its response can still be read: Docker's attach needs that.
///
/// @param input bytes from the peer; a reader that stops reading for long blocks the whole session once a megabyte
///     waits
/// @param output bytes to the peer; sent when flushed
/// @param channel the underlying channel
/// @param readLimit sets the time after which a read fails with a `SocketTimeoutException`; zero, as at first, for none
public record RemoteStream(
        InputStream input, OutputStream output, Closer channel, Consumer<Duration> readLimit)
        implements AutoCloseable {
    private static final int WAITING_BYTES = 1024 * 1024;

    /// Closes the channel below the two streams.
    @FunctionalInterface
    public interface Closer {
        void close();
    }

    static RemoteStream open(SshSession session, String path) {
        try {
            var direct =
                    (ChannelDirectStreamLocal)
                            session.jsch().openChannel("direct-streamlocal@openssh.com");
            direct.setSocketPath(path);
            return connect(direct);
        } catch (JSchException | IOException e) {
            throw refused(session, path, e);
        }
    }

    static RemoteStream open(SshSession session, String host, int port) {
        try {
            var direct = (ChannelDirectTCPIP) session.jsch().openChannel("direct-tcpip");
            direct.setHost(host);
            direct.setPort(port);
            return connect(direct);
        } catch (JSchException | IOException e) {
            throw refused(session, host + ":" + port, e);
        }
    }

    private static RemoteStream connect(ChannelDirectTCPIP direct)
            throws JSchException, IOException {
        var inbox = new ByteInbox(WAITING_BYTES);
        direct.setOutputStream(inbox.sink());
        OutputStream out = direct.getOutputStream();
        direct.connect(SshSession.CHANNEL_MILLIS);
        InputStream in = inbox.source();
        return new RemoteStream(in, out, () -> closeAll(in, direct), inbox::limitReads);
    }

    private static BeltException refused(SshSession session, String what, Exception cause) {
        if (!session.isConnected()) {
            return session.lost("cannot open " + what, cause);
        }
        return new BeltException.Unreachable(
                SshProblem.SOCKET_REFUSED,
                session.target().node()
                        + ": cannot connect to "
                        + what
                        + " as "
                        + session.target().user(),
                cause);
    }

    private static void closeAll(InputStream in, ChannelDirectTCPIP direct) {
        try {
            in.close();
        } catch (IOException e) {
            // an in-memory stream: no channel to close
        }
        direct.disconnect();
    }

    /// Closes both directions at once.
    @Override
    public void close() {
        channel.close();
    }
}
