package belt.overlay.diagnosis;

import belt.core.Deadline;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends datagrams to all peers, several times a second, and listens to theirs meanwhile. Each direction is judged by
/// its receiver, so a firewall that drops packets one way is recognised.
///
/// @param run identifies the examination
/// @param self the sender's number in it
/// @param sizes of the datagrams' contents, in bytes
record DatagramExchange(long run, int self, List<Integer> sizes) {
    /// The smallest size: a mark, the run, the sender, the number.
    static final int HEADER = Integer.BYTES + Long.BYTES + 2 * Integer.BYTES;

    private static final Logger LOG = LoggerFactory.getLogger(DatagramExchange.class);
    private static final int MARK = 0x62656c74; // belt
    private static final int MAX_BYTES = 65_535;
    private static final Duration MIN_PAUSE = Duration.ofMillis(25);

    /// Per peer. A longer window is for slow nodes, so it spreads the same work over more time.
    private static final int MAX_NUMBERED = 120;

    /// The larger sizes are sent once for so many numbered datagrams, which have the smallest size.
    private static final int NUMBERED = 10;

    private static final int BUFFER_BYTES = 4 << 20;

    /// What came from a peer. Only the numbers between the first and the last one count, since the peer may have begun earlier
    /// or later than this node.
    ///
    /// @param largest content, in bytes
    /// @param numbers of the numbered datagrams
    record Received(int largest, NavigableSet<Integer> numbers) {
        int sent() {
            return numbers.isEmpty() ? 0 : numbers.last() - numbers.first() + 1;
        }
    }

    /// Runs in the socket's namespace.
    ///
    /// @return by the peers' numbers
    Map<Integer, Received> run(DatagramSocket socket, List<InetSocketAddress> peers, Deadline end)
            throws IOException {
        socket.setReceiveBufferSize(BUFFER_BYTES);
        var received = new TreeMap<Integer, Received>();
        long dropsBefore = overflows(socket);
        var packet = new DatagramPacket(new byte[MAX_BYTES], MAX_BYTES);
        Duration spread = end.left().dividedBy(MAX_NUMBERED);
        Duration pause = spread.compareTo(MIN_PAUSE) > 0 ? spread : MIN_PAUSE;
        for (int number = 1; !end.passed(); number++) {
            for (InetSocketAddress peer : peers) {
                send(socket, peer, sizes.getFirst(), number);
                if (number % NUMBERED == 1) {
                    sizes.stream().skip(1).forEach(size -> send(socket, peer, size, 0));
                }
            }
            Deadline next = Deadline.in(end.left().compareTo(pause) < 0 ? end.left() : pause);
            // a slow node reads all that has come before it sends more
            boolean more = true;
            while ((more && !end.passed()) || !next.passed()) {
                more = receive(socket, next, packet, received);
            }
        }
        if (overflows(socket) > dropsBefore) { // lost by this process, not on the way
            received.values().forEach(each -> each.numbers().clear());
        }
        return received;
    }

    /// How many datagrams arrived while the socket's buffer was full.
    private static long overflows(DatagramSocket socket) throws IOException {
        String port = ":%04X".formatted(socket.getLocalPort());
        long drops = 0;
        for (String table : List.of("udp", "udp6")) {
            Path file = Path.of("/proc/thread-self/net", table);
            for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
                List<String> columns = List.of(line.strip().split("\\s+"));
                drops += columns.get(1).endsWith(port) ? Long.parseLong(columns.getLast()) : 0;
            }
        }
        return drops;
    }

    private void send(DatagramSocket socket, InetSocketAddress peer, int size, int number) {
        byte[] content = new byte[size];
        ByteBuffer.wrap(content).putInt(MARK).putLong(run).putInt(self).putInt(number);
        try {
            socket.send(new DatagramPacket(content, size, peer));
        } catch (IOException e) { // no route, or a rule of this node: the peer will not hear it
            LOG.debug("cannot send {} bytes to {}: {}", size, peer, e.getMessage());
        }
    }

    /// @return whether a datagram came
    private boolean receive(
            DatagramSocket socket,
            Deadline end,
            DatagramPacket packet,
            Map<Integer, Received> received) {
        try {
            socket.setSoTimeout(Math.toIntExact(Math.max(1, end.left().toMillis())));
            packet.setLength(MAX_BYTES);
            socket.receive(packet);
        } catch (SocketTimeoutException _) {
            return false;
        } catch (IOException e) {
            LOG.debug("cannot receive probes: {}", e.getMessage());
            return false;
        }
        ByteBuffer content = ByteBuffer.wrap(packet.getData(), 0, packet.getLength());
        if (packet.getLength() >= HEADER && content.getInt() == MARK && content.getLong() == run) {
            Received all =
                    received.merge(
                            content.getInt(),
                            new Received(packet.getLength(), new TreeSet<>()),
                            (known, next) ->
                                    new Received(
                                            Math.max(known.largest(), next.largest()),
                                            known.numbers()));
            int number = content.getInt();
            if (number > 0) {
                all.numbers().add(number);
            }
        }
        return true;
    }
}
