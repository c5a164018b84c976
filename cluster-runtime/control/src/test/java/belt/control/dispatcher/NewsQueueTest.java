package belt.control.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.NodeId;
import belt.store.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NewsQueueTest {
    private static final int NODES = 3 * NewsQueue.BURST;

    private final Store store = new Store();
    private final List<NodeId> sent = new ArrayList<>();
    private final NewsQueue queue = new NewsQueue(0, _ -> false);
    private final List<Session> sessions =
            IntStream.range(0, NODES)
                    .mapToObj(i -> new NodeId("n" + i))
                    .map(id -> new Session(new FakeLink(id, _ -> sent.add(id))))
                    .toList();

    private void allGetNews() {
        for (Session session : sessions) {
            queue.add(
                    store.read(view -> {
                        session.resync(view);
                        return session;
                    }));
        }
    }

    private int sentAt(Duration time) {
        sent.clear();
        queue.send(time.toNanos());
        return sent.size();
    }

    @Test
    void onlyNodesThatGetOneMessageAfterTheOtherWait() {
        allGetNews();
        assertThat(sentAt(Duration.ZERO)).isEqualTo(NODES);

        allGetNews();
        assertThat(sentAt(Duration.ZERO)).isEqualTo(NewsQueue.BURST);
        allGetNews();
        queue.remove(sessions.get(NewsQueue.BURST));
        assertThat(sentAt(NewsQueue.PER_MESSAGE)).isEqualTo(1);
        assertThat(sent)
                .as("in turn")
                .containsExactly(sessions.get(NewsQueue.BURST + 1).link.nodeId());
        int all = 1;
        for (int second = 1; !queue.isEmpty(); second++) {
            all += sentAt(Duration.ofSeconds(second));
        }
        assertThat(all).as("one message for two changes").isEqualTo(NODES - 1);

        allGetNews();
        assertThat(sentAt(NewsQueue.QUIET.multipliedBy(2))).isEqualTo(NODES - 1);
    }
}
