package belt.provision.ssh.connect;

import com.jcraft.jsch.SocketFactory;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;

/// Tracks the stages of one connection attempt: it opens the socket itself, so that the stage is known when JSch
/// throws, without parsing the exception's text. Written by the connecting thread, read after it ended.
public final class ConnectProgress implements SocketFactory {
    private static final String GREETING = "SSH-";

    /// What OpenSSH sends instead of a greeting to a connection that it drops for `MaxStartups`.
    private static final String BUSY = "Exceeded MaxStartups";

    private final Duration timeout;
    private volatile ConnectStage connectStage = ConnectStage.DNS;
    private volatile boolean asking;
    private volatile String beginning = "";
    private int matched;

    public ConnectProgress(Duration timeout) {
        this.timeout = timeout;
    }

    /// How long a port may take to accept the connection.
    public Duration timeout() {
        return timeout;
    }

    public ConnectStage connectStage() {
        return connectStage;
    }

    /// Whether the server said that too many others are logging in.
    public boolean busy() {
        return beginning.equals(BUSY);
    }

    /// Whether a person is being asked now: time-outs are suspended then.
    public boolean asking() {
        return asking;
    }

    public void asking(boolean now) {
        asking = now;
    }

    public void reached(ConnectStage next) {
        if (next.compareTo(connectStage) > 0) {
            connectStage = next;
        }
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        InetAddress[] addresses = InetAddress.getAllByName(host);
        reached(ConnectStage.TCP);
        IOException last = null;
        for (InetAddress address : addresses) {
            var socket = new Socket();
            try {
                socket.connect(new InetSocketAddress(address, port), (int) timeout.toMillis());
                socket.setTcpNoDelay(true);
                reached(ConnectStage.BANNER);
                return socket;
            } catch (IOException e) {
                socket.close();
                last = e;
            }
        }
        throw last == null ? new IOException("no address for " + host) : last;
    }

    @Override
    public InputStream getInputStream(Socket socket) throws IOException {
        return watch(socket.getInputStream());
    }

    /// Searches the stream for `SSH-`: a server of another protocol may send bytes, too.
    private void greeting(int b) {
        String before = beginning;
        if (before.length() < BUSY.length()) {
            beginning = before + (char) b;
        }
        matched = b == GREETING.charAt(matched) ? matched + 1 : b == 'S' ? 1 : 0;
        if (matched == GREETING.length()) {
            matched = 0;
            reached(ConnectStage.KEY_EXCHANGE);
        }
    }

    /// Inspects the server's bytes until its SSH version was found.
    public InputStream watch(InputStream in) {
        return new FilterInputStream(in) {
            @Override
            public int read() throws IOException {
                int b = super.read();
                if (b >= 0 && connectStage == ConnectStage.BANNER) {
                    greeting(b);
                }
                return b;
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                int count = super.read(buffer, offset, length);
                for (int i = 0; i < count && connectStage == ConnectStage.BANNER; i++) {
                    greeting(buffer[offset + i]);
                }
                return count;
            }
        };
    }

    @Override
    public OutputStream getOutputStream(Socket socket) throws IOException {
        return socket.getOutputStream();
    }
}
