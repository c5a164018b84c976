package belt.control.dispatcher;

import belt.api.KernelMessage;
import belt.core.kernel.KernelProfile;
import belt.model.NodeId;
import belt.model.StoredResource;
import belt.model.TaskState;
import belt.model.kernel.KernelOrder;
import belt.model.kernel.KernelSettings;
import belt.store.Store;
import belt.store.View;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Sends each node the kernel settings that it should have. The automatic profile counts the tasks that still wait for a node, so it grows
/// before they start. Used only by the dispatcher's thread.
final class KernelFeed {
    /// A change costs each node a write to its disk, which may be shared with other nodes.
    static final int BATCH = 250;

    static final Duration PAUSE = Duration.ofMillis(200);

    /// Beyond this, only running tasks count. The profile never shrinks, so a mistyped number of replicas must not raise it.
    static final int PLAUSIBLE_TASKS_PER_NODE = 250;

    private final Store store;
    private final Set<Session> followers = new HashSet<>();
    private final SequencedSet<Session> due = new LinkedHashSet<>();
    private @Nullable StoredResource stored;
    private KernelSettings settings = KernelSettings.DEFAULT;
    private Map<NodeId, KernelOrder.Mode> modes = Map.of();
    private Set<NodeId> acknowledged = Set.of();
    private KernelProfile automatic = KernelProfile.of(0, 0);
    private long nextBatchNanos;

    KernelFeed(Store store, long nowNanos) {
        this.store = store;
        this.nextBatchNanos = nowNanos;
    }

    /// Sends the order at once, so that it arrives before the node's tasks.
    void greet(Session session) {
        store.read(this::refresh);
        followers.add(session);
        send(session);
    }

    void disconnected(Session session) {
        followers.remove(session);
        due.remove(session);
    }

    /// Looks for changes, and tells the next nodes.
    void publish(long nowNanos) {
        store.read(this::refresh);
        if (due.isEmpty() || nowNanos - nextBatchNanos < 0) {
            return;
        }
        nextBatchNanos = nowNanos + PAUSE.toNanos();
        for (int sent = 0; sent < BATCH && !due.isEmpty(); sent++) {
            send(due.removeFirst());
        }
    }

    /// The profile only grows, so a cluster at the border between two sizes causes no further messages.
    private boolean refresh(View view) {
        long tasks = 0;
        for (TaskState state : TaskState.values()) {
            tasks += state.terminal() ? 0 : view.count(state);
        }
        long nodes = view.nodes().size();
        long expected = Math.min(tasks, nodes * PLAUSIBLE_TASKS_PER_NODE);
        var needed = KernelProfile.of(nodes, Math.max(expected, view.count(TaskState.RUNNING)));
        StoredResource current =
                view.resource(KernelSettings.KIND, KernelSettings.NAME).orElse(null);
        boolean grown = needed.neighbours() > automatic.neighbours();
        boolean edited = !Objects.equals(current, stored);
        if (grown) {
            automatic = needed;
        }
        if (edited) {
            stored = current;
            settings =
                    current == null ? KernelSettings.DEFAULT : KernelSettings.KIND.decode(current);
            modes = settings.modes();
            acknowledged = Set.copyOf(settings.acknowledged());
        }
        return (grown || edited) && due.addAll(followers);
    }

    private void send(Session session) {
        NodeId node = session.link.nodeId();
        KernelOrder.Mode mode = modes.getOrDefault(node, KernelOrder.Mode.AS_MARKED);
        session.link.send(
                new KernelMessage.Tune(
                        new KernelOrder(
                                settings.revision(),
                                settings.policy(),
                                automatic,
                                mode,
                                acknowledged.contains(node))));
    }
}
