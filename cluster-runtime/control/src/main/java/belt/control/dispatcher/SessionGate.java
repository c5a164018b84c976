package belt.control.dispatcher;

import belt.api.Message;
import belt.api.SessionMessage;
import belt.api.SessionMessage.Origin;
import belt.model.NodeId;
import belt.model.RelayedQuery;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/// Gives a node's session to one machine at a time. When a second stream greets as the same node, the leader queries the first one. Only
/// an answer proves that there are two machines: the stream of a machine that has rebooted can stay open for a while.
/// {@link SessionHistory} detects machines that take turns. Refusing a delayed greeting is harmless, because nobody reads its stream any more.
///
/// The monitor of this object guards its state, and is never held while waiting.
public final class SessionGate {
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

    /// For a greeting from the same run of beltd. That is a reconnect, unless the machine was copied together with its memory.
    private static final Duration RECONNECT_PROBE_TIMEOUT = Duration.ofSeconds(1);

    /// Nodes reject this target at once, without involving their API or engine.
    private static final String PROBE_TARGET = "/";

    private record Holder(NodeLink link, SessionHistory.Greeting greeting) {}

    private final QueryBroker queries;
    private final BiConsumer<NodeLink, SessionMessage.Hello> admitted;
    private final BiConsumer<NodeId, String> refused;
    private final Map<NodeId, Holder> holders = new HashMap<>();
    private final Set<NodeLink> waiting = new HashSet<>();
    private final SessionHistory history = new SessionHistory();

    /// Admitted streams on which the node has sent nothing since. It is read without the monitor.
    private final Set<NodeLink> unused = ConcurrentHashMap.newKeySet();

    /// @param admitted starts the session; must not block
    /// @param refused receives the node and the address of a second machine; must not block
    public SessionGate(
            QueryBroker queries,
            BiConsumer<NodeLink, SessionMessage.Hello> admitted,
            BiConsumer<NodeId, String> refused) {
        this.queries = queries;
        this.admitted = admitted;
        this.refused = refused;
    }

    public synchronized void greeted(NodeLink link, SessionMessage.Hello hello) {
        Holder holder = holders.get(link.nodeId());
        if (hello.origin() == Origin.CLONE
                || history.isSuperseded(link.nodeId(), greeting(hello))) {
            refuse(link, hello, Message.Refusal.CLONE);
        } else if (holder == null || holder.link().equals(link)) {
            uncontested(link, hello);
        } else if (waiting.add(link)) {
            Thread.ofVirtual().name("session probe").start(() -> probe(holder, link, hello));
        }
    }

    /// Notes a message that a node sends only after it was welcomed.
    public void heard(NodeLink link) {
        if (unused.remove(link)) {
            confirm(link);
        }
    }

    private synchronized void confirm(NodeLink link) {
        Holder holder = holders.get(link.nodeId());
        if (holder != null && holder.link().equals(link)) {
            history.record(link.nodeId(), holder.greeting());
        }
    }

    private static SessionHistory.Greeting greeting(SessionMessage.Hello hello) {
        return new SessionHistory.Greeting(hello.instance(), hello.number());
    }

    public synchronized void disconnected(NodeLink link) {
        unused.remove(link);
        waiting.remove(link);
        holders.computeIfPresent(
                link.nodeId(), (_, holder) -> holder.link().equals(link) ? null : holder);
    }

    private void probe(Holder holder, NodeLink link, SessionMessage.Hello hello) {
        boolean sameRun = holder.greeting().instance().equals(hello.instance());
        try {
            RelayedQuery.Reply reply =
                    queries.ask(
                                    List.of(new RelayedQuery(link.nodeId(), PROBE_TARGET)),
                                    sameRun ? RECONNECT_PROBE_TIMEOUT : PROBE_TIMEOUT)
                            .get(0);
            decide(
                    holder,
                    reply != null && reply.status() != RelayedQuery.NO_RESPONSE,
                    link,
                    hello);
        } catch (InterruptedException _) {
            link.close();
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void decide(
            Holder asked, boolean answered, NodeLink link, SessionMessage.Hello hello) {
        if (!waiting.remove(link)) {
            return;
        }
        if (!asked.equals(holders.get(link.nodeId()))) {
            greeted(link, hello);
        } else if (answered || history.isSuperseded(link.nodeId(), greeting(hello))) {
            refuse(link, hello, Message.Refusal.CLONE);
        } else {
            uncontested(link, hello);
        }
    }

    private void uncontested(NodeLink link, SessionMessage.Hello hello) {
        if (hello.origin() == Origin.MOVED) {
            refuse(link, hello, Message.Refusal.MOVED);
            return;
        }
        holders.put(link.nodeId(), new Holder(link, greeting(hello)));
        unused.add(link);
        queries.connected(link);
        admitted.accept(link, hello);
    }

    private void refuse(NodeLink link, SessionMessage.Hello hello, String code) {
        // The greeting may be a late one from a process that has ended. A real clone greets again
        // as one, unless it is outdated.
        if (hello.origin() != Origin.ORIGINAL || hello.instance().isEmpty()) {
            refused.accept(link.nodeId(), link.remoteAddress());
        }
        link.send(
                new Message.Refusal(code, "node " + link.nodeId() + " belongs to another machine"));
        link.close();
    }
}
