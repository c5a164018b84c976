package belt.overlay.diagnosis;

import belt.core.Deadline;
import belt.net.probe.Purpose;
import belt.overlay.names.NameServer;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;
import org.xbill.DNS.WireParseException;

/// Asks name servers for a name until one answers.
///
/// @param from as in {@link Attempt}
/// @param name `.` for the root, of which any answer will do
record NameQuestion(String from, List<InetAddress> servers, String name) {
    private static final Duration REPEAT = Duration.ofMillis(250);
    private static final int MAX_BYTES = 4096;

    /// Runs in the calling thread's namespace.
    Attempt run(Duration timeout) throws IOException {
        Deadline end = Deadline.in(timeout);
        Message query =
                Message.newQuery(
                        org.xbill.DNS.Record.newRecord(
                                Name.fromString(name, Name.root), Type.A, DClass.IN));
        byte[] wire = query.toWire();
        boolean root = name.equals(".");
        String to =
                root
                        ? String.join(
                                ", ", servers.stream().map(InetAddress::getHostAddress).toList())
                        : name;
        try (DatagramSocket socket = open()) {
            socket.setSoTimeout(Math.toIntExact(REPEAT.toMillis()));
            do {
                servers.forEach(server ->
                        send(
                                socket,
                                new DatagramPacket(wire, wire.length, server, NameServer.PORT)));
                var packet = new DatagramPacket(new byte[MAX_BYTES], MAX_BYTES);
                try {
                    socket.receive(packet);
                    var answer = new Message(Arrays.copyOf(packet.getData(), packet.getLength()));
                    boolean known = root || !answer.getSection(Section.ANSWER).isEmpty();
                    return new Attempt(Purpose.NAMES, from, to, "", 1, 1, known ? 0 : 1);
                } catch (SocketTimeoutException | WireParseException _) {
                    // asked again
                }
            } while (!end.passed());
        }
        return new Attempt(Purpose.NAMES, from, to, "", 1, 0, 0);
    }

    private static DatagramSocket open() throws SocketException {
        try {
            return new DatagramSocket(Purpose.NAMES.port(RandomGenerator.getDefault().nextInt()));
        } catch (BindException _) {
            return new DatagramSocket();
        }
    }

    private static void send(DatagramSocket socket, DatagramPacket packet) {
        try {
            socket.send(packet);
        } catch (IOException _) {
            return; // no route, or a rule of this node: no answer will come
        }
    }
}
