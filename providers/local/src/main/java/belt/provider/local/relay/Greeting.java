package belt.provider.local.relay;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// What a client sends first, which reveals the protocol and the name of the server.
sealed interface Greeting {
    /// {@link #read} consumes no more than this.
    int MAX_BYTES = 66 << 10;

    /// @param serverName empty if the client sent none
    record Tls(String serverName) implements Greeting {}

    /// @param lines the request line and the headers
    record Http(List<String> lines) implements Greeting {
        Optional<String> findHeader(String name) {
            return lines.stream()
                    .filter(line -> line.regionMatches(true, 0, name + ":", 0, name.length() + 1))
                    .map(line -> line.substring(name.length() + 1).strip())
                    .findFirst();
        }
    }

    record Other() implements Greeting {}

    static Greeting read(InputStream in) {
        try {
            int first = in.read();
            if (first == 22) { // a TLS handshake record
                var record = new DataInputStream(in);
                record.skipNBytes(2); // version
                return new Tls(
                        serverName(ByteBuffer.wrap(record.readNBytes(record.readUnsignedShort()))));
            }
            if (first >= 'A' && first <= 'Z') {
                List<String> lines = ((char) first + readHead(in)).strip().lines().toList();
                if (lines.getFirst().matches("[A-Z-]+ /\\S* HTTP/1\\.[01]")) {
                    return new Http(lines);
                }
            }
            return new Other();
        } catch (IOException _) {
            return new Other(); // in some protocols, the server speaks first
        }
    }

    /// Reads an HTTP message up to and including its empty line.
    static String readHead(InputStream in) throws IOException {
        var head = new StringBuilder();
        int lineEnds = 0;
        while (lineEnds < 2) {
            if (head.length() >= MAX_BYTES - 1) {
                throw new ProtocolException("the HTTP headers are too long");
            }
            int next = in.read();
            if (next < 0) {
                throw new EOFException("the connection was closed");
            }
            head.append((char) next);
            if (next != '\r') {
                lineEnds = next == '\n' ? lineEnds + 1 : 0;
            }
        }
        return head.toString();
    }

    /// The server name extension (RFC 6066) of a ClientHello.
    private static String serverName(ByteBuffer hello) {
        try {
            take(hello, 38); // type, length, version and random
            take(hello, Byte.toUnsignedInt(hello.get())); // session id
            take(hello, hello.getChar()); // cipher suites
            take(hello, Byte.toUnsignedInt(hello.get())); // compression methods
            take(hello, 2); // length of the extensions
            while (hello.getChar() != 0) {
                take(hello, hello.getChar());
            }
            take(hello, 5); // lengths of the extension and its list, and the type of name
            return new String(take(hello, hello.getChar()), StandardCharsets.US_ASCII);
        } catch (BufferUnderflowException _) {
            return "";
        }
    }

    private static byte[] take(ByteBuffer from, int count) {
        var bytes = new byte[count];
        from.get(bytes);
        return bytes;
    }
}
