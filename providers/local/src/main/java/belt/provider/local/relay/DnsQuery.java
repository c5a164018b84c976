package belt.provider.local.relay;

import java.net.InetAddress;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.StringJoiner;

/// The question of a DNS message (RFC 1035), and the two responses that the relay makes itself.
final class DnsQuery {
    static final int NO_ERROR = 0;
    static final int NO_SUCH_NAME = 3;
    private static final int SERVER_FAILURE = 2;
    private static final int HEADER_BYTES = 12;
    private static final int RECORD_BYTES = 16;
    private static final int MAX_LABEL_BYTES = 63;
    private static final short A = 1;
    private static final short AAAA = 28;
    private static final short INTERNET = 1;
    private static final int RECURSIVE_RESPONSE = 0x8180;
    private static final int NAME_OF_QUESTION = 0xc000 | HEADER_BYTES;

    /// The header and the question.
    private final byte[] start;

    private final String name;

    private DnsQuery(byte[] start, String name) {
        this.start = start;
        this.name = name;
    }

    static DnsQuery parse(byte[] message) throws ProtocolException {
        var name = new StringJoiner(".");
        int at = HEADER_BYTES;
        while (at < message.length && message[at] != 0) {
            int length = Byte.toUnsignedInt(message[at++]);
            if (length > MAX_LABEL_BYTES || at + length > message.length) {
                throw new ProtocolException("invalid name in a DNS query");
            }
            name.add(new String(message, at, length, StandardCharsets.ISO_8859_1));
            at += length;
        }
        int end = at + 5; // the root label, the type and the class
        if (end > message.length) {
            throw new ProtocolException("truncated DNS query");
        }
        return new DnsQuery(Arrays.copyOf(message, end), name.toString().toLowerCase(Locale.ROOT));
    }

    static int responseCode(byte[] response) {
        return response.length < HEADER_BYTES ? SERVER_FAILURE : response[3] & 15;
    }

    /// In lowercase, without the final dot.
    String name() {
        return name;
    }

    boolean asksForAddress() {
        return type() == A || type() == AAAA;
    }

    /// Says that the name has only this IPv4 address. The answer must not be cached.
    byte[] answer(InetAddress address) {
        if (type() != A) {
            return response(NO_ERROR, 0).array();
        }
        return response(NO_ERROR, 1)
                .putShort((short) NAME_OF_QUESTION)
                .putShort(A)
                .putShort(INTERNET)
                .putInt(0)
                .putShort((short) 4)
                .put(address.getAddress())
                .array();
    }

    byte[] failure() {
        return response(SERVER_FAILURE, 0).array();
    }

    private short type() {
        return ByteBuffer.wrap(start).getShort(start.length - 4);
    }

    private ByteBuffer response(int code, int answers) {
        return ByteBuffer.allocate(start.length + answers * RECORD_BYTES)
                .put(start, 0, 2)
                .putShort((short) (RECURSIVE_RESPONSE | code))
                .putShort((short) 1)
                .putShort((short) answers)
                .putInt(0)
                .put(start, HEADER_BYTES, start.length - HEADER_BYTES);
    }
}
