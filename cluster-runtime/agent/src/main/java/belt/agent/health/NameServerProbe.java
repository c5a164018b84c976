package belt.agent.health;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/// Asks the machine's name servers for a new name under `.test`. No cache has it, so a forwarder has to ask its upstream, while a full
/// resolver needs no internet to deny it (RFC 6761). The probe fails only if the servers do less than they have done before: a machine may
/// do without name servers, or without an upstream.
final class NameServerProbe implements WorkCheck.Probe {
    /// A header with one question that asks for recursion, and the length of the first label.
    private static final String BEFORE_LABEL = "be1701000001000000000000" + "0d";

    /// The label `test`, type A and class IN.
    private static final String AFTER_LABEL = "047465737400" + "00010001";

    private static final int NO_ERROR = 0;
    private static final int NO_SUCH_NAME = 3;

    /// The C library uses no more.
    private static final int MAX_SERVERS = 3;

    /// From the worst to the best.
    private enum Reply {
        NONE,
        ERROR,
        ANSWER
    }

    private final Supplier<List<InetSocketAddress>> servers;
    private final Duration timeout;
    private volatile Reply best = Reply.NONE;

    NameServerProbe(Supplier<List<InetSocketAddress>> servers, Duration timeout) {
        this.servers = servers;
        this.timeout = timeout;
    }

    @Override
    public void run() throws IOException {
        String failure = "it lists none, or cannot be read";
        Reply reply = Reply.NONE;
        for (InetSocketAddress server : servers.get().stream().limit(MAX_SERVERS).toList()) {
            String why;
            try {
                int code = ask(server);
                if (code == NO_ERROR || code == NO_SUCH_NAME) {
                    best = Reply.ANSWER;
                    return;
                }
                reply = Reply.ERROR;
                why = "it replies with error code " + code + "; its upstream may be down";
            } catch (PortUnreachableException _) {
                why = "Connection refused";
            } catch (IOException e) {
                why = Objects.requireNonNullElse(e.getMessage(), e.toString());
            }
            failure = server.getHostString() + ": " + why;
        }
        if (reply.compareTo(best) >= 0) {
            best = reply;
        } else {
            throw new IOException(failure);
        }
    }

    /// @return the response code
    private int ask(InetSocketAddress server) throws IOException {
        HexFormat hex = HexFormat.of();
        String label = "belt-" + hex.toHexDigits(ThreadLocalRandom.current().nextInt());
        byte[] packet =
                hex.parseHex(
                        BEFORE_LABEL
                                + hex.formatHex(label.getBytes(StandardCharsets.US_ASCII))
                                + AFTER_LABEL);
        try (var socket = new DatagramSocket()) {
            socket.setSoTimeout((int) timeout.toMillis());
            socket.connect(server);
            socket.send(new DatagramPacket(packet, packet.length));
            socket.receive(new DatagramPacket(packet, packet.length));
        }
        return packet[3] & 0xf;
    }
}
