package belt.operations.applications.relocation;

import belt.client.NodeSummary;
import belt.model.Availability;
import belt.model.NodeSpec;
import belt.model.NodeState;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The nodes in a {@link Forecast}, and what its current step does to them. The sets hold {@link PlannedNode#key keys}.
final class PlannedNodes {
    private final Map<String, PlannedNode> nodes = new LinkedHashMap<>();
    private final Set<String> active = new LinkedHashSet<>();
    private final Set<String> drained = new LinkedHashSet<>();
    private final Set<String> removed = new HashSet<>();
    private final Set<String> changed = new LinkedHashSet<>();

    /// One step of a change.
    ///
    /// @param affected the nodes that may lose tasks
    /// @param remaining all that are in the cluster afterwards
    /// @param returning those that accept tasks, or would if they were not drained in this step
    /// @param open those that accept tasks
    record Step(
            List<PlannedNode> affected,
            List<PlannedNode> remaining,
            List<PlannedNode> returning,
            List<PlannedNode> open,
            Set<String> drained,
            Set<String> removed) {
        boolean drains(PlannedNode node) {
            return drained.contains(node.key());
        }

        boolean removes(PlannedNode node) {
            return removed.contains(node.key());
        }
    }

    /// @return whether it accepts tasks
    boolean put(NodeSummary node, NodeSpec spec) {
        // After an election, nodes are unknown until their next heartbeat.
        boolean accepts =
                spec.availability() == Availability.ACTIVE
                        && node.state() != NodeState.DOWN
                        && !node.waits();
        put(PlannedNode.of(node, spec));
        if (!accepts) {
            active.remove(node.id());
        }
        return accepts;
    }

    void put(PlannedNode node) {
        nodes.put(node.key(), node);
        active.add(node.key());
    }

    Set<String> keys() {
        return nodes.keySet();
    }

    void activate(String key) {
        active.add(key);
    }

    void drain(String key) {
        drained.add(key);
    }

    void remove(String key) {
        removed.add(key);
        drain(key);
    }

    /// The node's tasks may no longer be permitted there.
    void recheck(String key) {
        changed.add(key);
    }

    boolean isAnyAffected() {
        return !changed.isEmpty() || !drained.isEmpty();
    }

    /// Applies the changes since the last step.
    Step finishStep() {
        changed.addAll(drained);
        List<PlannedNode> affected = select(changed);
        nodes.keySet().removeAll(removed);
        List<PlannedNode> returning = select(active);
        active.removeAll(drained);
        var step =
                new Step(
                        affected,
                        select(keys()),
                        returning,
                        select(active),
                        Set.copyOf(drained),
                        Set.copyOf(removed));
        changed.clear();
        drained.clear();
        removed.clear();
        return step;
    }

    private List<PlannedNode> select(Set<String> keys) {
        return keys.stream().flatMap(key -> Stream.ofNullable(nodes.get(key))).toList();
    }
}
