package belt.http.relay;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.hc.core5.http.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallTest {
    private static final String OK = "HTTP/1.1 200 OK\r\n";

    /// A server that has sent everything and closed its side.
    private static final class Script implements Upstream {
        private final ByteBuffer response;
        private final StringBuilder request = new StringBuilder();

        Script(String response) {
            this.response = ISO_8859_1.encode(response);
        }

        @Override
        public int read(ByteBuffer into) {
            int count = Math.min(into.remaining(), response.remaining());
            into.put(response.slice(response.position(), count));
            response.position(response.position() + count);
            return count == 0 ? -1 : count;
        }

        @Override
        public int write(ByteBuffer from) {
            int count = from.remaining();
            request.append(ISO_8859_1.decode(from));
            return count;
        }

        @Override
        public void shutdownOutput() {}

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() {}
    }

    private static Call call(String method, String response) {
        return new Call(new Script(response), new RequestHead(method, "/"));
    }

    private static String body(Call call, HttpResponse head) throws IOException {
        var body = new StringBuilder();
        call.readBody(head, part -> body.append(ISO_8859_1.decode(part)));
        return body.toString();
    }

    @Test
    void sendsTheTargetAndHeadersAsTheyAreAndEachPartAtOnce() throws IOException {
        var server = new Script("");
        var head = new RequestHead("POST", "/a//b?f={\"x\":[1]}%2f").header("X-Name", "Ã\u0096");
        var call = new Call(server, head.header("Transfer-Encoding", "chunked"));
        call.sendHead();
        call.send(ByteBuffer.allocate(0));
        call.send(ISO_8859_1.encode("ab"));
        String sent =
                """
                POST /a//b?f={"x":[1]}%2f HTTP/1.1
                Host: docker
                X-Name: Ã\u0096
                Transfer-Encoding: chunked

                2
                ab
                """
                        .replace("\n", "\r\n");
        assertThat(server.request).hasToString(sent);
        call.endBody();
        assertThat(server.request).hasToString(sent + "0\r\n\r\n");
    }

    @Test
    void readsALongBodyAfterAnInterimResponseAndALongHeader() throws IOException {
        String text = "x".repeat(100_000);
        Call call =
                call(
                        "GET",
                        "HTTP/1.1 100 Continue\r\n\r\n"
                                + OK
                                + "X-Long: "
                                + text
                                + "\r\nContent-Length: 100000\r\n\r\n"
                                + text);
        HttpResponse head = call.readHead();
        assertThat(head.getFirstHeader("X-Long").getValue()).isEqualTo(text);
        assertThat(body(call, head)).isEqualTo(text);
        assertThat(call.reusable(head)).isTrue();
    }

    @Test
    void aResponseToHeadHasNoBody() throws IOException {
        Call call = call("HEAD", OK + "Content-Length: 5\r\n\r\n");
        HttpResponse head = call.readHead();
        assertThat(body(call, head)).isEmpty();
        assertThat(call.reusable(head)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\r\nab",
                "Connection: close\r\nContent-Length: 2\r\n\r\nab",
                "Content-Length: 2\r\n\r\nabc"
            })
    void doesNotReuseAConnectionThatEndsOrHasMoreData(String rest) throws IOException {
        Call call = call("GET", OK + rest);
        HttpResponse head = call.readHead();
        assertThat(body(call, head)).isEqualTo("ab");
        assertThat(call.reusable(head)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: 3\r\n\r\nab",
                "Transfer-Encoding: chunked\r\n\r\n2\r\nab\r\n"
            })
    void aResponseThatBreaksOffAnywhereFails(String rest) {
        String whole = OK + rest;
        for (int length = 0; length <= whole.length(); length++) {
            Call call = call("GET", whole.substring(0, length));
            assertThatThrownBy(() -> body(call, call.readHead()), "after %d bytes", length)
                    .isInstanceOf(IOException.class);
            assertThat(call.anyByte()).isEqualTo(length > 0);
        }
    }

    @Test
    void keepsWhatFollowsTheHeadOfAHijackedResponse() throws IOException {
        Call call = call("POST", "HTTP/1.1 101 UPGRADED\r\nUpgrade: tcp\r\n\r\n\nearly");
        assertThat(call.readHead().getCode()).isEqualTo(101);
        assertThat(ISO_8859_1.decode(call.takeRest()).toString()).isEqualTo("\nearly");
    }
}
