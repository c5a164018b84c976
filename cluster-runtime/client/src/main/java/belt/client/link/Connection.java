package belt.client.link;

import belt.core.OutputEnd;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/// One connection with the part of HTTP/1.1 that the Docker API uses: bodies with a length, chunked ones, and ones
/// that end with the connection. Used by one request at a time.
public final class Connection implements AutoCloseable {
    /// A response.
    ///
    /// @param headers names in lower case
    /// @param body must be read to its end before the connection is used again
    public record Answer(int status, Map<String, String> headers, InputStream body) {
        public String header(String name) {
            return headers.getOrDefault(name, "");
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

        public boolean reusable() {
            return framed() && !header("connection").equalsIgnoreCase("close");
        }

        /// Whether the end of the body can be distinguished from a lost connection.
        public boolean framed() {
            return headers.containsKey("content-length") || chunked();
        }

        boolean chunked() {
            return header("transfer-encoding").toLowerCase(Locale.ROOT).contains("chunked");
        }
    }

    private static final int MAX_LINE = 64 << 10;
    private static final int UPLOAD_BYTES = 64 << 10;

    private final Link link;
    private final InputStream in;

    /// Of the present request; null between two.
    private @Nullable Patience patience;

    public Connection(Link link) {
        this.link = link;
        this.in = new BufferedInputStream(new PatientInput(link.input()), 16384);
    }

    /// Continues reads that time out. The buffer above it reads only blocks.
    private final class PatientInput extends FilterInputStream {
        PatientInput(InputStream raw) {
            super(raw);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            Patience.Read read = () -> super.read(bytes, offset, length);
            return patience == null ? read.run() : patience.await(link, read);
        }
    }

    /// Sends a request and reads the response's head.
    public Answer exchange(String method, String path, String host, byte[] body, Patience waits)
            throws IOException {
        return exchange(method, path, host, body, waits, "");
    }

    /// Like the above, with additional header lines, each with its line end.
    public Answer exchange(
            String method, String path, String host, byte[] body, Patience waits, String more)
            throws IOException {
        var head = new StringBuilder(200);
        head.append(method).append(' ').append(path).append(" HTTP/1.1\r\nHost: ").append(host);
        head.append("\r\nUser-Agent: belt/2\r\nAccept: */*\r\n");
        if (body.length > 0) {
            head.append("Content-Type: application/json\r\n");
        }
        if (body.length > 0 || method.equals("POST")) {
            head.append("Content-Length: ").append(body.length).append("\r\n");
        }
        head.append(more).append("\r\n");
        var message = new ByteArrayOutputStream();
        message.write(head.toString().getBytes(StandardCharsets.US_ASCII));
        message.write(body);
        patience = waits;
        link.limitReads(waits.connect());
        link.output().write(message.toByteArray());
        link.output().flush();
        return answer(method);
    }

    /// Sends a `POST` with a body of any length, and reads the response's head.
    ///
    /// @param more header lines, each with its line end
    public Answer upload(String path, String host, Upload body, Patience waits, String more)
            throws IOException {
        OutputStream out = beginUpload("POST " + path, host, waits, more);
        // the head comes at once, so a refusal costs no upload
        Answer answer = answer("POST");
        if (answer.status() < 300) {
            writeChunks(out, body);
        }
        return answer;
    }

    /// Sends a `PUT` with a body of any length to a route that responds after it has read the body.
    public Answer put(String path, String host, Upload body, Patience waits) throws IOException {
        try {
            writeChunks(beginUpload("PUT " + path, host, waits, ""), body);
        } catch (IOException e) {
            // A server that rejects the request closes the connection, but may have sent its
            // reason.
            Answer early = answer("PUT");
            if (early.status() < 300) {
                throw e;
            }
            return early;
        }
        return answer("PUT");
    }

    private OutputStream beginUpload(String request, String host, Patience waits, String more)
            throws IOException {
        patience = waits;
        link.limitReads(waits.connect());
        var out = new BufferedOutputStream(link.output(), UPLOAD_BYTES);
        out.write(
                ascii(
                        request
                                + " HTTP/1.1\r\nHost: "
                                + host
                                + "\r\nUser-Agent: belt/2\r\nContent-Type: application/x-tar\r\nTransfer-Encoding: chunked\r\n"
                                + more
                                + "\r\n"));
        out.flush();
        return out;
    }

    private static void writeChunks(OutputStream out, Upload body) throws IOException {
        var chunks = new BufferedOutputStream(new ChunkWriter(out), UPLOAD_BYTES);
        body.writeTo(chunks);
        chunks.flush();
        out.write(ascii("0\r\n\r\n"));
        out.flush();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    /// Makes a chunk of each write.
    private static final class ChunkWriter extends FilterOutputStream {
        ChunkWriter(OutputStream out) {
            super(out);
        }

        @Override
        public void write(int oneByte) throws IOException {
            write(new byte[] {(byte) oneByte}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (length > 0) {
                out.write(ascii(Integer.toHexString(length) + "\r\n"));
                out.write(bytes, offset, length);
                out.write(ascii("\r\n"));
            }
        }
    }

    /// Whether the server has closed the connection since the last response. No other data is expected then.
    public boolean hasEnded() {
        patience = null;
        try {
            link.limitReads(Duration.ofMillis(1));
            in.read();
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
        return new TcpTunnel(in, link, !answer.header(OutputEnd.HEADER).isEmpty());
    }

    private Answer answer(String method) throws IOException {
        String[] words = line(in).split(" ", 3);
        if (words.length < 2 || !words[0].startsWith("HTTP/1.")) {
            throw new IOException("invalid HTTP response");
        }
        int status = number(words[1], 10);
        var headers = new LinkedHashMap<String, String>();
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
            int colon = line.indexOf(':');
            if (colon > 0) {
                headers.put(
                        line.substring(0, colon).strip().toLowerCase(Locale.ROOT),
                        line.substring(colon + 1).strip());
            }
        }
        if (status == 100) {
            return answer(method);
        }
        if (method.equals("HEAD") || status == 204 || status == 304) {
            headers.put("content-length", "0");
            return new Answer(status, headers, InputStream.nullInputStream());
        }
        var plain = new Answer(status, headers, in);
        if (plain.chunked()) {
            return new Answer(status, headers, new Chunks(in));
        }
        String length = plain.header("content-length");
        return length.isEmpty()
                ? plain
                : new Answer(status, headers, new Limited(in, number(length, 10)));
    }

    static int number(String text, int radix) throws IOException {
        try {
            return Integer.parseInt(text, radix);
        } catch (NumberFormatException e) {
            throw new IOException("invalid HTTP response: '" + text + "' is not a number", e);
        }
    }

    static String line(InputStream in) throws IOException {
        var line = new ByteArrayOutputStream(80);
        for (int c = in.read(); c != '\n'; c = in.read()) {
            if (c < 0 || line.size() > MAX_LINE) {
                throw new EOFException("the connection was closed");
            }
            if (c != '\r') {
                line.write(c);
            }
        }
        return line.toString(StandardCharsets.ISO_8859_1);
    }

    @Override
    public void close() {
        link.close();
    }
}
