package belt.control.dispatcher;

import belt.api.LogMessage;
import belt.model.LogOrigin;
import belt.model.NodeId;
import belt.model.RetainedLogs;
import belt.model.ServiceId;
import belt.model.TaskId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Fetches tasks' logs from their nodes for readers. Chunks arrive on the dispatcher's thread and must be processed
/// without waiting.
public final class LogBroker {
    private static final int BATCH_BYTES = 64 << 10;

    /// The request of a reader.
    ///
    /// @param since null = from the beginning
    /// @param tail lines from the end of each task's log; -1 = all
    /// @param retained null to read only the logs of the given tasks
    public record Request(
            boolean follow,
            boolean stdout,
            boolean stderr,
            boolean timestamps,
            @Nullable Instant since,
            long tail,
            @Nullable RetainedLogs retained) {}

    /// Receives the chunks of a subscription.
    public interface Sink {
        /// A chunk of one task's log; `stream` 1 = stdout, 2 = stderr.
        void chunk(LogOrigin origin, int stream, byte[] data);

        /// Calls `grant` once, as soon as the reader has caught up, with the number of bytes that may be in transit.
        void whenReady(IntConsumer grant);

        /// All nodes have finished.
        ///
        /// @param missing logs that could not be fetched, one line each; empty if all was sent
        void end(List<String> missing);
    }

    private static final class Subscription {
        final Sink sink;
        final Map<NodeId, LogFlow> flows = new ConcurrentHashMap<>();
        final Set<NodeId> open = ConcurrentHashMap.newKeySet();
        final List<String> missing = new CopyOnWriteArrayList<>();

        Subscription(Sink sink) {
            this.sink = sink;
        }
    }

    private final Map<NodeId, NodeLink> links = new ConcurrentHashMap<>();
    private final Map<Long, Subscription> subscriptions = new ConcurrentHashMap<>();
    private final LogHolders holders = new LogHolders();
    private final AtomicLong numbers = new AtomicLong();

    /// Starts to fetch.
    ///
    /// @param tasks the tasks by node
    /// @param missing logs that are already known to be missing
    /// @return the subscription's number, for {@link #cancel}
    public long open(
            Map<NodeId, List<TaskId>> tasks, List<String> missing, Request spec, Sink sink) {
        long number = numbers.incrementAndGet();
        var subscription = new Subscription(sink);
        subscription.missing.addAll(missing);
        var reachable = new HashMap<NodeId, NodeLink>();
        RetainedLogs retained = spec.retained();
        var nodes = new HashSet<>(tasks.keySet());
        if (retained != null) {
            nodes.addAll(holders.nodesOf(retained.service()));
        }
        var absentHolders = new ArrayList<String>();
        for (NodeId node : nodes) {
            NodeLink link = links.get(node);
            if (link != null) {
                reachable.put(node, link);
            } else if (tasks.containsKey(node)) {
                subscription.missing.add("node " + node + " is not available");
            } else {
                absentHolders.add(node.value());
            }
        }
        if (!absentHolders.isEmpty()) {
            subscription.missing.add(RetainedLogs.UNAVAILABLE + String.join(" ", absentHolders));
        }
        subscription.open.addAll(reachable.keySet());
        if (reachable.isEmpty()) {
            sink.end(subscription.missing);
            return number;
        }
        reachable.forEach((node, link) -> subscription.flows.put(node, new LogFlow(number, link)));
        subscriptions.put(number, subscription);
        // A node that disconnected just now would otherwise leave the subscription open forever.
        reachable.forEach((node, link) -> {
            if (!link.equals(links.get(node))) {
                finish(number, node, "node " + node + " disconnected");
            }
        });
        reachable.forEach((node, link) -> {
            link.send(
                    new LogMessage.LogSubscribe(
                            number,
                            tasks.getOrDefault(node, List.of()),
                            spec.follow(),
                            spec.stdout(),
                            spec.stderr(),
                            spec.timestamps(),
                            spec.since(),
                            spec.tail(),
                            retained == null ? null : partOf(node, retained),
                            BATCH_BYTES));
            link.send(new LogMessage.LogWindow(number, LogFlow.MIN_WINDOW));
        });
        return number;
    }

    private static LogMessage.Retained partOf(NodeId node, RetainedLogs all) {
        return new LogMessage.Retained(
                all.service(), all.until(), all.tail(), all.except().getOrDefault(node, List.of()));
    }

    /// Notes the services of which a node has logs, and lets it discard those that were removed.
    void reported(NodeId node, List<ServiceId> services, Predicate<ServiceId> exists) {
        holders.replace(node, services);
        services.stream().filter(exists.negate()).forEach(this::discard);
    }

    /// Lets the nodes delete the logs of a removed service. A node without a session reports the service again when it returns.
    void discard(ServiceId service) {
        for (NodeId node : holders.remove(service)) {
            NodeLink link = links.get(node);
            if (link != null) {
                link.send(new LogMessage.DiscardLogs(service));
            }
        }
    }

    void discardUnless(Predicate<ServiceId> exists) {
        holders.services().stream().filter(exists.negate()).forEach(this::discard);
    }

    void nodeRemoved(NodeId node) {
        holders.replace(node, List.of());
    }

    /// Cancels a subscription after its reader has disconnected.
    public void cancel(long number) {
        Subscription subscription = subscriptions.remove(number);
        if (subscription != null) {
            subscription.open.forEach(node -> {
                NodeLink link = links.get(node);
                if (link != null) {
                    link.send(new LogMessage.LogUnsubscribe(number));
                }
            });
        }
    }

    void connected(NodeLink link) {
        if (links.containsKey(link.nodeId())) {
            disconnected(link.nodeId()); // the node dropped its subscriptions with the old session
        }
        links.put(link.nodeId(), link);
    }

    void disconnected(NodeId node) {
        links.remove(node);
        subscriptions.forEach(
                (number, _) -> finish(number, node, "node " + node + " disconnected"));
    }

    void chunk(NodeId node, LogMessage.LogChunk chunk) {
        Subscription subscription = subscriptions.get(chunk.subscription());
        if (subscription != null && subscription.open.contains(node)) {
            var origin = new LogOrigin(node, chunk.task(), chunk.slot());
            subscription.sink.chunk(origin, chunk.stream(), chunk.data().toArray());
            chunk.more()
                    .forEach(line ->
                            subscription.sink.chunk(origin, chunk.stream(), line.toArray()));
            LogFlow flow = subscription.flows.get(node);
            if (flow != null && flow.receive(chunk.cost())) {
                subscription.sink.whenReady(
                        bytes -> flow.grant(bytes / Math.max(1, subscription.open.size())));
            }
        }
    }

    void end(NodeId node, LogMessage.LogEnd end) {
        finish(end.subscription(), node, end.error());
    }

    private void finish(long number, NodeId node, String error) {
        Subscription subscription = subscriptions.get(number);
        if (subscription == null || !subscription.open.remove(node)) {
            return;
        }
        if (!error.isEmpty()) {
            subscription.missing.add(error);
        }
        if (subscription.open.isEmpty() && subscriptions.remove(number) != null) {
            subscription.sink.end(subscription.missing);
        }
    }
}
