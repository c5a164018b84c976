package belt.control.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.KernelMessage;
import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.core.kernel.KernelProfile;
import belt.model.Availability;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.kernel.KernelOrder;
import belt.model.kernel.KernelPolicy;
import belt.model.kernel.KernelSettings;
import belt.store.Action;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KernelFeedTest {
    private final SteppedCluster cluster = new SteppedCluster();
    private final KernelFeed feed = new KernelFeed(cluster.store, 0);
    private final Map<NodeId, KernelOrder> sent = new HashMap<>();
    private long now;

    private Session connect(String name) {
        NodeId id = cluster.join(Specs.node(name)).id();
        var session =
                new Session(
                        new FakeLink(
                                id,
                                message -> sent.put(id, ((KernelMessage.Tune) message).order())));
        feed.greet(session);
        return session;
    }

    private Collection<KernelOrder> publish(Duration later) {
        sent.clear();
        now += later.toNanos();
        feed.publish(now);
        return sent.values();
    }

    private void store(KernelSettings settings) {
        cluster.propose(
                new Action.PutResource(
                        KernelSettings.KIND.encode(KernelSettings.NAME, settings), 0));
    }

    @Test
    void theProfileGrowsWithTheNodesWhileItsTableIsStillHalfEmpty() {
        IntStream.range(0, 40).forEach(number -> connect("node" + number));
        assertThat(sent.values())
                .hasSize(40)
                .allMatch(order -> order.automatic().neighbours() == 8192);
        assertThat(publish(KernelFeed.PAUSE)).isEmpty();

        cluster.join(Specs.node("one-more"));

        assertThat(publish(KernelFeed.PAUSE))
                .hasSize(40)
                .allMatch(order -> order.automatic().neighbours() == 16_384);
    }

    @Test
    void theProfileGrowsWithTasksThatStillWaitAndDoesNotShrink() {
        for (int number = 0; number < 20; number++) {
            cluster.availability(connect("node" + number).link.nodeId(), Availability.PAUSE);
        }
        cluster.lead();
        ServiceId service = cluster.create(Specs.replicated("web", 4200));
        cluster.settle();
        assertThat(cluster.running(service)).isEmpty();

        assertThat(publish(KernelFeed.PAUSE))
                .extracting(KernelOrder::automatic)
                .containsOnly(new KernelProfile(16_384));
        cluster.remove(service);
        cluster.settle();
        assertThat(publish(KernelFeed.PAUSE)).isEmpty();
    }

    @Test
    void moreTasksThanTheNodesCanRunDoNotRaiseTheProfile() {
        cluster.availability(connect("node1").link.nodeId(), Availability.PAUSE);
        cluster.lead();
        cluster.create(Specs.replicated("web", 4200));
        cluster.settle();

        assertThat(publish(KernelFeed.PAUSE)).isEmpty();
    }

    @Test
    void aChangeReachesManyNodesInTurns() {
        List<Session> sessions =
                IntStream.range(0, KernelFeed.BATCH + 11)
                        .mapToObj(number -> connect("node" + number))
                        .toList();
        feed.disconnected(sessions.getFirst());
        store(KernelSettings.DEFAULT.with(KernelPolicy.DEFAULT, false));

        assertThat(publish(KernelFeed.PAUSE))
                .hasSize(KernelFeed.BATCH)
                .allMatch(order -> order.revision() == 1);
        assertThat(publish(Duration.ZERO)).isEmpty();
        assertThat(publish(KernelFeed.PAUSE)).hasSize(10);
        assertThat(publish(KernelFeed.PAUSE)).isEmpty();
    }

    @Test
    void aNodeThatReturnsGetsItsOwnOrderAtOnce() {
        Session session = connect("node1");
        NodeId id = session.link.nodeId();
        feed.disconnected(session);
        var policy = new KernelPolicy(false, 3000, Map.of());
        store(
                KernelSettings.DEFAULT
                        .with(policy, false)
                        .withModes(Map.of(id, KernelOrder.Mode.REVERTED)));

        feed.greet(session);

        assertThat(sent)
                .containsEntry(
                        id,
                        new KernelOrder(
                                1,
                                policy,
                                new KernelProfile(8192),
                                KernelOrder.Mode.REVERTED,
                                false));
    }
}
