package belt.net.probe;

import belt.core.Deadline;
import belt.core.probe.TestRequest;
import belt.core.probe.TestRequest.Result;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;

/// Both ends of a {@link TestRequest}. The server sends first, so a client that reaches an application sends it no data.
public final class PayloadExchange {
    private static final int CONFIRMATION = 1;

    private final byte[] payload = new byte[TestRequest.PAYLOAD_BYTES];

    /// @param run determines the payload
    public PayloadExchange(int run) {
        new Random(run).nextBytes(payload);
    }

    /// Opens a client's socket in the calling thread's network namespace.
    public static Socket open() throws IOException {
        return SocketChannel.open(StandardProtocolFamily.INET).socket();
    }

    /// The caller closes the socket, which resets the connection and so frees its port at once.
    public Result request(Socket socket, TestRequest request, Duration timeout) {
        try {
            socket.setReuseAddress(true);
            socket.setTrafficClass(TestRequest.DSCP << 2);
            configure(socket);
            socket.bind(new InetSocketAddress(request.id()));
        } catch (IOException _) {
            return Result.NOT_SENT;
        }
        Deadline end = Deadline.in(timeout);
        try {
            socket.connect(
                    new InetSocketAddress(request.address(), request.port()), millisLeft(end));
        } catch (IOException e) {
            return e instanceof ConnectException ? Result.REFUSED : Result.NO_CONNECTION;
        }
        try {
            if (!receive(socket, end)) {
                return Result.WRONG_DATA;
            }
            socket.getOutputStream().write(payload);
            socket.setSoTimeout(millisLeft(end));
            return socket.getInputStream().read() == CONFIRMATION
                    ? Result.COMPLETED
                    : Result.WRONG_DATA;
        } catch (IOException e) {
            return e instanceof SocketTimeoutException ? Result.STALLED : Result.RESET;
        }
    }

    /// Serves one connection, and leaves it open.
    public void respond(Socket socket, Deadline end) throws IOException {
        configure(socket);
        socket.getOutputStream().write(payload);
        socket.getOutputStream().write(receive(socket, end) ? CONFIRMATION : 0);
    }

    private void configure(Socket socket) throws IOException {
        socket.setSoLinger(true, 0);
        socket.setTcpNoDelay(true);
        socket.setSendBufferSize(
                4 * payload.length); // writes have no timeout, so they must not block
    }

    private boolean receive(Socket socket, Deadline end) throws IOException {
        byte[] received = new byte[payload.length];
        int at = 0;
        while (at < received.length) {
            socket.setSoTimeout(millisLeft(end));
            int count = socket.getInputStream().read(received, at, received.length - at);
            if (count < 0 || !Arrays.equals(received, at, at + count, payload, at, at + count)) {
                return false;
            }
            at += count;
        }
        return true;
    }

    private static int millisLeft(Deadline end) {
        return Math.clamp(end.left().toMillis(), 1, Integer.MAX_VALUE);
    }
}
