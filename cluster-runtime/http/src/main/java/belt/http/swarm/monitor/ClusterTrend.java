package belt.http.swarm.monitor;

import belt.core.Deadline;
import belt.core.Loop;
import belt.core.LoopWork;
import belt.http.swarm.node.InfoApi;
import belt.http.swarm.node.LocalNode;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.Task;
import belt.model.TaskState;
import belt.store.Change;
import belt.store.Store;
import belt.store.View;
import belt.store.Watch;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Figures of the cluster during the last hour. Every manager keeps its own, from replicated state only, so that they are
/// there when it becomes the leader. Failures are counted as they happen, because old tasks are deleted. The monitor guards the samples and that count; it is
/// taken after the store's lock.
public final class ClusterTrend implements LoopWork {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterTrend.class);
    private static final Duration PERIOD = Duration.ofSeconds(10);
    private static final int HOUR = 360;

    /// The changes of tasks stay in memory for so long.
    private static final Duration COUNTING = Duration.ofSeconds(2);

    /// @param down nodes that are down
    /// @param running tasks that run on the other nodes
    /// @param failed tasks that failed or were rejected since the sample before
    record Sample(Instant at, int nodes, int down, int running, int failed) {}

    private final Loop loop = new Loop("trend", LOG::warn);
    private final LocalNode local;
    private final InstantSource clock;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private Deadline nextSample = Deadline.in(Duration.ZERO);

    private @Nullable Store followed;
    private @Nullable Watch watch;

    /// Earlier entries of the log are only replayed.
    private Instant begun = Instant.EPOCH;

    private int failed;

    public ClusterTrend(LocalNode local, InstantSource clock) {
        this.local = local;
        this.clock = clock;
    }

    @Override
    public Loop loop() {
        return loop;
    }

    /// Takes samples until the thread is interrupted.
    @Override
    public void run() {
        try {
            do {
                loop.attempt(this::round);
            } while (Deadline.in(COUNTING).pause(COUNTING));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            replace(null);
        }
    }

    private void round() {
        Store store = InfoApi.store(local.standing()).orElse(null);
        if (store != null && nextSample.passed()) {
            take(store);
            nextSample = Deadline.in(PERIOD);
        }
        count();
    }

    /// For one thread.
    void take(Store store) {
        Instant now = clock.instant();
        if (!store.equals(followed)) {
            followed = store;
            replace(store.watch(_ -> {}, Change.OfTask.class));
        }
        store.read(view -> add(view, now));
    }

    private void replace(@Nullable Watch next) {
        Watch before;
        synchronized (this) {
            before = watch;
            watch = next;
            begun = clock.instant();
        }
        if (before != null) {
            before.close();
        }
    }

    private synchronized Sample add(View view, Instant now) {
        count();
        Sample sample = sample(view, now, failed);
        failed = 0;
        samples.add(sample);
        if (samples.size() > HOUR) {
            samples.remove();
        }
        return sample;
    }

    private synchronized void count() {
        List<Watch.Commit> commits = watch == null ? null : watch.pollCommits();
        for (Watch.Commit commit : commits == null ? List.<Watch.Commit>of() : commits) {
            Instant at = commit.at();
            if (at == null || !at.isBefore(begun) || begun.isAfter(clock.instant())) {
                for (Change change : commit.changes()) {
                    if (change instanceof Change.OfTask(var before, var after)
                            && hasFailed(after)
                            && !hasFailed(before)) {
                        failed++;
                    }
                }
            }
        }
    }

    private static boolean hasFailed(@Nullable Task task) {
        return task != null
                && (task.state() == TaskState.FAILED || task.state() == TaskState.REJECTED);
    }

    private static Sample sample(View view, Instant now, int failed) {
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
        return new Sample(now, view.nodes().size(), down.size(), running, failed);
    }

    /// The oldest first. Failures since the last one make a further sample.
    synchronized List<Sample> samples() {
        count();
        var all = new ArrayList<>(samples);
        if (failed > 0 && !all.isEmpty()) {
            Sample last = all.getLast();
            all.add(new Sample(clock.instant(), last.nodes(), last.down(), last.running(), failed));
        }
        return all;
    }
}
