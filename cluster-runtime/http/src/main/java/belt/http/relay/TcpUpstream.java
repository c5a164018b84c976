package belt.http.relay;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/// A TCP connection, over TLS with this side's certificate, or in the clear.
final class TcpUpstream implements Upstream {
    private static final int CHUNK_BYTES = 16_384;

    private final Socket plain;
    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;
    private final byte[] inChunk = new byte[CHUNK_BYTES];
    private final byte[] outChunk = new byte[CHUNK_BYTES];

    TcpUpstream(Socket plain, Socket socket) throws IOException {
        this.plain = plain;
        this.socket = socket;
        this.in = socket.getInputStream();
        this.out = socket.getOutputStream();
    }

    /// Connects over TLS 1.3. Whose certificate is accepted is up to the context alone.
    ///
    /// @param limit for the connection
    /// @param expected asked whenever the handshake has been silent for that long: whether to wait on
    static TcpUpstream connect(
            InetSocketAddress address, SSLContext context, Duration limit, BooleanSupplier expected)
            throws IOException {
        SSLParameters parameters = new SSLParameters();
        parameters.setProtocols(new String[] {"TLSv1.3"});
        return connect(address, context, parameters, limit, expected);
    }

    /// Connects over TLS.
    ///
    /// @param limit for the connection, and again for each step of the handshake
    static TcpUpstream connect(
            InetSocketAddress address, SSLContext context, SSLParameters parameters, Duration limit)
            throws IOException {
        return connect(address, context, parameters, limit, () -> false);
    }

    private static TcpUpstream connect(
            InetSocketAddress address,
            SSLContext context,
            SSLParameters parameters,
            Duration limit,
            BooleanSupplier expected)
            throws IOException {
        Socket plain = open(address, limit);
        try {
            SSLSocket socket =
                    (SSLSocket)
                            context.getSocketFactory()
                                    .createSocket(
                                            plain,
                                            address.getHostString(),
                                            address.getPort(),
                                            true);
            socket.setSSLParameters(parameters);
            socket.setSoTimeout(Math.toIntExact(limit.toMillis()));
            shakeHands(socket, expected);
            socket.setSoTimeout(0);
            return new TcpUpstream(plain, socket);
        } catch (IOException e) {
            plain.close();
            throw e;
        }
    }

    private static void shakeHands(SSLSocket socket, BooleanSupplier expected) throws IOException {
        while (true) {
            try {
                socket.startHandshake();
                return;
            } catch (SocketTimeoutException e) {
                if (!expected.getAsBoolean()) {
                    throw e;
                }
            }
        }
    }

    /// Connects without TLS.
    static TcpUpstream connectInTheClear(InetSocketAddress address, Duration limit)
            throws IOException {
        Socket plain = open(address, limit);
        return new TcpUpstream(plain, plain);
    }

    private static Socket open(InetSocketAddress address, Duration limit) throws IOException {
        Socket plain = new Socket();
        try {
            plain.connect(address, Math.toIntExact(limit.toMillis()));
            plain.setTcpNoDelay(true);
            return plain;
        } catch (IOException e) {
            plain.close();
            throw e;
        }
    }

    /// Limits how long a read may wait for the first byte.
    TcpUpstream waitingAtMost(Duration limit) throws IOException {
        socket.setSoTimeout(Math.toIntExact(limit.toMillis()));
        return this;
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        int count = in.read(inChunk, 0, Math.min(inChunk.length, into.remaining()));
        if (count > 0) {
            into.put(inChunk, 0, count);
        }
        return count;
    }

    @Override
    public int write(ByteBuffer from) throws IOException {
        int length = from.remaining();
        while (from.hasRemaining()) {
            int count = Math.min(outChunk.length, from.remaining());
            from.get(outChunk, 0, count);
            out.write(outChunk, 0, count);
        }
        out.flush();
        return length;
    }

    @Override
    public boolean isOpen() {
        return !plain.isClosed();
    }

    @Override
    public void shutdownOutput() throws IOException {
        socket.shutdownOutput();
    }

    /// Closes at once, from any thread: closing the TLS socket itself would wait for the other side's `close_notify`,
    /// which a vanished manager never sends.
    @Override
    public void close() throws IOException {
        plain.close();
    }
}
