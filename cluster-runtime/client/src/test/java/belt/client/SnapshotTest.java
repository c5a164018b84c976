package belt.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.ScriptedNode.Answer;
import belt.core.BeltException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotTest {
    private static final String PING = "GET /_ping";
    private static final String NETWORKS = "GET /networks";
    private static final String CLAIMS = "GET /belt/v1/claims";
    private static final String MANAGER =
            "HTTP/1.1 200 OK\r\nSwarm: active/manager\r\nContent-Length: 0\r\n";

    @TempDir private Path folder;

    /// Each is used once, instead of the usual response.
    private final Map<String, Answer> exceptions = new ConcurrentHashMap<>();

    @AutoClose private final Snapshot snapshot = new Snapshot();
    @AutoClose private ScriptedNode node;
    @AutoClose private ClusterClient client;

    @BeforeEach
    void start() throws Exception {
        node = ScriptedNode.start(folder, this::answer);
        client = node.client().sharing(snapshot);
        snapshot.begin(List.of(Read.NETWORKS, Read.CLAIMS));
    }

    private Answer answer(String request) {
        Answer exception = exceptions.remove(request);
        if (exception != null) {
            return exception;
        }
        return request.equals(PING)
                ? new Answer(MANAGER + "\r\n", ScriptedNode.Then.NEXT)
                : Answer.of(200, "[]");
    }

    @Test
    void theNamedReadsAreSentOnceAndOthersEveryTime() {
        for (int i = 0; i < 2; i++) {
            assertThat(client.ping().manager()).isTrue();
            client.networks().list();
            client.services().list();
        }

        assertThat(node.requests())
                .containsExactly(
                        PING,
                        NETWORKS,
                        CLAIMS,
                        "GET /services?status=true",
                        "GET /services?status=true");
        assertThat(node.connections()).isOne();
    }

    @Test
    void aChangeThroughAnotherClientEndsIt() {
        client.ping();
        client.networks().list();
        try (ClusterClient other = node.client().sharing(snapshot)) {
            other.nodes().remove("n", false);
        }
        client.networks().list();

        assertThat(node.requests()).endsWith("DELETE /nodes/n", NETWORKS);
    }

    @Test
    void responsesThatAreUnreadAtTheEndServeNoLaterRequest() {
        exceptions.put(NETWORKS, Answer.of(403, "denied"));
        client.ping();
        snapshot.end();

        assertThat(client.services().list()).isEmpty();
    }

    @Test
    void aManagerWithoutALeaderDoesNotDelayTheSearch() {
        exceptions.put(
                PING, new Answer(MANAGER + "Belt-Leader: none\r\n\r\n", ScriptedNode.Then.SILENCE));

        assertThat(client.ping().leaderless()).isTrue();
        assertThat(client.ping().leaderless()).isFalse();
        assertThat(client.hasRead(Read.CLAIMS)).isTrue();
    }

    @Test
    void aRefusalIsKeptButAFailureIsRepeated() {
        exceptions.put(NETWORKS, Answer.of(403, "denied"));
        client.ping();
        assertThatThrownBy(() -> client.networks().list())
                .isInstanceOf(BeltException.MissingCredentials.class);

        snapshot.begin(List.of(Read.NETWORKS));
        exceptions.put(NETWORKS, Answer.of(503, "This node is not a swarm manager"));
        client.ping();
        assertThat(client.networks().list()).isEmpty();
    }

    @Test
    void aReadThatFailsByItselfLeavesTheOthers() {
        exceptions.put(NETWORKS, Answer.of(503, "the engine is not running"));
        client.ping();

        assertThat(client.hasRead(Read.NETWORKS)).isFalse();
        assertThat(client.hasRead(Read.CLAIMS)).isTrue();
    }

    @Test
    void theRestIsRepeatedIfTheConnectionEnds() {
        exceptions.put(CLAIMS, Answer.last(""));
        client.ping();

        assertThat(client.hasRead(Read.CLAIMS)).isTrue();
        assertThat(node.requests()).containsExactly(PING, NETWORKS, CLAIMS, CLAIMS);
    }

    @Test
    void aLogThatIsLeftUnreadDoesNotMixWithTheNext() throws Exception {
        List<String> ids = IntStream.range(0, 100).mapToObj(i -> "s" + (100 + i)).toList();
        var lines = new ArrayList<String>();
        try (ScriptedNode logs =
                        ScriptedNode.start(
                                Files.createDirectory(folder.resolve("logs")),
                                request ->
                                        Answer.of(
                                                200,
                                                ("\1\0\0\0\0\0\0\4" + request.split("/", -1)[2])
                                                        .repeat(2)));
                ClusterClient reader = logs.client()) {
            reader.logs()
                    .services(
                            ids,
                            new LogClient.Query(-1, false, null, false),
                            opener -> {
                                try (LogStream log = opener.get()) {
                                    lines.add(log.next().orElseThrow().text());
                                    while (lines.size() != 50 && log.next().isPresent()) {
                                        // to the end
                                    }
                                }
                            });

            assertThat(lines).isEqualTo(ids);
            assertThat(logs.connections()).isEqualTo(2);
        }
    }
}
