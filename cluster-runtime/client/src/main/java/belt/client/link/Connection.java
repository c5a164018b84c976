package belt.client.link;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.zip.InflaterInputStream;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ContentLengthStrategy;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpResponse;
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
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.message.MessageSupport;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.jspecify.annotations.Nullable;

/// HTTP/1.1 on a {@link Link}, through HttpCore's parser and streams. Its connection class is not used, because that needs a
/// `Socket` and cannot hand over an upgraded connection. Used by one request at a time.
public final class Connection implements AutoCloseable {
    /// A response.
    ///
    /// @param body must be read to its end before the connection is used again
    /// @param framed whether the end of the body can be distinguished from a lost connection
    /// @param reusable whether another request may follow
    public record Answer(HttpResponse head, InputStream body, boolean framed, boolean reusable) {
        public int status() {
            return head.getCode();
        }

        /// Empty if the header is missing.
        public String header(String name) {
            Header header = head.getLastHeader(name);
            return header == null ? "" : header.getValue();
        }

        /// Reads the whole body, and decompresses it if necessary.
        public byte[] readBody() throws IOException {
            byte[] bytes = body.readAllBytes();
            if (!header("content-encoding").equals("deflate")) {
                return bytes;
            }
            try (var plain = new InflaterInputStream(new ByteArrayInputStream(bytes))) {
                return plain.readAllBytes();
            }
        }
    }

    private static final int BUFFER_BYTES = 16 << 10;
    private static final int UPLOAD_BYTES = 64 << 10;
    private static final int MAX_LINE = 64 << 10;

    private final Link link;
    private final SessionInputBufferImpl received =
            new SessionInputBufferImpl(BUFFER_BYTES, MAX_LINE);
    private final SessionOutputBufferImpl unsent = new SessionOutputBufferImpl(BUFFER_BYTES);

    /// The link's input inside a message, where its end is an error. HttpCore would accept a truncated head.
    private final InputStream midMessage;

    /// The link's input where its end ends the body.
    private final InputStream openEnded;

    /// Of the present request; null between two.
    private @Nullable Patience patience;

    public Connection(Link link) {
        this.link = link;
        this.midMessage = new PatientInput(link.input(), false);
        this.openEnded = new PatientInput(link.input(), true);
    }

    /// Continues reads that time out. The buffer above it reads only blocks.
    private final class PatientInput extends FilterInputStream {
        private final boolean mayEnd;

        PatientInput(InputStream raw, boolean mayEnd) {
            super(raw);
            this.mayEnd = mayEnd;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            Patience.Read read = () -> super.read(bytes, offset, length);
            int count = patience == null ? read.run() : patience.await(link, read);
            if (count < 0 && !mayEnd) {
                throw new EOFException("the connection was closed");
            }
            return count;
        }
    }

    /// HttpCore's streams wait for data in an empty read, and read to their end when they are closed. This one does neither.
    private static final class Body extends FilterInputStream {
        Body(InputStream content) {
            super(content);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            return length == 0 ? 0 : super.read(bytes, offset, length);
        }

        @Override
        public void close() {}
    }

    /// Sends a request and reads the response's head.
    public Answer exchange(
            String method,
            String path,
            String host,
            byte[] body,
            Patience waits,
            Map<String, String> headers)
            throws IOException {
        ClassicHttpRequest request = request(method, path, host, headers);
        request.addHeader("Accept", "*/*");
        if (body.length > 0) {
            request.addHeader("Content-Type", "application/json");
        }
        if (body.length > 0 || method.equals("POST")) {
            request.addHeader("Content-Length", body.length);
        }
        send(request, body, waits);
        return answer(request);
    }

    /// Sends `GET` requests without waiting for their responses, which {@link #receive} returns in the same order.
    public void sendAll(List<String> paths, String host, Map<String, String> headers)
            throws IOException {
        for (String path : paths) {
            write(request("GET", path, host, headers));
        }
        unsent.flush(link.output());
    }

    /// Reads the head of the next response to {@link #sendAll}.
    public Answer receive(Patience waits) throws IOException {
        patience = waits;
        link.limitReads(waits.connect());
        return answer(new BasicClassicHttpRequest("GET", "/"));
    }

    /// Sends a `POST` with a body of any length, and reads the response's head.
    public Answer upload(
            String path, String host, Upload body, Patience waits, Map<String, String> headers)
            throws IOException {
        ClassicHttpRequest request = chunked(request("POST", path, host, headers));
        send(request, new byte[0], waits);
        // the head comes at once, so a refusal costs no upload
        Answer answer = answer(request);
        if (answer.status() < 300) {
            sendChunks(body);
        }
        return answer;
    }

    /// Sends a `PUT` with a body of any length to a route that responds after it has read the body.
    public Answer put(String path, String host, Upload body, Patience waits) throws IOException {
        ClassicHttpRequest request = chunked(request("PUT", path, host, Map.of()));
        try {
            send(request, new byte[0], waits);
            sendChunks(body);
        } catch (IOException e) {
            // A server that rejects the request closes the connection, but may have sent its
            // reason.
            Answer early = answer(request);
            if (early.status() < 300) {
                throw e;
            }
            return early;
        }
        return answer(request);
    }

    private static ClassicHttpRequest request(
            String method, String path, String host, Map<String, String> headers) {
        var request = new BasicClassicHttpRequest(method, null, null, path);
        request.addHeader("Host", host);
        request.addHeader("User-Agent", UserAgent.TEXT);
        headers.forEach(request::addHeader);
        return request;
    }

    private static ClassicHttpRequest chunked(ClassicHttpRequest request) {
        request.addHeader("Content-Type", "application/x-tar");
        request.addHeader("Transfer-Encoding", "chunked");
        return request;
    }

    private void send(ClassicHttpRequest request, byte[] body, Patience waits) throws IOException {
        patience = waits;
        link.limitReads(waits.connect());
        write(request);
        unsent.write(body, link.output());
        unsent.flush(link.output());
    }

    private void write(ClassicHttpRequest request) throws IOException {
        try {
            new DefaultHttpRequestWriter().write(request, unsent, link.output());
        } catch (HttpException e) {
            throw new IOException("invalid HTTP request: " + e.getMessage(), e);
        }
    }

    /// The last chunk is sent only after a complete body.
    private void sendChunks(Upload body) throws IOException {
        var out = new BufferedOutputStream(link.output(), UPLOAD_BYTES);
        var chunks = new ChunkedOutputStream(unsent, out, UPLOAD_BYTES);
        body.writeTo(chunks);
        chunks.close();
    }

    private Answer answer(ClassicHttpRequest request) throws IOException {
        try {
            var parser = new DefaultHttpResponseParser(Http1Config.DEFAULT);
            HttpResponse head;
            do {
                head = parser.parse(received, midMessage);
            } while (head.getCode() == 100);
            long length =
                    MessageSupport.canResponseHaveBody(request.getMethod(), head)
                            ? DefaultContentLengthStrategy.INSTANCE.determineLength(head)
                            : 0;
            return new Answer(
                    head,
                    body(length),
                    length != ContentLengthStrategy.UNDEFINED,
                    DefaultConnectionReuseStrategy.INSTANCE.keepAlive(
                            request, head, HttpCoreContext.create()));
        } catch (HttpException e) {
            throw new IOException("invalid HTTP response: " + e.getMessage(), e);
        }
    }

    private InputStream body(long length) {
        if (length == ContentLengthStrategy.CHUNKED) {
            return new Body(new ChunkedInputStream(received, midMessage));
        }
        return new Body(
                length == ContentLengthStrategy.UNDEFINED
                        ? new IdentityInputStream(received, openEnded)
                        : new ContentLengthInputStream(received, midMessage, length));
    }

    /// Whether the server has closed the connection since the last response. No other data is expected then.
    public boolean hasEnded() {
        patience = null;
        try {
            link.limitReads(Duration.ofMillis(1));
            received.read(openEnded);
            return true;
        } catch (SocketTimeoutException _) {
            return false;
        } catch (IOException _) {
            return true;
        }
    }

    /// Removes the read timeout for the body. Probes detect a lost connection instead.
    public void waitForEver() throws IOException {
        link.limitReads(Duration.ZERO);
        link.keepAlive(Duration.ofSeconds(30));
    }

    /// The byte stream that follows a response with status 101.
    public TcpTunnel upgraded(Answer answer) throws IOException {
        patience = null;
        waitForEver();
        return new TcpTunnel(body(ContentLengthStrategy.UNDEFINED), link);
    }

    @Override
    public void close() {
        link.close();
    }
}
