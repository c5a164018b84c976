package belt.linux;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// Reads an nftables set of IPv4 addresses without starting a program, in the network namespace of the thread that
/// opened it. For one thread at a time.
public final class AddressSet implements AutoCloseable {
    private static final int GET_ELEMENTS = 10 << 8 | 13;
    private static final int IPV4 = 2;
    private static final int TABLE = 1;
    private static final int SET = 2;
    private static final int ELEMENTS = 3;
    private static final int KEY = 1;
    private static final int VALUE = 1;

    private final Netlink kernel = new Netlink();
    private final byte[] request;

    /// @param table of the family `ip`
    public AddressSet(String table, String name) {
        var attributes = new ByteArrayOutputStream();
        attributes.writeBytes(Netlink.attribute(TABLE, table));
        attributes.writeBytes(Netlink.attribute(SET, name));
        request = attributes.toByteArray();
    }

    /// Its elements; none if there is no such set.
    public List<String> read() {
        var found = new ArrayList<String>();
        kernel.ask(
                GET_ELEMENTS,
                Netlink.DUMP,
                IPV4,
                request,
                answer ->
                        Netlink.forEach(
                                part(answer, ELEMENTS),
                                (_, element) ->
                                        found.add(
                                                Sockets.ipv4(part(part(element, KEY), VALUE), 0))));
        return found;
    }

    private static ByteBuffer part(ByteBuffer attributes, int type) {
        return Netlink.attributes(attributes).getOrDefault(type, ByteBuffer.allocate(0));
    }

    @Override
    public void close() {
        kernel.close();
    }
}
