package belt.client.tls;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/// A session through {@link OpenSsl}. All I/O uses Java streams, so timeouts, interrupts and virtual threads work as usual.
/// `writing` keeps outgoing records in order, and the input stream's lock keeps incoming ones in order. A reader never writes.
public final class OpenSslSession implements TlsSession {
    /// OpenSSL rejected the server's certificate or messages, before the client sent any request.
    public static final class Rejected extends SSLHandshakeException {
        private Rejected(SSLException cause) {
            super(cause.getMessage(), cause);
        }
    }

    /// What carries the records.
    ///
    /// @param outputEnd shuts down the output
    /// @param owned is closed with the session
    private record Transport(
            InputStream input, OutputStream output, Closeable outputEnd, Closeable owned) {}

    private final OpenSslContext context;
    private final OpenSslEngine engine;
    private final Transport transport;
    private final ReentrantLock writing = new ReentrantLock();
    private final byte[] received = new byte[OpenSslEngine.MAX_BYTES];
    private final InputStream input = new Input();
    private final OutputStream output = new Output();

    private OpenSslSession(Transport transport, OpenSslContext context, String host)
            throws IOException {
        this.transport = transport;
        this.context = context;
        this.engine = new OpenSslEngine(context);
        engine.expect(host);
    }

    /// @param host the address that the server's certificate must contain
    public static TlsSession over(Socket socket, OpenSslContext context, String host)
            throws IOException {
        return new OpenSslSession(
                new Transport(
                        socket.getInputStream(),
                        socket.getOutputStream(),
                        socket::shutdownOutput,
                        socket),
                context,
                host);
    }

    @Override
    public TlsSession nest(String host) throws IOException {
        return new OpenSslSession(
                new Transport(input, output, this::shutdownOutput, this::close), context, host);
    }

    @Override
    public void handshake() throws IOException {
        while (!continueHandshake()) {
            send();
            if (!receive()) {
                throw new SSLHandshakeException("Remote host terminated the handshake");
            }
        }
        send();
    }

    private boolean continueHandshake() throws IOException {
        try {
            return engine.handshake();
        } catch (SSLException e) {
            try {
                send();
            } catch (IOException alertLost) {
                e.addSuppressed(alertLost);
            }
            throw new Rejected(e);
        }
    }

    private void send() throws IOException {
        transport.output().write(engine.takeRecords());
    }

    /// @return false at the end of the transport's input
    private boolean receive() throws IOException {
        int count = transport.input().read(received);
        if (count > 0) {
            engine.putRecords(received, count);
        }
        return count >= 0;
    }

    @Override
    public InputStream input() {
        return input;
    }

    @Override
    public OutputStream output() {
        return output;
    }

    @Override
    public void shutdownOutput() throws IOException {
        writing.lock();
        try {
            if (engine.closeOutput()) {
                send();
                transport.outputEnd().close();
            }
        } finally {
            writing.unlock();
        }
    }

    /// Omits `close_notify` if another thread is writing, because that thread may be blocked.
    @Override
    public void close() throws IOException {
        try (var _ = transport.owned()) {
            if (writing.tryLock()) {
                try {
                    shutdownOutput();
                } finally {
                    writing.unlock();
                }
            }
        } finally {
            engine.close();
        }
    }

    private final class Input extends InputStream {
        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        /// Like the JDK, treats a missing `close_notify` as the end of the input. Callers detect truncation by HTTP's framing, or by
        /// {@link belt.core.OutputEnd}.
        @Override
        public synchronized int read(byte[] bytes, int offset, int length) throws IOException {
            Objects.checkFromIndexSize(offset, length, bytes.length);
            if (length == 0) {
                return 0;
            }
            do {
                int count = engine.decrypt(bytes, offset, length);
                if (count != 0) {
                    return count;
                }
            } while (receive());
            return -1;
        }

        @Override
        public void close() throws IOException {
            OpenSslSession.this.close();
        }
    }

    private final class Output extends OutputStream {
        @Override
        public void write(int oneByte) throws IOException {
            write(new byte[] {(byte) oneByte}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            Objects.checkFromIndexSize(offset, length, bytes.length);
            writing.lock();
            try {
                for (int left = length; left > 0; left -= OpenSslEngine.MAX_BYTES) {
                    engine.encrypt(
                            bytes, offset + length - left, Math.min(left, OpenSslEngine.MAX_BYTES));
                    send();
                }
            } finally {
                writing.unlock();
            }
        }

        @Override
        public void close() throws IOException {
            OpenSslSession.this.close();
        }
    }
}
