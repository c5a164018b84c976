package belt.http.relay;

import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentLengthStrategy;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.DefaultContentLengthStrategy;
import org.apache.hc.core5.http.impl.io.ChunkedInputStream;
import org.apache.hc.core5.http.impl.io.ChunkedOutputStream;
import org.apache.hc.core5.http.impl.io.ContentLengthInputStream;
import org.apache.hc.core5.http.impl.io.DefaultHttpRequestWriter;
import org.apache.hc.core5.http.impl.io.DefaultHttpResponseParser;
import org.apache.hc.core5.http.impl.io.IdentityInputStream;
import org.apache.hc.core5.http.impl.io.SessionInputBufferImpl;
import org.apache.hc.core5.http.impl.io.SessionOutputBufferImpl;
import org.apache.hc.core5.http.message.MessageSupport;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.util.CharArrayBuffer;
import org.eclipse.jetty.util.BufferUtil;
import org.jspecify.annotations.Nullable;

/// One request and its response on an {@link Upstream}. Blocking; one thread may send the body while another reads the
/// response. It uses httpcore5's codecs without its connection, which needs a TCP socket and hides the bytes that follow
/// the head of a hijacked response.
final class Call {
    /// Receives a part of the body; the buffer is only valid during the call.
    @FunctionalInterface
    interface Part {
        void accept(ByteBuffer bytes) throws IOException;
    }

    private static final Http1Config LIMITS =
            Http1Config.custom().setMaxLineLength(256 << 10).setMaxHeaderCount(256).build();

    /// Small, because a node has many clients that follow a silent log.
    private static final int BUFFER_BYTES = 2048;

    private static final int BULK_BYTES = 32_768;

    private final Upstream upstream;
    private final ClassicHttpRequest request;
    private final InputStream in;
    private final SessionInputBufferImpl input =
            new SessionInputBufferImpl(BUFFER_BYTES, LIMITS.getMaxLineLength());
    private @Nullable ChunkedOutputStream chunks;
    private boolean ended;

    Call(Upstream upstream, RequestHead head) {
        this.upstream = upstream;
        this.request = head.message();
        this.in =
                new FilterInputStream(Channels.newInputStream(upstream)) {
                    @Override
                    public int read(byte[] into, int offset, int length) throws IOException {
                        int count = super.read(into, offset, length);
                        ended = count < 0;
                        return count;
                    }
                };
    }

    void sendHead() throws IOException {
        OutputStream out = Channels.newOutputStream(upstream);
        var output =
                new SessionOutputBufferImpl(BUFFER_BYTES) {
                    // HttpCore would replace the bytes 0x80 to 0x9f, which occur in a header of
                    // UTF-8.
                    @Override
                    public void writeLine(CharArrayBuffer line, OutputStream to)
                            throws IOException {
                        write((line + "\r\n").getBytes(StandardCharsets.ISO_8859_1), to);
                    }
                };
        try {
            new DefaultHttpRequestWriter().write(request, output, out);
        } catch (HttpException e) {
            throw new IOException("the request is malformed: " + e.getMessage(), e);
        }
        output.flush(out);
        if (request.containsHeader(HttpHeaders.TRANSFER_ENCODING)) {
            chunks = new ChunkedOutputStream(output, out, BUFFER_BYTES);
        }
    }

    /// Sends a part of the request's body at once.
    void send(ByteBuffer part) throws IOException {
        if (chunks == null) {
            upstream.write(part);
        } else {
            chunks.write(BufferUtil.toArray(part));
            chunks.flush();
        }
    }

    /// Marks the body as complete. Without this call the server sees that it broke off.
    void endBody() throws IOException {
        if (chunks != null) {
            chunks.close(); // the connection stays open
        }
    }

    void abandon() {
        upstream.abandon();
    }

    /// Reads up to the end of the head; interim responses are skipped.
    ///
    /// @throws IOException if the connection ends before; {@link #anyByte} then tells whether it was stale
    HttpResponse readHead() throws IOException {
        var parser = new DefaultHttpResponseParser(LIMITS);
        while (true) {
            ClassicHttpResponse response;
            try {
                response = parser.parse(input, in);
            } catch (HttpException e) {
                throw malformed(e);
            }
            if (response == null
                    || ended) { // the parser takes the end of the input for the end of the head
                throw new IOException(
                        "the server closed the connection before the response was complete");
            }
            if (response.getCode() >= HttpStatus.SC_OK
                    || response.getCode() == HttpStatus.SC_SWITCHING_PROTOCOLS) {
                return response;
            }
        }
    }

    /// Passes on the body as it arrives, to its end.
    ///
    /// @throws IOException if it breaks off, or from the receiver
    void readBody(HttpResponse response, Part to) throws IOException {
        InputStream body = body(response); // never closed: that would read the rest
        byte[] part = new byte[BUFFER_BYTES];
        for (int count = body.read(part); count >= 0; count = body.read(part)) {
            to.accept(ByteBuffer.wrap(part, 0, count));
            if (count == part.length && count < BULK_BYTES) {
                part = new byte[BULK_BYTES];
            }
        }
    }

    /// Passes on each complete line of the body as it arrives.
    ///
    /// @return what follows the last line feed
    byte[] readLines(HttpResponse response, Engine.Line each) throws IOException {
        var line = new ByteArrayOutputStream();
        readBody(
                response,
                part -> {
                    while (part.hasRemaining()) {
                        byte next = part.get();
                        line.write(next);
                        if (next == '\n') {
                            each.accept(line.toByteArray());
                            line.reset();
                        }
                    }
                });
        return line.toByteArray();
    }

    private InputStream body(HttpResponse response) throws IOException {
        if (!MessageSupport.canResponseHaveBody(request.getMethod(), response)) {
            return InputStream.nullInputStream();
        }
        long length;
        try {
            length = DefaultContentLengthStrategy.INSTANCE.determineLength(response);
        } catch (HttpException e) {
            throw malformed(e);
        }
        if (length == ContentLengthStrategy.CHUNKED) {
            return new ChunkedInputStream(input, in, LIMITS);
        }
        return length < 0
                ? new IdentityInputStream(input, in)
                : new ContentLengthInputStream(input, in, length);
    }

    private static IOException malformed(HttpException cause) {
        return new IOException("the server's response is malformed: " + cause.getMessage(), cause);
    }

    /// What has arrived after the head of a hijacked response.
    ByteBuffer takeRest() throws IOException {
        byte[] rest = new byte[input.length()];
        int count = rest.length == 0 ? 0 : input.read(rest, in);
        return ByteBuffer.wrap(rest, 0, count);
    }

    boolean anyByte() {
        return input.getMetrics().getBytesTransferred() > 0;
    }

    /// Whether the connection can be reused once the body has been read.
    boolean reusable(HttpResponse response) {
        return !input.hasBufferedData()
                && DefaultConnectionReuseStrategy.INSTANCE.keepAlive(
                        request, response, HttpCoreContext.create());
    }
}
