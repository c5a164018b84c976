package belt.overlay.names;

import belt.core.BeltException;
import belt.linux.NetNamespace;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Forwards queries to other name servers, byte for byte.
final class Forwarder {
    private static final Logger LOG = LoggerFactory.getLogger(Forwarder.class);
    private static final int MAX_CONCURRENT = 1024;
    private static final int MAX_MESSAGE_BYTES = 65_535;

    private final int port;
    private final int timeoutMillis;
    private final Semaphore free = new Semaphore(MAX_CONCURRENT);

    /// @param port the name servers' port
    /// @param timeout for each name server
    Forwarder(int port, Duration timeout) {
        this.port = port;
        this.timeoutMillis = (int) timeout.toMillis();
    }

    /// The first response; empty if there is none, or too many queries are waiting already.
    ///
    /// @param origin the namespace from which to ask a server; empty to skip it
    Optional<byte[]> ask(
            List<InetAddress> servers,
            Function<InetAddress, Optional<NetNamespace>> origin,
            byte[] query,
            boolean stream) {
        if (!free.tryAcquire()) {
            return Optional.empty();
        }
        try {
            for (InetAddress server : servers) {
                NetNamespace from = origin.apply(server).orElse(null);
                if (from == null) {
                    continue;
                }
                try {
                    return Optional.of(
                            stream
                                    ? overStream(from, server, query)
                                    : overDatagram(from, server, query));
                } catch (IOException | BeltException e) {
                    LOG.debug("name server {} did not respond: {}", server, e.toString());
                }
            }
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } finally {
            free.release();
        }
    }

    private byte[] overDatagram(NetNamespace from, InetAddress server, byte[] query)
            throws IOException, InterruptedException {
        try (DatagramSocket socket =
                from.equals(NetNamespace.OWN)
                        ? new DatagramSocket()
                        : from.call(DatagramSocket::new)) {
            socket.connect(new InetSocketAddress(server, port));
            socket.setSoTimeout(timeoutMillis);
            socket.send(new DatagramPacket(query, query.length));
            var answer = new DatagramPacket(new byte[MAX_MESSAGE_BYTES], MAX_MESSAGE_BYTES);
            do {
                socket.receive(answer);
            } while (!answers(answer.getData(), answer.getLength(), query));
            return java.util.Arrays.copyOf(answer.getData(), answer.getLength());
        }
    }

    /// Whether it has the query's identification: a late response to another query has not.
    private static boolean answers(byte[] answer, int length, byte[] query) {
        return length >= 12 && answer[0] == query[0] && answer[1] == query[1];
    }

    private byte[] overStream(NetNamespace from, InetAddress server, byte[] query)
            throws IOException, InterruptedException {
        try (Socket socket =
                from.equals(NetNamespace.OWN)
                        ? new Socket()
                        : from.call(() -> SocketChannel.open().socket())) {
            socket.connect(new InetSocketAddress(server, port), timeoutMillis);
            socket.setSoTimeout(timeoutMillis);
            var out = new DataOutputStream(socket.getOutputStream());
            out.write(framed(query));
            out.flush();
            var in = new DataInputStream(socket.getInputStream());
            byte[] answer = new byte[in.readUnsignedShort()];
            in.readFully(answer);
            return answer;
        }
    }

    /// A message as sent over TCP: with its length in front.
    static byte[] framed(byte[] message) {
        byte[] framed = new byte[message.length + 2];
        framed[0] = (byte) (message.length >>> 8);
        framed[1] = (byte) message.length;
        System.arraycopy(message, 0, framed, 2, message.length);
        return framed;
    }
}
