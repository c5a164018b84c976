package belt.linux;

import belt.core.probe.Header;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Captures the headers of TCP segments over IPv4, plain or inside VXLAN, on all interfaces of the namespace in which it is opened. No call
/// blocks. For one thread at a time.
public final class CaptureSocket implements AutoCloseable {
    private static final short PACKET = 17;
    private static final short ALL_PROTOCOLS = 3;
    private static final int FOR_OTHER_HOST = 3;
    private static final int OUTGOING = 4;
    private static final int IPV4_WITHOUT_OPTIONS = 0x45;
    private static final int TCP = 6;
    private static final int UDP = 17;
    private static final int IP_BYTES = 20;

    /// The outer IP, UDP, VXLAN and inner Ethernet headers.
    private static final int VXLAN_BYTES = 50;

    private final RawSocket socket =
            new RawSocket(
                    PACKET,
                    RawSocket.DATAGRAMS,
                    Short.toUnsignedInt(ArpSocket.inNetworkOrder(ALL_PROTOCOLS)));
    private final ByteBuffer origin = RawSocket.socketAddress(PACKET);

    /// @param device the index of the interface
    /// @param forOtherHost whether its destination MAC address is not that of the interface
    /// @param outer the same as `inner`, unless the segment is inside VXLAN
    /// @param length of the payload, in bytes
    public record Segment(
            int device,
            boolean outgoing,
            boolean forOtherHost,
            Header outer,
            Header inner,
            int dscp,
            int sequence,
            int acknowledged,
            int length,
            boolean syn,
            boolean reset) {}

    /// Captures segments whose source or destination port is at least `firstPort`.
    public CaptureSocket(int firstPort) {
        socket.filter(
                new int[][] {
                    {0x01, 0, 0, 0}, // X is the offset of the segment's IP header
                    {0x30, 0, 0, 0},
                    {0x15, 0, 12, IPV4_WITHOUT_OPTIONS},
                    {0x30, 0, 0, 9}, // protocol
                    {0x15, 0, 3, UDP},
                    {0x28, 0, 0, VXLAN_BYTES - 2}, // inner EtherType
                    {0x15, 0, 8, 0x0800},
                    {0x01, 0, 0, VXLAN_BYTES},
                    {0x50, 0, 0, 9},
                    {0x15, 0, 5, TCP},
                    {0x48, 0, 0, IP_BYTES}, // source port
                    {0x35, 2, 0, firstPort},
                    {0x48, 0, 0, IP_BYTES + 2}, // destination port
                    {0x35, 0, 1, firstPort},
                    {0x06, 0, 0, VXLAN_BYTES + 2 * IP_BYTES}, // accept
                    {0x06, 0, 0, 0}
                });
    }

    /// The next segment that was captured; null if there is none. The first ones may have arrived before the port filter was set.
    public @Nullable Segment receive() {
        for (ByteBuffer in = socket.receiveFrom(origin);
                in != null;
                in = socket.receiveFrom(origin)) {
            int ip = in.get(9) == UDP ? VXLAN_BYTES : 0;
            int tcp = ip + IP_BYTES;
            if (in.get(ip) == IPV4_WITHOUT_OPTIONS && in.get(ip + 9) == TCP) {
                int length = in.getChar(ip + 2) - IP_BYTES - (in.get(tcp + 12) >> 4 & 15) * 4;
                int flags = in.get(tcp + 13);
                return new Segment(
                        origin.getInt(4),
                        origin.get(10) == OUTGOING,
                        origin.get(10) == FOR_OTHER_HOST,
                        header(in, 0),
                        header(in, ip),
                        in.get(ip + 1) >> 2 & 63,
                        in.getInt(tcp + 4),
                        in.getInt(tcp + 8),
                        Math.max(0, length),
                        (flags & 2) != 0,
                        (flags & 4) != 0);
            }
        }
        return null;
    }

    private static Header header(ByteBuffer in, int at) {
        return new Header(
                in.get(at + 9) == UDP,
                Sockets.ipv4(in, at + 12),
                in.getChar(at + IP_BYTES),
                Sockets.ipv4(in, at + 16),
                in.getChar(at + IP_BYTES + 2));
    }

    @Override
    public void close() {
        socket.close();
    }
}
