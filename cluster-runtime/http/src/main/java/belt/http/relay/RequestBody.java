package belt.http.relay;

import belt.http.server.BodySource;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/// The body of a forwarded request: none, a replacement held in memory, or the client's as it arrives. A long one is
/// copied on its own thread, so that an early response or a build's output is not delayed.
final class RequestBody {
    private static final long INLINE_LIMIT_BYTES = 64 << 10;

    private final Request request;
    private final @Nullable ByteBuffer replacement;
    private final long length;
    private final boolean chunked;
    private @Nullable Thread pump;

    /// @param replacement sent instead of the client's body, which has been read already; or null
    RequestBody(Request request, @Nullable ByteBuffer replacement) {
        this.request = request;
        this.replacement = replacement;
        HttpFields headers = request.getHeaders();
        this.chunked =
                replacement == null && headers.contains(HttpHeader.TRANSFER_ENCODING, "chunked");
        this.length =
                replacement != null
                        ? replacement.remaining()
                        : headers.getLongField(HttpHeader.CONTENT_LENGTH);
    }

    boolean isEmpty() {
        return !chunked && length <= 0;
    }

    /// Adds the Content-Length or Transfer-Encoding header.
    void announce(RequestHead head) {
        if (chunked) {
            head.header("Transfer-Encoding", "chunked");
        } else if (length >= 0) {
            head.header("Content-Length", Long.toString(length));
        }
    }

    /// Sends the body; a long one is copied in the background.
    ///
    /// @param atEnd runs once the whole body has been sent
    void send(Call to, Runnable atEnd) throws IOException, InterruptedException {
        if (replacement != null) {
            to.send(replacement.duplicate());
            atEnd.run();
        } else if (isEmpty()) {
            atEnd.run();
        } else if (!chunked && length <= INLINE_LIMIT_BYTES) {
            copy(to);
            atEnd.run();
        } else {
            pump = Thread.ofVirtual().name("http-body").start(() -> pump(to, atEnd));
        }
    }

    /// Stops the background copy; called once the response is complete, or the connection is abandoned.
    void stop() throws InterruptedException {
        Thread running = pump;
        if (running != null) {
            running.interrupt();
            running.join();
        }
    }

    private void pump(Call to, Runnable atEnd) {
        try {
            copy(to);
            atEnd.run();
        } catch (IOException e) {
            // The server may respond without reading the whole body, which its response indicates;
            // but a client's aborted body must not look complete.
            if (!(e instanceof ServerStoppedReading)) {
                to.abandon();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static final class ServerStoppedReading extends IOException {
        ServerStoppedReading(IOException cause) {
            super("the server stopped reading", cause);
        }
    }

    private void copy(Call to) throws IOException, InterruptedException {
        BodySource source = new BodySource(request);
        boolean last = false;
        while (!last) {
            Content.Chunk chunk = source.next();
            try {
                last = chunk.isLast();
                to.send(chunk.getByteBuffer());
                if (last) {
                    to.endBody();
                }
            } catch (IOException e) {
                throw new ServerStoppedReading(e);
            } finally {
                chunk.release();
            }
        }
    }
}
