package belt.control.dispatcher;

import static org.assertj.core.api.Assertions.assertThat;

import belt.api.Message;
import belt.api.NetworkMessage.Subscriptions;
import belt.api.SessionMessage;
import belt.api.SessionMessage.Origin;
import belt.control.Specs;
import belt.model.NodeDescription;
import belt.model.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SessionGateTest {
    private static final Message ADMITTED = new SessionMessage.Managers(List.of());

    private record Link(NodeId nodeId, String remoteAddress, BlockingQueue<Message> sent)
            implements NodeLink {
        @Override
        public void send(Message message) {
            sent.add(message);
        }

        @Override
        public void close() {}

        Message next() throws InterruptedException {
            return Objects.requireNonNull(sent.poll(30, TimeUnit.SECONDS));
        }
    }

    private final QueryBroker queries = new QueryBroker();
    private final SessionGate gate =
            new SessionGate(queries, (link, _) -> link.send(ADMITTED), (_, _) -> {});

    private long greetings;

    private Link greet(String instance, Origin origin) {
        return greet(instance, origin, ++greetings);
    }

    private Link greet(String instance, Origin origin, long number) {
        var link = new Link(new NodeId("n"), "10.0.0.1", new LinkedBlockingQueue<>());
        NodeDescription node = Specs.node("n").description();
        var description =
                new NodeDescription(
                        "n", node.platform(), node.resources(), node.engine(), node.tls(), "1");
        gate.greeted(
                link,
                new SessionMessage.Hello(
                        1,
                        1,
                        description,
                        "",
                        List.of(),
                        Subscriptions.NONE,
                        instance,
                        origin,
                        number));
        return link;
    }

    @Test
    void aRebootedMachineReplacesItsSilentStream() throws InterruptedException {
        greet("before", Origin.ORIGINAL);
        assertThat(greet("after", Origin.ORIGINAL).next()).isEqualTo(ADMITTED);
        assertThat(greet("after", Origin.ORIGINAL).next()).isEqualTo(ADMITTED);
    }

    private void useAndDisconnect(Link link) {
        assertThat(link.sent()).containsExactly(ADMITTED);
        gate.heard(link);
        gate.disconnected(link);
    }

    private static void assertClone(Link link) throws InterruptedException {
        assertThat(link.next()).hasFieldOrPropertyWithValue("code", Message.Refusal.CLONE);
    }

    @Test
    void identicalMachinesCannotTakeTurns() throws InterruptedException {
        useAndDisconnect(greet("one", Origin.ORIGINAL));
        for (int i = 0; i < 20; i++) {
            useAndDisconnect(greet("two", Origin.ORIGINAL));
        }
        assertClone(greet("one", Origin.ORIGINAL));
        useAndDisconnect(greet("two", Origin.ORIGINAL));
    }

    @Test
    void copiesOfOneProcessCannotTakeTurns() throws InterruptedException {
        useAndDisconnect(greet("run", Origin.ORIGINAL, 2));
        assertClone(greet("run", Origin.ORIGINAL, 2));
    }

    @Test
    void aCopyOfAConnectedProcessIsRefused() throws InterruptedException {
        Link original = greet("run", Origin.ORIGINAL);
        assertThat(original.next()).isEqualTo(ADMITTED);
        Link copy = greet("run", Origin.ORIGINAL);
        queries.received(
                original,
                new SessionMessage.QueryReply(
                        ((SessionMessage.Query) original.next()).number(), 400, ""));
        assertClone(copy);
    }

    @Test
    void aDelayedGreetingDoesNotSupersedeTheRunningProcess() {
        useAndDisconnect(greet("running", Origin.ORIGINAL));
        gate.disconnected(greet("ended", Origin.ORIGINAL));
        useAndDisconnect(greet("running", Origin.ORIGINAL));
    }

    @Test
    void anOlderVersionCanReturnAfterAnUpgrade() {
        useAndDisconnect(greet("", Origin.ORIGINAL, 0));
        useAndDisconnect(greet("upgraded", Origin.ORIGINAL));
        useAndDisconnect(greet("", Origin.ORIGINAL, 0));
    }

    @Test
    void aCopyThatStartsFirstWaitsForTheOriginal() throws InterruptedException {
        assertThat(greet("copy", Origin.MOVED).next())
                .hasFieldOrPropertyWithValue("code", Message.Refusal.MOVED);
        Link original = greet("original", Origin.ORIGINAL);
        assertThat(original.next()).isEqualTo(ADMITTED);

        Link copy = greet("copy", Origin.MOVED);
        queries.received(
                original,
                new SessionMessage.QueryReply(
                        ((SessionMessage.Query) original.next()).number(), 400, ""));
        assertThat(copy.next()).hasFieldOrPropertyWithValue("code", Message.Refusal.CLONE);
    }
}
