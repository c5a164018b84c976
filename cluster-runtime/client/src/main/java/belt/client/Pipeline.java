package belt.client;

import belt.client.link.Connection;
import belt.client.link.Patience;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// `GET` requests that share a connection and a round trip: they are sent together, and the node responds in their order. If the
/// connection ends between two responses, the remaining requests are repeated on another. For one thread at a time.
final class Pipeline implements AutoCloseable {
    /// The requests that wait at the node must fit into its input buffer of 8 KiB.
    private static final int MAX_BATCH_BYTES = 7_000;

    private static final int HEADER_BYTES = 130;

    private final Wire wire;
    private final List<String> paths;
    private final Map<String, String> headers;
    private @Nullable Connection connection;
    private int sent;
    private int received;

    /// Whether the last response was read to its end, and another may follow.
    private boolean reusable;

    Pipeline(Wire wire, List<String> paths, Map<String, String> headers) {
        this.wire = wire;
        this.paths = paths;
        this.headers = headers;
    }

    /// The next response, even if it is an error.
    Wire.Reply next(Patience patience) {
        Connection.Answer answer = receive(patience);
        try {
            var reply = new Wire.Reply(answer, answer.readBody());
            reusable = answer.reusable();
            return reply;
        } catch (IOException e) {
            throw wire.lost(e);
        }
    }

    /// The body of the next response, which may be silent for any time; empty for an error.
    Optional<InputStream> nextStream(Patience patience) {
        Connection.Answer answer = receive(patience);
        if (answer.status() >= 300 || !answer.framed() || connection == null) {
            return Optional.empty();
        }
        try {
            connection.waitForEver();
        } catch (IOException e) {
            throw wire.lost(e);
        }
        return Optional.of(new Body(answer));
    }

    private Connection.Answer receive(Patience patience) {
        if (connection == null || !reusable) {
            use(wire.takeIdle());
        }
        reusable = false;
        if (connection != null) {
            try {
                return receive(connection, patience);
            } catch (SocketTimeoutException e) {
                throw wire.lost(e);
            } catch (IOException _) {
                // The node has closed the connection meanwhile.
            }
        }
        Connection fresh = wire.connect(patience);
        use(fresh);
        try {
            return receive(fresh, patience);
        } catch (IOException e) {
            throw wire.lost(e);
        }
    }

    private Connection.Answer receive(Connection open, Patience patience) throws IOException {
        if (sent == received) {
            int bytes = 0;
            do {
                bytes += paths.get(sent++).length() + HEADER_BYTES;
            } while (sent < paths.size()
                    && bytes + paths.get(sent).length() + HEADER_BYTES <= MAX_BATCH_BYTES);
            open.sendAll(paths.subList(received, sent), wire.place(), headers);
        }
        Connection.Answer answer = open.receive(patience);
        received++;
        return answer;
    }

    private void use(@Nullable Connection other) {
        if (connection != null) {
            connection.close();
        }
        connection = other;
        sent = received;
    }

    @Override
    public void close() {
        if (connection != null) {
            wire.release(connection, reusable && sent == received);
            connection = null;
        }
    }

    private final class Body extends FilterInputStream {
        private final Connection.Answer answer;

        Body(Connection.Answer answer) {
            super(answer.body());
            this.answer = answer;
        }

        @Override
        public int read() throws IOException {
            return noted(super.read());
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            return noted(super.read(bytes, offset, length));
        }

        private int noted(int result) {
            reusable = result < 0 && answer.reusable();
            return result;
        }
    }
}
