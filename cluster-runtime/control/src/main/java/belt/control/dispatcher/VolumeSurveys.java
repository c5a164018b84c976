package belt.control.dispatcher;

import belt.api.VolumeMessage;
import belt.core.Deadline;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Asks nodes over their sessions what is on their disks now. The autoscaler cannot ask them directly, because workers that joined by
/// themselves have no API certificate. Thread-safe.
public final class VolumeSurveys {
    /// For one request. A client that repeats its survey still gets the answers that come later.
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Duration OWN_TIMEOUT = Duration.ofMinutes(1);

    /// How long an open question is kept after its last request.
    private static final Duration RETENTION = Duration.ofMinutes(2);

    private record Question(long number, NodeId node) {}

    private record Pending(CompletableFuture<NodeVolumes> answer, Deadline expiry) {}

    private final Map<NodeId, NodeLink> links = new ConcurrentHashMap<>();
    private final Map<Question, Pending> open = new ConcurrentHashMap<>();

    public void connected(NodeLink link) {
        links.put(link.nodeId(), link);
    }

    public void disconnected(NodeLink link) {
        links.remove(link.nodeId(), link);
    }

    public void received(NodeId node, VolumeMessage.VolumeList answer) {
        Pending pending = open.get(new Question(answer.number(), node));
        if (pending != null) {
            pending.answer().complete(answer.volumes());
        }
    }

    /// A survey of the leader itself, which keeps no client waiting.
    public Map<NodeId, NodeVolumes> ask(Set<NodeId> nodes) throws InterruptedException {
        return ask(nodes, ThreadLocalRandom.current().nextLong(Long.MAX_VALUE), OWN_TIMEOUT);
    }

    /// Omits the nodes that are disconnected or have not answered yet.
    ///
    /// @param number identifies the survey, and is random. Only answers to the same survey count, so none is older than its first request
    public Map<NodeId, NodeVolumes> ask(Set<NodeId> nodes, long number)
            throws InterruptedException {
        return ask(nodes, number, TIMEOUT);
    }

    Map<NodeId, NodeVolumes> ask(Set<NodeId> nodes, long number, Duration timeout)
            throws InterruptedException {
        open.values().removeIf(pending -> pending.expiry().passed());
        List<NodeLink> asked =
                nodes.stream().flatMap(id -> Stream.ofNullable(links.get(id))).toList();
        var awaited = new HashMap<NodeId, CompletableFuture<NodeVolumes>>();
        for (NodeLink link : asked) {
            CompletableFuture<NodeVolumes> answer =
                    open.merge(
                                    new Question(number, link.nodeId()),
                                    new Pending(new CompletableFuture<>(), Deadline.in(RETENTION)),
                                    (old, fresh) -> new Pending(old.answer(), fresh.expiry()))
                            .answer();
            awaited.put(link.nodeId(), answer);
            // Repeated, because the listing may have failed. A node ignores a question that it is
            // working on.
            if (!answer.isDone()) {
                link.send(new VolumeMessage.ListVolumes(number));
            }
        }
        var missing = new CountDownLatch(awaited.size());
        awaited.values()
                .forEach(answer -> {
                    var _ = answer.thenRun(missing::countDown);
                });
        boolean _ = missing.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
        var answers = new HashMap<NodeId, NodeVolumes>();
        awaited.forEach((node, answer) -> {
            if (answer.isDone()) {
                answers.put(node, answer.resultNow());
                open.remove(new Question(number, node));
            }
        });
        return answers;
    }
}
