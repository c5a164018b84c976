package belt.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.link.Connection;
import belt.client.link.Link;
import belt.client.link.Patience;
import belt.client.link.Upload;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The bytes of requests and responses.
class ConnectionTest {
    private static final Patience WAITS = Patience.of(Duration.ofMinutes(1), Duration.ofMinutes(1));
    private static final String CHUNKED = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";
    private static final Upload DATA = out -> out.write("data".getBytes(ISO_8859_1));

    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();

    private record RecordedLink(InputStream input, OutputStream output) implements Link {
        @Override
        public void shutdownOutput() {}

        @Override
        public void limitReads(Duration timeout) {}

        @Override
        public void close() {}
    }

    private Connection receiving(String text) {
        return new Connection(
                new RecordedLink(new ByteArrayInputStream(text.getBytes(ISO_8859_1)), sent));
    }

    private static Connection.Answer ask(Connection connection, String method) throws IOException {
        return connection.exchange(method, "/a?b=%2F", "node1", new byte[0], WAITS, Map.of());
    }

    @Test
    void responsesWithoutABodyLeaveTheConnectionUsable() throws IOException {
        String head = "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n";
        String empty = "HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 204 No Content\r\n\r\n";
        Connection connection = receiving(head + empty + "HTTP/1.1 200 OK\r\n\r\nrest");
        for (String method : new String[] {"HEAD", "POST"}) {
            Connection.Answer answer = ask(connection, method);
            assertThat(answer.readBody()).isEmpty();
            assertThat(answer.reusable()).isTrue();
        }
        Connection.Answer last = ask(connection, "GET");
        assertThat(last.body()).hasContent("rest");
        assertThat(last.framed()).isFalse();
        assertThat(last.reusable()).isFalse();
        assertThat(sent.toString(ISO_8859_1))
                .startsWith("HEAD /a?b=%2F HTTP/1.1\r\nHost: node1\r\n");
    }

    /// Reading further would fail here, and would block on a log that is followed.
    @Test
    void aReaderThatHasItsDataDoesNotWaitForTheNextChunk() throws IOException {
        try (InputStream body = ask(receiving(CHUNKED + "2\r\nab"), "GET").body()) {
            assertThat(body.readNBytes(2)).asString(ISO_8859_1).isEqualTo("ab");
            assertThat(body.read(new byte[0])).isZero();
        }
    }

    @Test
    void anUploadEndsWithTheLastChunk() throws IOException {
        receiving(CHUNKED).upload("/a", "node1", DATA, WAITS, Map.of());
        assertThat(sent.toString(ISO_8859_1)).endsWith("\r\n\r\n4\r\ndata\r\n0\r\n\r\n");
    }

    @Test
    void aFailedUploadStaysIncomplete() {
        Upload failing =
                out -> {
                    DATA.writeTo(out);
                    out.flush();
                    throw new IOException("unreadable");
                };
        assertThatThrownBy(() -> receiving(CHUNKED).upload("/a", "node1", failing, WAITS, Map.of()))
                .hasMessage("unreadable");
        assertThat(sent.toString(ISO_8859_1)).endsWith("4\r\ndata\r\n");
    }

    @Test
    void aRefusedUploadIsNotSent() throws IOException {
        Connection connection = receiving("HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n");
        assertThat(connection.upload("/a", "node1", DATA, WAITS, Map.of()).status()).isEqualTo(403);
        assertThat(sent.toString(ISO_8859_1)).doesNotContain("data");
    }

    @Test
    void anotherProtocolIsAnInvalidResponse() {
        assertThatThrownBy(() -> ask(receiving("SSH-2.0-OpenSSH_9.2\r\n"), "GET"))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("invalid HTTP response");
    }
}
