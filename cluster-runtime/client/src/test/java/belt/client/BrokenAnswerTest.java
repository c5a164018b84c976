package belt.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import belt.client.ScriptedNode.Answer;
import belt.core.BeltException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Managers that are killed or hang, and servers that are not managers.
@Tag("slow")
class BrokenAnswerTest {
    private static final String NODE =
            "{\"ID\":\"n1\",\"Version\":{\"Index\":1},\"Spec\":{\"Role\":\"worker\"}}";

    @TempDir private Path folder;

    private static void fails(ThrowingCallable call, ClientProblem code, String message) {
        BeltException problem = catchThrowableOfType(BeltException.class, call);
        assertThat(problem).isNotNull().hasMessageContaining(message);
        assertThat(problem.code()).isEqualTo(code);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "HTTP/1.1 200 OK\r\nContent-Le",
                "HTTP/1.1 200 OK\r\nContent-Length: 0",
                "HTTP/1.1 200 OK\r\nContent-Length: 50\r\n\r\n[]",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n[]",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n[]\r\n"
            })
    void halfAnAnswerIsNone(String text) throws Exception {
        try (ScriptedNode node = ScriptedNode.start(folder, _ -> Answer.last(text));
                ClusterClient client = node.client()) {
            fails(client.nodes()::list, ClientProblem.CONNECTION_LOST, "the connection was closed");
        }
    }

    /// The change may have been made already.
    @ParameterizedTest
    @ValueSource(strings = {"", "HTTP/1.1 200 OK\r\nContent-Length: 50\r\n\r\n{"})
    void aChangeIsNotSentTwice(String text) throws Exception {
        try (ScriptedNode node =
                        ScriptedNode.start(
                                folder,
                                request ->
                                        request.startsWith("GET")
                                                ? Answer.of(200, NODE)
                                                : Answer.last(text));
                ClusterClient client = node.client()) {
            fails(
                    () -> client.nodes().change("n1", spec -> spec),
                    ClientProblem.CONNECTION_LOST,
                    "the connection was closed");
            assertThat(node.requests())
                    .containsExactly(
                            "GET /nodes/n1",
                            "POST /nodes/n1/update?version=1 {\"Role\":\"worker\",\"BeltComplete\":true}");
        }
    }

    /// Managers close idle connections.
    @Test
    void whatFollowsAPauseGoesOverAnotherConnection() throws Exception {
        String nothing = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n[]";
        try (ScriptedNode node = ScriptedNode.start(folder, _ -> Answer.last(nothing));
                ClusterClient client = node.client()) {
            assertThat(client.nodes().list()).isEmpty();
            node.awaitClosed();
            client.nodes().remove("n1", false);
            node.awaitClosed();
            assertThat(client.nodes().list()).isEmpty();
            assertThat(node.requests())
                    .containsExactly(
                            "GET /nodes?compact=2", "DELETE /nodes/n1", "GET /nodes?compact=2");
        }
    }

    /// One timeout is long enough, also on a reused connection.
    @Test
    void aNodeThatHangsIsGivenUp() throws Exception {
        try (ScriptedNode node =
                        ScriptedNode.start(
                                folder,
                                request ->
                                        request.endsWith("_ping")
                                                ? Answer.of(200, "OK")
                                                : Answer.never());
                Wire wire = node.wire(Duration.ofSeconds(5))) {
            wire.ask("GET", "/_ping", new byte[0]);
            fails(
                    () -> wire.ask("GET", "/nodes", new byte[0]),
                    ClientProblem.CONNECTION_LOST,
                    "no response within ");
            assertThat(node.requests()).containsExactly("GET /_ping", "GET /nodes");
        }
    }

    /// Its kernel accepts connections, its daemon does not.
    @Test
    void aNodeThatHangsBeforeTheHandshakeIsUnreachable() throws Exception {
        try (TestNode node = TestNode.listen(folder);
                ClusterClient client = node.client(Duration.ofMillis(300))) {
            fails(client::ping, ClientProblem.UNREACHABLE, "no response within ");
        }
    }

    @Test
    void nobodyListens() throws Exception {
        TestNode node = TestNode.listen(folder);
        node.close();
        try (ClusterClient client = node.client(Duration.ofMinutes(1))) {
            fails(client::ping, ClientProblem.UNREACHABLE, client.place() + ": connection refused");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"<html>Sign in</html>", "", "{\"ID\":", "{}"})
    void whatIsNoListIsSaidToBeNone(String body) throws Exception {
        try (ScriptedNode node = ScriptedNode.start(folder, _ -> Answer.of(200, body));
                ClusterClient client = node.client()) {
            fails(
                    client.nodes()::list,
                    ClientProblem.NOT_UNDERSTOOD,
                    client.place() + " returned an invalid response");
        }
    }

    /// No manager redirects. A server that does has changed nothing.
    @Test
    void aRedirectIsNoSuccess() throws Exception {
        try (ScriptedNode node = ScriptedNode.start(folder, _ -> Answer.of(307, ""));
                ClusterClient client = node.client()) {
            fails(
                    () -> client.nodes().remove("n1", false),
                    ClientProblem.FAILED,
                    "returned status 307");
        }
    }

    /// The connection is reused after an error response.
    @Test
    void aRefusalEndsNoConnection() throws Exception {
        String silent = "rpc error: code = Unavailable desc = the leader at 10.0.0.1 is silent";
        try (ScriptedNode node =
                        ScriptedNode.start(
                                folder,
                                request ->
                                        request.equals("GET /nodes")
                                                ? Answer.of(503, "{\"message\":\"" + silent + "\"}")
                                                : Answer.of(200, "[]"));
                Wire wire = node.wire(Duration.ofMinutes(1))) {
            assertThatThrownBy(() -> wire.ask("GET", "/nodes", new byte[0]))
                    .isInstanceOf(BeltException.Unreachable.class)
                    .hasMessage(wire.place() + ": the leader at 10.0.0.1 is silent");
            assertThat(wire.ask("GET", "/services", new byte[0]).body())
                    .isEqualTo("[]".getBytes(StandardCharsets.UTF_8));
            assertThat(node.connections()).isEqualTo(1);
        }
    }
}
