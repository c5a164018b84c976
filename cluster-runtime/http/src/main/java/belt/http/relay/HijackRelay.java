package belt.http.relay;

import belt.core.OutputEnd;
import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.jetty.io.AbstractConnection;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.util.Blocker;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A client connection after the engine has hijacked it: two copy loops, each of which ends by half-closing the other
/// side. Works the same for decrypted TLS and for a Unix socket.
final class HijackRelay extends AbstractConnection implements Connection.UpgradeTo {
    private static final Logger LOG = LoggerFactory.getLogger(HijackRelay.class);
    private static final int BUFFER_BYTES = 32_768;

    /// What the connection carries.
    enum Content {
        /// Any protocol, which has to detect truncation itself.
        BYTES,
        /// The streams of a process. A TCP connection that closes before the end of the output is reset, so that Docker's clients fail.
        PROCESS,
        /// As {@link #PROCESS}, followed by the frame of {@link OutputEnd}.
        CONFIRMED_PROCESS
    }

    /// Provides the payload of the frame of {@link OutputEnd}, once the output has ended.
    @FunctionalInterface
    interface Ending {
        Ending EMPTY = () -> new byte[0];

        /// @throws IOException resets the connection instead
        byte[] payload() throws IOException, InterruptedException;
    }

    private final Content content;
    private final Ending ending;
    private final Upstream engine;
    private final ByteBuffer early;
    private final AtomicInteger openDirections = new AtomicInteger(2);
    private final Semaphore readable = new Semaphore(0);
    private volatile @Nullable Throwable readFailure;
    private volatile boolean outputEnded;
    private @Nullable ByteBuffer behindHead;

    /// @param early data that the engine sent after its response head
    HijackRelay(
            EndPoint client,
            Executor executor,
            Upstream engine,
            ByteBuffer early,
            Content content,
            Ending ending) {
        super(client, executor);
        this.ending = ending;
        this.content = content;
        this.engine = engine;
        this.early = early;
    }

    @Override
    public void onUpgradeTo(ByteBuffer bytes) { // called before onOpen
        if (bytes != null && bytes.hasRemaining()) {
            behindHead = ByteBuffer.wrap(BufferUtil.toArray(bytes));
        }
    }

    @Override
    public void onOpen() {
        super.onOpen();
        getEndPoint().setIdleTimeout(0);
        resetOnClose(true);
        Thread.ofVirtual().name("hijack-in").start(this::copyIn);
        Thread.ofVirtual().name("hijack-out").start(this::copyOut);
    }

    @Override
    public void onFillable() {
        // reading happens on a thread of this class
    }

    @Override
    public boolean onIdleExpired(TimeoutException timeout) {
        return false;
    }

    @Override
    public void onClose(@Nullable Throwable cause) {
        super.onClose(cause);
        if (outputEnded) {
            // Jetty closes at the client's FIN, before its last TLS records have been passed on.
            readable.release();
        } else {
            engine.abandon();
        }
    }

    /// Jetty also calls this when the server stops. Closing the TLS layer would send `close_notify`, which signals a regular end.
    @Override
    public void close() {
        if (content != Content.BYTES && !outputEnded) {
            transport().close();
        }
        super.close();
    }

    private EndPoint transport() {
        return getEndPoint() instanceof EndPoint.Wrapper tls ? tls.unwrap() : getEndPoint();
    }

    /// The kernel applies this even if beltd is killed. Unix sockets ignore it.
    private void resetOnClose(boolean reset) {
        if (content != Content.BYTES
                && transport().getTransport() instanceof SocketChannel channel) {
            try {
                channel.setOption(StandardSocketOptions.SO_LINGER, reset ? 0 : -1);
            } catch (IOException e) {
                LOG.debug("hijacked stream is closed already", e);
            }
        }
    }

    private void copyIn() {
        try {
            boolean accepted = behindHead == null || passOn(behindHead);
            ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
            while (fill(buffer)) {
                accepted = accepted && passOn(buffer);
            }
            if (accepted) {
                engine.shutdownOutput();
            }
            end(null);
        } catch (IOException e) {
            end(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            end(e);
        }
    }

    /// @return false if the process takes no more input. The rest of its output must still reach the client
    private boolean passOn(ByteBuffer input) throws IOException {
        try {
            engine.write(input);
            return true;
        } catch (IOException e) {
            if (content == Content.BYTES) {
                throw e;
            }
            return false;
        }
    }

    private boolean fill(ByteBuffer buffer) throws IOException, InterruptedException {
        while (true) {
            BufferUtil.clear(buffer);
            int count = getEndPoint().fill(buffer);
            if (count != 0) {
                return count > 0;
            }
            getEndPoint().fillInterested(new Wake());
            readable.acquire();
            if (readFailure != null) {
                throw new IOException(readFailure);
            }
        }
    }

    private final class Wake implements Callback {
        @Override
        public void succeeded() {
            readable.release();
        }

        @Override
        public void failed(Throwable cause) {
            readFailure = cause;
            readable.release();
        }

        @Override
        public InvocationType getInvocationType() {
            return InvocationType.NON_BLOCKING;
        }
    }

    private void copyOut() {
        try {
            write(early);
            ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
            while (true) {
                buffer.clear();
                if (engine.read(buffer) < 0) {
                    break;
                }
                buffer.flip();
                write(buffer);
            }
            if (content == Content.CONFIRMED_PROCESS) {
                byte[] payload = ending.payload();
                write(
                        ByteBuffer.allocate(8 + payload.length)
                                .put(0, OutputEnd.STREAM)
                                .putInt(4, payload.length)
                                .put(8, payload));
            }
            resetOnClose(false);
            outputEnded = true;
            getEndPoint().shutdownOutput();
            end(null);
        } catch (IOException e) {
            end(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            end(e);
        }
    }

    private void write(ByteBuffer bytes) throws IOException {
        if (bytes.hasRemaining()) {
            try (Blocker.Callback blocker = Blocker.callback()) {
                getEndPoint().write(blocker, bytes);
                blocker.block();
            }
        }
    }

    private void end(@Nullable Throwable cause) {
        if (cause != null) {
            LOG.debug("hijacked stream aborted", cause);
        }
        if (openDirections.decrementAndGet() == 0 || cause != null) {
            engine.abandon();
            close();
        }
    }
}
