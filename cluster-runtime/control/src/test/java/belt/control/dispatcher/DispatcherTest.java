package belt.control.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.CertificateMessage;
import belt.api.Message;
import belt.api.Protocol;
import belt.api.SessionMessage;
import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.control.ops.OperatorOps;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.OperatorCertificate;
import belt.pki.ClusterCa;
import belt.store.Action;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DispatcherTest {
    private record Link(
            NodeId nodeId, CompletableFuture<Boolean> closed, BlockingQueue<Message> sent)
            implements NodeLink {
        Link(Node node) {
            this(node.id(), new CompletableFuture<>(), new LinkedBlockingQueue<>());
        }

        @Override
        public String remoteAddress() {
            return "10.0.0.1";
        }

        @Override
        public void send(Message message) {
            sent.add(message);
        }

        @Override
        public void close() {
            closed.complete(true);
        }
    }

    /// Packets may have been lost for a while only. The node then continues with its stream, if that is still open, and
    /// would stay down.
    @Test
    void aSilentNodeHasToConnectAgain() throws Exception {
        var cluster = new SteppedCluster();
        Node node = cluster.join(Specs.node("node1"));
        var impatient =
                new DispatcherSettings(
                        0, Duration.ofMillis(4), Duration.ofHours(1), Duration.ofSeconds(1));
        try (var dispatcher = dispatcher(cluster, impatient)) {
            dispatcher.start();
            var link = new Link(node);
            dispatcher.received(link, hello(node));
            assertThat(link.closed().get(10, TimeUnit.SECONDS)).isTrue();
            assertThat(cluster.node(node.id()).status().state()).isEqualTo(NodeState.DOWN);
        }
    }

    @Test
    void heartbeatsAreAnsweredWhileTheStoreIsBusy() throws Exception {
        var cluster = new SteppedCluster();
        Node node = cluster.join(Specs.node("node1"));
        try (var dispatcher = dispatcher(cluster, DispatcherSettings.DEFAULT)) {
            dispatcher.start();
            var link = new Link(node);
            dispatcher.received(link, hello(node));
            assertThat(link.sent().poll(10, TimeUnit.SECONDS))
                    .isInstanceOf(SessionMessage.Welcome.class);

            // a watch begins under the store's write lock
            cluster.store
                    .watch(_ -> {
                        dispatcher.received(link, new SessionMessage.Heartbeat());
                        assertThat(link.sent())
                                .hasAtLeastOneElementOfType(SessionMessage.HeartbeatReply.class);
                    })
                    .close();
        }
    }

    private static Dispatcher dispatcher(SteppedCluster cluster, DispatcherSettings settings) {
        var managers = new ManagerDirectory(cluster.store, Optional::empty);
        return new Dispatcher(
                cluster.store,
                cluster.log,
                managers,
                new LogBroker(),
                settings,
                InstantSource.system());
    }

    private static Message hello(Node node) {
        return new SessionMessage.Hello(
                Protocol.OLDEST, Protocol.VERSION, node.description(), "10.0.0.1", List.of());
    }

    private static CertificateMessage.RevokedOperators nextList(Link link)
            throws InterruptedException {
        while (true) {
            Message next = Objects.requireNonNull(link.sent().poll(10, TimeUnit.SECONDS));
            if (next instanceof CertificateMessage.RevokedOperators list) {
                return list;
            }
        }
    }

    @Test
    void everyNodeLearnsWhomToRefuse() throws Exception {
        var cluster = new SteppedCluster();
        cluster.propose(new Action.PutCluster(Specs.cluster(ClusterCa.create(cluster.clock)), 0));
        Node early = cluster.join(Specs.node("early"));
        Node late = cluster.join(Specs.node("late"));
        var operators = new OperatorOps(cluster.store, cluster.log, cluster.clock);
        Instant now = cluster.clock.instant();
        try (var dispatcher = dispatcher(cluster, DispatcherSettings.DEFAULT)) {
            dispatcher.start();
            var connected = new Link(early);
            dispatcher.received(connected, hello(early));
            assertThat(nextList(connected).serials()).isEmpty();

            operators.add(
                    new OperatorCertificate("1f", "ada", "read", now, now.plusSeconds(60), null));
            operators.revoke("1f");

            assertThat(nextList(connected).serials()).containsExactly("1f");
            var connects = new Link(late);
            dispatcher.received(connects, hello(late));
            assertThat(nextList(connects).serials()).containsExactly("1f");
        }
    }
}
