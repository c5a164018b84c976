package belt.control.https;

import belt.control.allocator.ProxyAddresses;
import belt.model.Availability;
import belt.model.NetworkAttachment;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.Task;
import belt.model.TaskState;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Limits the proxies that were replaced but still have open connections. Deleting such a task makes its node kill it.
///
/// @param expired the numbers of the tasks to delete now
/// @param draining whether a drained node still runs a proxy
record ReplacedProxies(List<Long> expired, boolean draining) {
    private static final Duration DRAIN_GRACE = Duration.ofSeconds(30);

    /// Most replaced proxies exit within this time, so they do not count against the limits.
    private static final Duration GRACE = Duration.ofMinutes(5);

    private static final int MAX_PER_NODE = 16;

    private static final int MAX_PER_CLUSTER = 64;

    static ReplacedProxies of(View view, Instant now) {
        List<Task> newestFirst =
                ProxySpec.tasks(view).stream()
                        .filter(task -> task.state() == TaskState.RUNNING)
                        .sorted(Comparator.comparingLong(Task::number).reversed())
                        .toList();
        var expired = new ArrayList<Long>();
        var kept = new ArrayList<NodeId>();
        var heldNetworks = new ArrayList<String>();
        boolean draining = false;
        for (Task task : newestFirst) {
            Node node = Optional.ofNullable(task.nodeId()).flatMap(view::node).orElse(null);
            if (node == null || node.status().state() == NodeState.DOWN) {
                continue;
            }
            boolean drained = node.spec().availability() == Availability.DRAIN;
            draining |= drained;
            if (!task.desired().after(TaskState.RUNNING)
                    || now.isBefore(task.meta().updatedAt().plus(drained ? DRAIN_GRACE : GRACE))) {
                continue;
            }
            List<String> networks =
                    task.attachments().stream().map(NetworkAttachment::network).toList();
            if (drained
                    || networks.stream()
                            .anyMatch(id ->
                                    Collections.frequency(heldNetworks, id)
                                            >= addressLimit(view, id))
                    || kept.size() >= MAX_PER_CLUSTER
                    || Collections.frequency(kept, node.id()) >= MAX_PER_NODE) {
                expired.add(task.number());
            } else {
                kept.add(node.id());
                heldNetworks.addAll(networks);
            }
        }
        return new ReplacedProxies(expired, draining);
    }

    private static long addressLimit(View view, String network) {
        return view.network(network).map(ProxyAddresses::share).orElse((long) MAX_PER_CLUSTER);
    }
}
