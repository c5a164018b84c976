package belt.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.ScriptedNode.Answer;
import belt.core.BeltException;
import belt.model.RetainedLogs;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Logs that are followed for hours, until the manager or the operator's connection fails.
class LogStreamTest {
    private static final String CHUNKED = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";
    private static final String OPEN = "HTTP/1.1 200 OK\r\n\r\n";
    private static final String HELLO =
            frame(1, "com.docker.swarm.node.id=n1,com.docker.swarm.task.id=t1 hello\n");

    @TempDir private Path folder;

    private static String frame(int stream, String text) {
        return (char) stream + "\0\0\0\0\0\0" + (char) text.length() + text;
    }

    private static String chunk(String text) {
        return Integer.toHexString(text.length()) + "\r\n" + text + "\r\n";
    }

    private static LogStream.Line hello() {
        return new LogStream.Line(false, "t1", "n1", null, "hello");
    }

    private ScriptedNode node(Answer answer) throws Exception {
        return ScriptedNode.start(folder, _ -> answer);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void endsOnlyWithTheLastChunk(boolean chunked) throws Exception {
        String all = chunked ? CHUNKED + chunk(HELLO) + "0\r\n\r\n" : OPEN + HELLO;
        try (ScriptedNode node = node(Answer.last(all));
                ClusterClient client = node.client();
                LogStream log =
                        client.logs().service("s1", new LogClient.Query(-1, false, null, false))) {
            assertThat(log.next()).contains(hello());
            if (chunked) {
                assertThat(log.next()).isEmpty();
            } else {
                assertThatThrownBy(log::next).isInstanceOf(BeltException.Unreachable.class);
            }
        }
    }

    @Test
    void keepsLinesInPiecesWhole() throws Exception {
        String pieces = chunk(HELLO.substring(0, 5)) + chunk(HELLO.substring(5, 40));
        String all = CHUNKED + pieces + chunk(HELLO.substring(40)) + "0\r\n\r\n";
        try (ScriptedNode node = node(Answer.last(all));
                ClusterClient client = node.client();
                LogStream log = client.logs().task("t1", 10, true)) {
            assertThat(log.next()).contains(hello());
            assertThat(node.requests())
                    .containsExactly(
                            "GET /tasks/t1/logs?details=1&stdout=1&stderr=1&follow=1&tail=10&framed=1&compact=1");
        }
    }

    @Test
    void aLineWithoutAnOriginHasThePreviousOne() throws Exception {
        String time = "2026-01-01T00:00:00.000000000Z ";
        String frames =
                frame(1, time + "com.docker.swarm.task.id=t1,belt.slot=3 = a\n")
                        + frame(2, time + "= = b\n")
                        + frame(1, time + "= \n")
                        + frame(1, "= rest of a long line");
        try (ScriptedNode node = node(Answer.last(OPEN + frames));
                ClusterClient client = node.client();
                LogStream log =
                        client.logs().service("s1", new LogClient.Query(-1, false, null, true))) {
            assertThat(log.next()).contains(new LogStream.Line(false, "t1", "", 3L, time + "= a"));
            assertThat(log.next()).contains(new LogStream.Line(true, "t1", "", 3L, time + "= b"));
            assertThat(log.next()).contains(new LogStream.Line(false, "t1", "", 3L, time));
            assertThat(log.next())
                    .contains(new LogStream.Line(false, "t1", "", 3L, "rest of a long line"));
        }
    }

    /// Before a line's header, within it, and within its text.
    @ParameterizedTest
    @ValueSource(ints = {0, 3, 20})
    void saysThatItBrokeOff(int more) throws Exception {
        String half = CHUNKED + chunk(HELLO + HELLO.substring(0, more));
        try (ScriptedNode node = node(Answer.last(half));
                ClusterClient client = node.client();
                LogStream log =
                        client.logs().service("s1", new LogClient.Query(-1, true, null, false))) {
            assertThat(log.next()).contains(hello());
            assertThatThrownBy(log::next)
                    .isInstanceOf(BeltException.Unreachable.class)
                    .hasMessageContaining(client.place() + ": the connection was lost");
        }
    }

    /// A response without a length ends with its connection, so that a partial line is the only sign of a failure.
    @ParameterizedTest
    @ValueSource(ints = {3, 20})
    void showsNoHalfLines(int more) throws Exception {
        try (ScriptedNode node = node(Answer.last(OPEN + HELLO + HELLO.substring(0, more)));
                ClusterClient client = node.client();
                LogStream log =
                        client.logs().service("s1", new LogClient.Query(-1, true, null, false))) {
            assertThat(log.next()).contains(hello());
            assertThatThrownBy(log::next).isInstanceOf(BeltException.Unreachable.class);
        }
    }

    @Test
    void passesOnWhatTheManagersCouldNotRead() throws Exception {
        String failure =
                frame(
                        3,
                        "warning: incomplete log stream. reasons: node n2 is not available, disk error");
        try (ScriptedNode node = node(Answer.last(CHUNKED + chunk(HELLO) + chunk(failure)));
                ClusterClient client = node.client();
                LogStream log =
                        client.logs().service("s1", new LogClient.Query(-1, false, null, false))) {
            assertThat(log.next()).contains(hello());
            assertThatThrownBy(log::next)
                    .isInstanceOf(BeltException.OperationFailed.class)
                    .hasMessageContaining("node n2 is not available");
            assertThat(log.findGaps())
                    .contains(new LogStream.Gaps(List.of("n2"), List.of(), "disk error"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", disk error", ", node n4 is not available"})
    void tellsWhetherOnlyRetainedLogsAreMissing(String more) throws Exception {
        String failure = frame(3, "reasons: " + RetainedLogs.UNAVAILABLE + "n2 n3" + more + "\n");
        try (ScriptedNode node = node(Answer.last(CHUNKED + chunk(failure)));
                ClusterClient client = node.client();
                LogStream log =
                        client.logs().service("s1", new LogClient.Query(-1, false, null, true))) {
            assertThatThrownBy(log::next).isInstanceOf(BeltException.OperationFailed.class);
            LogStream.Gaps gaps = log.findGaps().orElseThrow();
            assertThat(gaps.holderIds()).containsExactly("n2", "n3");
            assertThat(gaps.lacksOnlyRetained()).isEqualTo(more.isEmpty());
        }
    }

    @Test
    void endsQuietlyWhenTheOperatorHasSeenEnough() throws Exception {
        try (ScriptedNode node =
                        node(new Answer(CHUNKED + chunk(HELLO), ScriptedNode.Then.SILENCE));
                ClusterClient client = node.client()) {
            LogStream log = client.logs().service("s1", new LogClient.Query(-1, true, null, false));
            assertThat(log.next()).contains(hello());
            var next = new CompletableFuture<Optional<LogStream.Line>>();
            Thread reader = Thread.ofVirtual().start(() -> next.complete(log.next()));
            log.close();
            assertThat(next.get(1, TimeUnit.MINUTES)).isEmpty();
            reader.join();
        }
    }
}
