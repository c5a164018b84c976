package belt.control.https;

import belt.model.Availability;
import belt.model.Node;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.Placement;
import belt.model.Role;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.route.ProxyLabels;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Chooses the nodes that run the proxy.
///
/// @param handingOver whether a node is included only until the proxy runs on another one
/// @param size the number of nodes
record ProxyPlacement(Placement placement, boolean handingOver, int size) {
    /// Each task takes an address on every routed network, and has all HTTPS keys.
    private static final int MAX_NODES = 16;

    private static final int MIN_NODES = 3;

    /// How long a drained node waits for its successor, which may have to install HAProxy.
    private static final Duration HANDOVER_TIMEOUT = Duration.ofMinutes(3);

    static ProxyPlacement of(View view, Instant now) {
        var assigned = new HashSet<NodeId>();
        var serving = new HashSet<NodeId>();
        for (Task task : ProxySpec.tasks(view)) {
            NodeId node = task.nodeId();
            if (node != null && !task.desired().after(TaskState.RUNNING)) {
                assigned.add(node);
                if (task.state() == TaskState.RUNNING) {
                    serving.add(node);
                }
            }
        }
        List<Node> chosen = choose(view, assigned);
        Set<NodeId> ids =
                chosen.stream().map(Node::id).collect(Collectors.toCollection(HashSet::new));
        if (Collections.disjoint(ids, serving)) {
            serving.stream()
                    .flatMap(id -> view.node(id).stream())
                    .filter(node ->
                            node.spec().availability() != Availability.DRAIN
                                    || (!chosen.isEmpty()
                                            && now.isBefore(
                                                    node.meta()
                                                            .updatedAt()
                                                            .plus(HANDOVER_TIMEOUT))))
                    .forEach(node -> ids.add(node.id()));
        }
        return new ProxyPlacement(
                new Placement(constraints(ids), List.of(), 0, List.of()),
                !chosen.isEmpty() && ids.size() > chosen.size(),
                ids.size());
    }

    private static List<Node> choose(View view, Set<NodeId> assigned) {
        List<Node> usable = view.nodes().stream().filter(ProxyPlacement::isUsable).toList();
        if (view.nodes().stream().noneMatch(ProxyPlacement::isLabelled)) {
            return usable.size() <= MAX_NODES ? usable : subset(usable, assigned);
        }
        List<Node> labelled = usable.stream().filter(ProxyPlacement::isLabelled).toList();
        if (!labelled.isEmpty()) {
            return labelled;
        }
        // The label limits which nodes get the keys, and managers have them anyway.
        List<Node> managers = usable.stream().filter(node -> node.role() == Role.MANAGER).toList();
        return managers.isEmpty() ? subset(usable, assigned) : managers;
    }

    /// Keeps the proxies where they are, and adds the oldest workers if there are too few.
    private static List<Node> subset(List<Node> usable, Set<NodeId> assigned) {
        long present = usable.stream().filter(node -> assigned.contains(node.id())).count();
        return usable.stream()
                .sorted(
                        Comparator.comparing((Node node) ->
                                        !node.description()
                                                .features()
                                                .contains(NodeDescription.NETWORKS))
                                .thenComparing(node -> !assigned.contains(node.id()))
                                .thenComparing(node -> node.role() == Role.MANAGER)
                                .thenComparingLong(Node::number))
                .limit(Math.clamp(present, MIN_NODES, MAX_NODES))
                .toList();
    }

    private static List<String> constraints(Set<NodeId> ids) {
        String list = ids.stream().map(NodeId::value).sorted().collect(Collectors.joining("|"));
        return List.of("node.id==" + (ids.isEmpty() ? "none" : list));
    }

    /// A paused or outdated node gets no new tasks, so its routes would not be updated.
    private static boolean isUsable(Node node) {
        return node.takesTasks() && node.status().state() != NodeState.DOWN;
    }

    private static boolean isLabelled(Node node) {
        return "true".equalsIgnoreCase(node.spec().labels().get(ProxyLabels.NODE));
    }

    /// Whether a change of a node can change the placement.
    static boolean dependsOn(@Nullable Node before, @Nullable Node after) {
        return before == null
                || after == null
                || !before.spec().equals(after.spec())
                || before.role() != after.role()
                || isUsable(before) != isUsable(after)
                || !before.description().features().equals(after.description().features());
    }
}
