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

    private Link greet(String instance, Origin origin) {
        var link = new Link(new NodeId("n"), "10.0.0.1", new LinkedBlockingQueue<>());
        NodeDescription node = Specs.node("n").description();
        var description =
                new NodeDescription(
                        "n",
                        node.platform(),
                        node.resources(),
                        node.engine(),
                        node.tls(),
                        "1",
                        List.of(NodeDescription.QUERIES));
        gate.greeted(
                link,
                new SessionMessage.Hello(
                        1, 1, description, "", List.of(), Subscriptions.NONE, instance, origin));
        return link;
    }

    @Test
    void aRebootedMachineReplacesItsSilentStream() throws InterruptedException {
        greet("before", Origin.ORIGINAL);
        assertThat(greet("after", Origin.ORIGINAL).next()).isEqualTo(ADMITTED);
        assertThat(greet("after", Origin.ORIGINAL).sent())
                .as("a reconnect does not wait")
                .containsExactly(ADMITTED);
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
