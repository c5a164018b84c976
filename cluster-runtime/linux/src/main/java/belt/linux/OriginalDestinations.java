package belt.linux;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Objects;
import java.util.Optional;

/// Finds where TCP connections over IPv4 were going before a firewall rule redirected them. It reads the connection
/// tracking table of the network namespace in which it was created. The monitor guards the netlink socket.
public final class OriginalDestinations {
    private static final int GET = 1 << 8 | 1;
    private static final int NESTED = 0x8000;
    private static final int IPV4 = 2;
    private static final byte TCP = 6;

    private static final int ORIGINAL = 1;
    private static final int REPLY = 2;
    private static final int ADDRESSES = 1;
    private static final int SOURCE = 1;
    private static final int DESTINATION = 2;
    private static final int PROTOCOL = 2;
    private static final int PROTOCOL_NUMBER = 1;
    private static final int SOURCE_PORT = 2;
    private static final int DESTINATION_PORT = 3;

    private final Netlink kernel = new Netlink();

    /// Empty if the kernel no longer tracks the accepted connection.
    public synchronized Optional<InetSocketAddress> find(Socket accepted) {
        byte[] addresses =
                Netlink.attribute(
                        ADDRESSES | NESTED,
                        Netlink.attribute(SOURCE, accepted.getLocalAddress().getAddress()),
                        Netlink.attribute(DESTINATION, accepted.getInetAddress().getAddress()));
        byte[] ports =
                Netlink.attribute(
                        PROTOCOL | NESTED,
                        Netlink.attribute(PROTOCOL_NUMBER, new byte[] {TCP}),
                        Netlink.attribute(SOURCE_PORT, port(accepted.getLocalPort())),
                        Netlink.attribute(DESTINATION_PORT, port(accepted.getPort())));
        var found = new ArrayList<InetSocketAddress>();
        kernel.ask(
                GET,
                Netlink.ACKNOWLEDGE,
                IPV4,
                Netlink.attribute(REPLY | NESTED, addresses, ports),
                flow -> found.add(destination(child(flow, ORIGINAL))));
        return found.stream().findFirst();
    }

    private static InetSocketAddress destination(ByteBuffer tuple) {
        ByteBuffer address = child(child(tuple, ADDRESSES), DESTINATION);
        ByteBuffer port = child(child(tuple, PROTOCOL), DESTINATION_PORT);
        return new InetSocketAddress(
                InetAddress.ofLiteral(Sockets.ipv4(address, 0)),
                Short.toUnsignedInt(port.order(ByteOrder.BIG_ENDIAN).getShort(0)));
    }

    private static ByteBuffer child(ByteBuffer parent, int type) {
        return Objects.requireNonNull(Netlink.attributes(parent).get(type));
    }

    private static byte[] port(int number) {
        return ByteBuffer.allocate(2).putShort((short) number).array();
    }
}
