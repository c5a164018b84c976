package belt.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.client.ScriptedNode.Answer;
import belt.core.BeltException;
import belt.model.Availability;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A node is changed concurrently between reading and writing its spec.
class LostRaceTest {
    private static final Answer LOST =
            Answer.of(
                    500,
                    "{\"message\":\"rpc error: code = Unknown desc = update out of sequence\"}");
    private static final Answer TAKEN =
            Answer.of(409, "{\"message\":\"name conflicts with an existing object\"}");

    @TempDir private Path folder;
    private final AtomicInteger version = new AtomicInteger();

    /// A node whose version grows with each read.
    ///
    /// @param lost how many updates are refused
    private ScriptedNode node(int lost, Answer refusal) throws Exception {
        return ScriptedNode.start(
                folder,
                request ->
                        request.startsWith("GET")
                                ? Answer.of(
                                        200,
                                        "{\"ID\":\"n1\",\"Version\":{\"Index\":%d},\"Spec\":{\"Role\":\"worker\"}}"
                                                .formatted(version.incrementAndGet()))
                                : version.get() > lost ? Answer.of(200, "") : refusal);
    }

    private static List<String> written(ScriptedNode node) {
        return node.requests().stream().filter(request -> request.startsWith("POST")).toList();
    }

    @Test
    void aChangeIsMadeAgainOnTheNewVersion() throws Exception {
        try (ScriptedNode node = node(2, LOST);
                ClusterClient client = node.client()) {
            client.nodes().change("n1", spec -> spec.withAvailability(Availability.DRAIN));
            String spec = " {\"Role\":\"worker\",\"Availability\":\"drain\",\"BeltComplete\":true}";
            assertThat(written(node))
                    .containsExactly(
                            "POST /nodes/n1/update?version=1" + spec,
                            "POST /nodes/n1/update?version=2" + spec,
                            "POST /nodes/n1/update?version=3" + spec);
            assertThat(node.connections()).isEqualTo(1);
        }
    }

    @Test
    void nobodyLosesForEver() throws Exception {
        try (ScriptedNode node = node(Integer.MAX_VALUE, LOST);
                ClusterClient client = node.client()) {
            assertThatThrownBy(() -> client.nodes().change("n1", spec -> spec))
                    .isInstanceOf(BeltException.Conflict.class)
                    .hasMessageContaining("update out of sequence");
            assertThat(written(node)).hasSize(30);
        }
    }

    @Test
    void anotherConflictIsNotTriedAgain() throws Exception {
        try (ScriptedNode node = node(Integer.MAX_VALUE, TAKEN);
                ClusterClient client = node.client()) {
            assertThatThrownBy(() -> client.nodes().change("n1", spec -> spec))
                    .isInstanceOf(BeltException.Conflict.class)
                    .hasMessage("name conflicts with an existing object");
            assertThat(written(node)).hasSize(1);
        }
    }
}
