package belt.control.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.LogMessage;
import belt.api.Message;
import belt.core.Bytes;
import belt.model.LogOrigin;
import belt.model.NodeId;
import belt.model.RetainedLogs;
import belt.model.ServiceId;
import belt.model.TaskId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;

class LogBrokerTest {
    private static final NodeId NODE = new NodeId("n");
    private static final TaskId TASK = new TaskId("t");

    private final List<Message> sent = new ArrayList<>();
    private final List<List<String>> ends = new ArrayList<>();
    private final List<IntConsumer> grants = new ArrayList<>();

    private final class Peers implements NodeLink, LogBroker.Sink {
        @Override
        public NodeId nodeId() {
            return NODE;
        }

        @Override
        public String remoteAddress() {
            return "127.0.0.1";
        }

        @Override
        public void send(Message message) {
            sent.add(message);
        }

        @Override
        public void close() {}

        @Override
        public void chunk(LogOrigin origin, int stream, byte[] data) {}

        @Override
        public void whenReady(IntConsumer grant) {
            grants.add(grant);
        }

        @Override
        public void end(List<String> missing) {
            ends.add(missing);
        }
    }

    private void readRetained(LogBroker broker, ServiceId service) {
        var retained = new RetainedLogs(service, null, -1, Map.of());
        broker.open(
                Map.of(),
                List.of(),
                new LogBroker.Request(false, true, true, true, null, -1, retained),
                new Peers());
    }

    @Test
    void asksOnlyTheNodesThatHaveLogsOfTheService() {
        var web = new ServiceId("web");
        var broker = new LogBroker();
        broker.connected(new Peers());
        broker.reported(NODE, List.of(web), _ -> true);

        readRetained(broker, new ServiceId("db"));
        assertThat(sent).isEmpty();
        readRetained(broker, web);
        assertThat(sent).hasAtLeastOneElementOfType(LogMessage.LogSubscribe.class);

        broker.disconnected(NODE);
        readRetained(broker, web);
        assertThat(ends.getLast()).containsExactly(RetainedLogs.UNAVAILABLE + "n");
        broker.nodeRemoved(NODE);
        readRetained(broker, web);
        assertThat(ends.getLast()).isEmpty();
    }

    @Test
    void aNodeThatMissedARemovalDiscardsTheLogsWhenItReturns() {
        var web = new ServiceId("web");
        var db = new ServiceId("db");
        var broker = new LogBroker();
        broker.connected(new Peers());

        broker.reported(NODE, List.of(web, db), db::equals);
        assertThat(sent).containsExactly(new LogMessage.DiscardLogs(web));
        broker.discard(db);
        assertThat(sent.getLast()).isEqualTo(new LogMessage.DiscardLogs(db));
    }

    @Test
    void extendsTheWindowOnlyWhenTheReaderIsReady() {
        var broker = new LogBroker();
        broker.connected(new Peers());
        long number =
                broker.open(
                        Map.of(NODE, List.of(TASK)),
                        List.of(),
                        new LogBroker.Request(false, true, true, false, null, -1, null),
                        new Peers());
        var chunk =
                new LogMessage.LogChunk(
                        number,
                        TASK,
                        1,
                        Bytes.of(new byte[300]),
                        null,
                        List.of(Bytes.of(new byte[300])));
        long limit = LogFlow.MIN_WINDOW;
        long used = 0;
        for (int round = 0; round < 3; round++) {
            for (; used < limit; used += chunk.cost()) {
                broker.chunk(NODE, chunk);
            }
            assertThat(sent.getLast()).isEqualTo(new LogMessage.LogWindow(number, limit));
            assertThat(grants).hasSize(1);
            grants.removeFirst().accept(10_000);
            limit = used + 10_000;
        }
    }
}
