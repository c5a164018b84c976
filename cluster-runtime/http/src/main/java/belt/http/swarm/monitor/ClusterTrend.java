package belt.http.swarm.monitor;

import belt.core.Deadline;
import belt.http.swarm.node.InfoApi;
import belt.http.swarm.node.LocalNode;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.Task;
import belt.model.TaskState;
import belt.store.Store;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Figures of the cluster during the last hour. Every manager keeps its own, from replicated state only, so that they are
/// there when it becomes the leader. The lock guards the samples.
public final class ClusterTrend implements Runnable {
    private static final Duration PERIOD = Duration.ofSeconds(10);
    private static final int HOUR = 360;

    /// @param down nodes that are down
    /// @param running tasks that run on the other nodes
    /// @param failed tasks that failed or were rejected since the sample before
    record Sample(Instant at, int nodes, int down, int running, int failed) {}

    private final LocalNode local;
    private final InstantSource clock;
    private final Deque<Sample> samples = new ArrayDeque<>();

    public ClusterTrend(LocalNode local, InstantSource clock) {
        this.local = local;
        this.clock = clock;
    }

    /// Takes samples until the thread is interrupted.
    @Override
    public void run() {
        try {
            while (Deadline.in(PERIOD).pause(PERIOD)) {
                InfoApi.store(local.standing()).ifPresent(this::take);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    void take(Store store) {
        Instant now = clock.instant();
        Instant before = latest(now);
        Sample sample = store.read(view -> sample(view, before, now));
        synchronized (samples) {
            samples.add(sample);
            if (samples.size() > HOUR) {
                samples.remove();
            }
        }
    }

    private Instant latest(Instant now) {
        synchronized (samples) {
            return samples.isEmpty() ? now.minus(PERIOD) : samples.getLast().at();
        }
    }

    private static Sample sample(View view, Instant before, Instant now) {
        Set<NodeId> down =
                view.nodes().stream()
                        .filter(each ->
                                each.status().state() == NodeState.DOWN
                                        || each.description().engine().isDead())
                        .map(Node::id)
                        .collect(Collectors.toSet());
        int running =
                view.count(TaskState.RUNNING)
                        - down.stream()
                                .mapToInt(node -> view.countOn(node, TaskState.RUNNING))
                                .sum();
        int failed = 0;
        for (Node node : view.nodes()) {
            if (view.countOn(node.id(), TaskState.FAILED)
                            + view.countOn(node.id(), TaskState.REJECTED)
                    > 0) {
                for (Task task : view.tasksOn(node.id())) {
                    boolean hasFailed =
                            task.state() == TaskState.FAILED || task.state() == TaskState.REJECTED;
                    failed += hasFailed && task.status().at().isAfter(before) ? 1 : 0;
                }
            }
        }
        return new Sample(now, view.nodes().size(), down.size(), running, failed);
    }

    /// The oldest first.
    List<Sample> samples() {
        synchronized (samples) {
            return List.copyOf(samples);
        }
    }
}
