package belt.linux;

import belt.core.BeltException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.net.Inet4Address;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/// Sends ICMP echo requests over IPv4 and collects their replies, in the network namespace of the thread that opened
/// it. No call blocks. For one thread at a time.
public final class PingSocket implements AutoCloseable {
    /// The payload of every request, `belt` in ASCII.
    public static final int PAYLOAD = 0x62656c74;

    /// As a source: the kernel chooses one.
    public static final String ANY_SOURCE = "0.0.0.0";

    private static final short INET = 2;
    private static final int RAW_NONBLOCKING_CLOSE_ON_EXEC = 3 | 0x800 | 0x80000;
    private static final byte ICMP = 1;
    private static final int LEVEL_IP = 0;
    private static final int HEADER_INCLUDED = 3;
    private static final int LEVEL_SOCKET = 1;
    private static final int ATTACH_FILTER = 26;
    private static final int FORCE_SEND_BUFFER = 32;

    /// Requests to dead machines count against the buffer while the kernel looks for their MAC addresses.
    private static final int SEND_BUFFER_BYTES = 4 << 20;

    private static final int SOURCE_AT = 12;
    private static final int ICMP_AT = 20;
    private static final int PAYLOAD_AT = 28;
    private static final int PACKET_BYTES = 32;
    private static final int ADDRESS_BYTES = 16;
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

    private final Arena arena = Arena.ofAuto();
    private final MemorySegment packet = arena.allocate(PACKET_BYTES);
    private final MemorySegment address = arena.allocate(ADDRESS_BYTES, Integer.BYTES);
    private final int descriptor;

    /// @throws BeltException.OperationFailed without the right to raw sockets
    public PingSocket() {
        descriptor = check(Sockets.open(INET, RAW_NONBLOCKING_CLOSE_ON_EXEC, ICMP));
        try {
            check(Sockets.set(descriptor, LEVEL_IP, HEADER_INCLUDED, number(1)));
            check(attachFilter());
            // refused in a user namespace, where the usual size has to do
            Sockets.set(descriptor, LEVEL_SOCKET, FORCE_SEND_BUFFER, number(SEND_BUFFER_BYTES));
        } catch (BeltException e) {
            Native.close(descriptor);
            throw e;
        }
    }

    private MemorySegment number(int value) {
        return arena.allocateFrom(ValueLayout.JAVA_INT, value);
    }

    private int attachFilter() {
        MemorySegment code = arena.allocate(ValueLayout.JAVA_LONG, ONLY_REPLIES.length);
        ByteBuffer out = code.asByteBuffer().order(ByteOrder.nativeOrder());
        for (int[] step : ONLY_REPLIES) {
            out.putShort((short) step[0]).put((byte) step[1]).put((byte) step[2]).putInt(step[3]);
        }
        MemorySegment program = arena.allocate(ValueLayout.ADDRESS, 2);
        program.set(ValueLayout.JAVA_SHORT, 0, (short) ONLY_REPLIES.length);
        program.setAtIndex(ValueLayout.ADDRESS, 1, code);
        return Sockets.set(descriptor, LEVEL_SOCKET, ATTACH_FILTER, program);
    }

    private static int check(int result) {
        if (result < 0) {
            throw new BeltException.OperationFailed(
                    LinuxProblem.NATIVE, "a socket for pings cannot be opened: errno " + -result);
        }
        return result;
    }

    /// @param from the address that answered
    /// @param id that of the request
    public record Reply(String from, short id) {}

    /// Sends a request. One that the kernel refuses is lost like any other.
    ///
    /// @param source need not be an address of this namespace
    public void send(String source, String target, short id) {
        byte[] to = Inet4Address.ofLiteral(target).getAddress();
        ByteBuffer out = packet.fill((byte) 0).asByteBuffer();
        // the kernel fills in the header's length, identification and checksum
        out.put(0, (byte) 0x45).put(8, (byte) 64).put(9, ICMP);
        out.position(SOURCE_AT).put(Inet4Address.ofLiteral(source).getAddress()).put(to);
        out.put(ICMP_AT, ECHO_REQUEST).putShort(ICMP_AT + 4, id).putInt(PAYLOAD_AT, PAYLOAD);
        out.putShort(ICMP_AT + 2, checksum(out));
        address.asByteBuffer().order(ByteOrder.nativeOrder()).putShort(INET).put(4, to);
        Sockets.send(descriptor, packet, address);
    }

    /// RFC 1071.
    private static short checksum(ByteBuffer packet) {
        int sum = 0;
        for (int at = ICMP_AT; at < PACKET_BYTES; at += 2) {
            sum += packet.getChar(at);
            sum = (sum & 0xffff) + (sum >>> 16);
        }
        return (short) ~sum;
    }

    /// The replies that have arrived since the last call.
    public List<Reply> receive(int atMost) {
        var replies = new ArrayList<Reply>();
        while (replies.size() < atMost && Sockets.receive(descriptor, packet) > 0) {
            ByteBuffer in = packet.asByteBuffer();
            replies.add(new Reply(Sockets.ipv4(in, SOURCE_AT), in.getShort(ICMP_AT + 4)));
        }
        return replies;
    }

    @Override
    public void close() {
        Native.close(descriptor);
    }
}
