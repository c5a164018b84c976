package belt.linux;

import belt.core.BeltException;
import java.net.Inet4Address;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Sends ICMP echo requests over IPv4 and collects their replies, in the network namespace of the thread that opened
/// it. No call blocks. For one thread at a time.
public final class PingSocket implements AutoCloseable {
    /// The payload of every request, `belt` in ASCII.
    public static final int PAYLOAD = 0x62656c74;

    /// As a source: the kernel chooses one.
    public static final String ANY_SOURCE = "0.0.0.0";

    private static final byte ICMP = 1;
    private static final int LEVEL_IP = 0;
    private static final int HEADER_INCLUDED = 3;

    private static final int SOURCE_AT = 12;
    private static final int ICMP_AT = 20;
    private static final int PAYLOAD_AT = 28;
    private static final int PACKET_BYTES = 32;

    private static final byte ECHO_REQUEST = 8;

    /// Classic BPF (operation, jump if true, jump if false, operand), so that other ICMP cannot crowd replies out.
    private static final int[][] ONLY_REPLIES = {
        {0x30, 0, 0, ICMP_AT}, // load the type
        {0x15, 0, 3, 0}, // an echo reply?
        {0x20, 0, 0, PAYLOAD_AT},
        {0x15, 0, 1, PAYLOAD},
        {0x06, 0, 0, PACKET_BYTES}, // accept
        {0x06, 0, 0, 0}
    };

    private final RawSocket socket = new RawSocket(RawSocket.INET, RawSocket.RAW, ICMP);

    /// @throws BeltException.OperationFailed without the right to raw sockets
    public PingSocket() {
        socket.set(LEVEL_IP, HEADER_INCLUDED, 1);
        socket.filter(ONLY_REPLIES);
    }

    /// @param from the address that answered
    /// @param id that of the request
    public record Reply(String from, short id) {}

    /// Sends a request. One that the kernel refuses is lost like any other.
    ///
    /// @param source need not be an address of this namespace
    public void send(String source, String target, short id) {
        byte[] to = Inet4Address.ofLiteral(target).getAddress();
        ByteBuffer out = ByteBuffer.allocate(PACKET_BYTES);
        // the kernel fills in the header's length, identification and checksum
        out.put(0, (byte) 0x45).put(8, (byte) 64).put(9, ICMP);
        out.position(SOURCE_AT).put(Inet4Address.ofLiteral(source).getAddress()).put(to);
        out.put(ICMP_AT, ECHO_REQUEST).putShort(ICMP_AT + 4, id).putInt(PAYLOAD_AT, PAYLOAD);
        out.putShort(ICMP_AT + 2, RawSocket.checksum(out, ICMP_AT));
        socket.send(out, to);
    }

    /// The replies that have arrived since the last call.
    public List<Reply> receive(int atMost) {
        var replies = new ArrayList<Reply>();
        while (replies.size() < atMost) {
            ByteBuffer in = socket.receive();
            if (in == null) {
                break;
            }
            replies.add(new Reply(Sockets.ipv4(in, SOURCE_AT), in.getShort(ICMP_AT + 4)));
        }
        return replies;
    }

    @Override
    public void close() {
        socket.close();
    }
}
