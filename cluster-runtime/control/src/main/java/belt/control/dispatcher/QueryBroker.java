package belt.control.dispatcher;

import belt.api.SessionMessage;
import belt.core.RandomId;
import belt.model.NodeId;
import belt.model.RelayedQuery;
import belt.model.deploy.AdoptionOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/// Sends an operator's queries to nodes over their sessions and collects the responses. Thread-safe.
public final class QueryBroker {

    /// Stopping and starting containers takes as long as their grace periods and health checks.
    private static final Duration ORDER_TIMEOUT = Duration.ofHours(1);

    private record Key(NodeLink link, long number) {}

    private record Request(NodeId node, LongFunction<SessionMessage> message) {}

    private final Map<NodeId, NodeLink> sessions = new ConcurrentHashMap<>();
    private final Map<Key, Consumer<SessionMessage.QueryReply>> open = new ConcurrentHashMap<>();

    /// Starts at random, because a node may still answer the previous leader.
    private final AtomicLong numbers = new AtomicLong(RandomId.next().hashCode() * 1_000_000L);

    public void connected(NodeLink link) {
        sessions.put(link.nodeId(), link);
    }

    public void disconnected(NodeLink link) {
        sessions.remove(link.nodeId(), link);
        open.keySet().stream()
                .filter(key -> key.link().equals(link))
                .forEach(key -> fail(key, "lost its connection to the leader"));
    }

    public boolean isConnected(NodeId node) {
        return sessions.containsKey(node);
    }

    public void received(NodeLink link, SessionMessage.QueryReply reply) {
        Consumer<SessionMessage.QueryReply> waiting = open.remove(new Key(link, reply.number()));
        if (waiting != null) {
            waiting.accept(reply);
        }
    }

    private void fail(Key key, String reason) {
        received(
                key.link(),
                new SessionMessage.QueryReply(key.number(), RelayedQuery.NO_RESPONSE, reason));
    }

    /// Sends all queries at once.
    ///
    /// @return the replies by the index of their query
    public Map<Integer, RelayedQuery.Reply> ask(List<RelayedQuery> queries, Duration timeout)
            throws InterruptedException {
        return send(
                queries.stream()
                        .map(query ->
                                new Request(
                                        query.node(),
                                        number -> new SessionMessage.Query(number, query.target())))
                        .toList(),
                timeout);
    }

    /// Waits until a node has carried out an order.
    public RelayedQuery.Reply order(NodeId node, String project, AdoptionOrder order)
            throws InterruptedException {
        return Objects.requireNonNull(
                send(
                                List.of(
                                        new Request(
                                                node,
                                                number ->
                                                        new SessionMessage.Adopt(
                                                                number, project, order))),
                                ORDER_TIMEOUT)
                        .get(0));
    }

    private Map<Integer, RelayedQuery.Reply> send(List<Request> queries, Duration timeout)
            throws InterruptedException {
        long startNanos = System.nanoTime();
        var replies = new ConcurrentHashMap<Integer, RelayedQuery.Reply>();
        var missing = new CountDownLatch(queries.size());
        var sent = new ArrayList<Key>();
        try {
            for (int i = 0; i < queries.size(); i++) {
                int index = i;
                NodeLink link = sessions.get(queries.get(i).node());
                if (link == null) {
                    replies.put(
                            i,
                            new RelayedQuery.Reply(
                                    RelayedQuery.NO_RESPONSE,
                                    "is not connected to the leader",
                                    Duration.ZERO));
                    missing.countDown();
                    continue;
                }
                var key = new Key(link, numbers.incrementAndGet());
                sent.add(key);
                open.put(
                        key,
                        reply -> {
                            Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
                            replies.put(
                                    index,
                                    new RelayedQuery.Reply(reply.status(), reply.body(), elapsed));
                            missing.countDown();
                        });
                link.send(queries.get(i).message().apply(key.number()));
            }
            boolean _ = missing.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            sent.forEach(key ->
                    fail(
                            key,
                            "did not respond to the leader within " + timeout.toSeconds() + " s"));
        }
        missing.await(); // another thread may be storing a reply
        return replies;
    }
}
