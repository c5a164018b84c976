package belt.control.dispatcher;

import belt.api.VolumeMessage;
import belt.core.RandomId;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.store.Store;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// Asks nodes over their sessions what is on their disks now. The autoscaler cannot ask them directly, because workers that joined by
/// themselves have no API certificate. Thread-safe.
public final class VolumeSurveys {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private record Question(long number, NodeId node) {}

    private final Store store;
    private final Map<NodeId, NodeLink> links = new ConcurrentHashMap<>();
    private final Map<Question, Consumer<NodeVolumes>> open = new ConcurrentHashMap<>();

    /// Starts at random, because a node may still answer the previous leader.
    private final AtomicLong numbers = new AtomicLong(RandomId.next().hashCode() * 1_000_000L);

    public VolumeSurveys(Store store) {
        this.store = store;
    }

    public void connected(NodeLink link) {
        links.put(link.nodeId(), link);
    }

    public void disconnected(NodeLink link) {
        links.remove(link.nodeId(), link);
    }

    public void received(NodeId node, VolumeMessage.VolumeList answer) {
        Consumer<NodeVolumes> waiting = open.remove(new Question(answer.number(), node));
        if (waiting != null) {
            waiting.accept(answer.volumes());
        }
    }

    /// Omits the nodes that are disconnected, too old or too slow.
    public Map<NodeId, NodeVolumes> ask(Set<NodeId> nodes) throws InterruptedException {
        List<NodeLink> asked =
                store.read(view ->
                        nodes.stream()
                                .filter(id ->
                                        view.node(id)
                                                .filter(node -> node.description().knowsVolumes())
                                                .isPresent())
                                .flatMap(id -> Optional.ofNullable(links.get(id)).stream())
                                .toList());
        long number = numbers.incrementAndGet();
        var answers = new ConcurrentHashMap<NodeId, NodeVolumes>();
        var missing = new CountDownLatch(asked.size());
        try {
            for (NodeLink link : asked) {
                open.put(
                        new Question(number, link.nodeId()),
                        held -> {
                            answers.put(link.nodeId(), held);
                            missing.countDown();
                        });
                link.send(new VolumeMessage.ListVolumes(number));
            }
            boolean _ = missing.await(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return Map.copyOf(answers);
        } finally {
            open.keySet().removeIf(question -> question.number() == number);
        }
    }
}
