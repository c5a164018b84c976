package belt.operations.workspace.discovery;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads the children of a node from ZooKeeper: the few requests of its protocol that this takes (`zookeeper.jute`).
final class ZooKeeper implements AutoCloseable {
    private static final int LIMIT_MILLIS = Math.toIntExact(Duration.ofSeconds(5).toMillis());
    private static final int MAX_ANSWER = 16 << 20;

    private static final int GET_DATA = 4;
    private static final int GET_CHILDREN = 8;
    private static final int CLOSE_SESSION = -11;

    private static final int NO_NODE = -101;
    private static final int PASSWORD_BYTES = 16;

    private final Socket socket;
    private final DataInputStream in;
    private int lastRequest;

    private ZooKeeper(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new DataInputStream(socket.getInputStream());
    }

    /// The data of all children of a path; empty if there is no such path.
    static Optional<List<String>> values(HostPort server, String path) throws IOException {
        try (ZooKeeper zooKeeper = open(server)) {
            Optional<ByteBuffer> children = zooKeeper.ask(GET_CHILDREN, "/" + path);
            if (children.isEmpty()) {
                return Optional.empty();
            }
            var values = new ArrayList<String>();
            int count = children.get().getInt();
            for (int i = 0; i < count; i++) {
                String child = text(children.get());
                Optional<ByteBuffer> data = zooKeeper.ask(GET_DATA, "/" + path + "/" + child);
                if (data.isPresent()) { // else it has just gone
                    String value = text(data.get());
                    values.add(value.isEmpty() ? child : value);
                }
            }
            return Optional.of(values);
        } catch (BufferUnderflowException e) {
            throw new IOException("is not a ZooKeeper server", e);
        }
    }

    private static ZooKeeper open(HostPort server) throws IOException {
        var socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(server.host(), server.port()), LIMIT_MILLIS);
            socket.setSoTimeout(LIMIT_MILLIS);
            var opened = new ZooKeeper(socket);
            opened.connect();
            return opened;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private void connect() throws IOException {
        send(out -> {
            out.writeInt(0); // version of the protocol
            out.writeLong(0); // last change seen
            out.writeInt(LIMIT_MILLIS);
            out.writeLong(0); // a new session
            out.writeInt(PASSWORD_BYTES);
            out.write(new byte[PASSWORD_BYTES]);
            out.writeBoolean(true); // a server that can only be read will do
        });
        receive();
    }

    private interface Body {
        void write(DataOutputStream out) throws IOException;
    }

    private void send(Body body) throws IOException {
        var bytes = new ByteArrayOutputStream();
        body.write(new DataOutputStream(bytes));
        var out = new DataOutputStream(socket.getOutputStream());
        var message = ByteBuffer.allocate(4 + bytes.size());
        message.putInt(bytes.size()).put(bytes.toByteArray());
        out.write(message.array());
        out.flush();
    }

    private ByteBuffer receive() throws IOException {
        int length = in.readInt();
        if (length < 0 || length > MAX_ANSWER) {
            throw new IOException("is not a ZooKeeper server");
        }
        return ByteBuffer.wrap(in.readNBytes(length));
    }

    /// @return the answer behind its head; empty if there is no such node
    private Optional<ByteBuffer> ask(int type, String path) throws IOException {
        int number = ++lastRequest;
        byte[] name = path.getBytes(StandardCharsets.UTF_8);
        send(out -> {
            out.writeInt(number);
            out.writeInt(type);
            out.writeInt(name.length);
            out.write(name);
            out.writeBoolean(false); // no watch
        });
        ByteBuffer answer = receive();
        if (answer.remaining() < 16 || answer.getInt() != number) {
            throw new IOException("is not a ZooKeeper server");
        }
        answer.getLong(); // the last change
        int error = answer.getInt();
        if (error == NO_NODE) {
            return Optional.empty();
        }
        if (error != 0) {
            throw new IOException("rejected " + path + " with ZooKeeper error " + error);
        }
        return Optional.of(answer);
    }

    private static String text(ByteBuffer from) throws IOException {
        int length = from.getInt();
        if (length > from.remaining()) {
            throw new IOException("closed the connection");
        }
        byte[] bytes = new byte[Math.max(0, length)]; // -1 stands for none
        from.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        try (socket) {
            send(out -> {
                out.writeInt(++lastRequest);
                out.writeInt(CLOSE_SESSION);
            });
        }
    }
}
