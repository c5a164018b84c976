package belt.model;

import belt.core.spot.SpotLabels;
import java.util.HashMap;
import java.util.Map;

/// The desired configuration of a node.
///
/// @param name usually empty; the host name is displayed
/// @param labels node labels
/// @param role the desired role
/// @param availability whether the scheduler may use it
public record NodeSpec(
        String name, Map<String, String> labels, Role role, Availability availability) {
    /// Marks a manager that is demoted only for the duration of its upgrade.
    public static final String UPGRADING_LABEL = "belt.upgrading";

    public NodeSpec {
        labels = Map.copyOf(labels);
    }

    public NodeSpec withLabel(String key, String value) {
        var all = new HashMap<>(labels);
        all.put(key, value);
        return withLabels(all);
    }

    public NodeSpec withoutLabel(String key) {
        var all = new HashMap<>(labels);
        all.remove(key);
        return withLabels(all);
    }

    public NodeSpec withLabels(Map<String, String> other) {
        return new NodeSpec(name, other, role, availability);
    }

    public NodeSpec withRole(Role other) {
        return new NodeSpec(name, labels, other, availability);
    }

    public NodeSpec withAvailability(Availability other) {
        return new NodeSpec(name, labels, role, other);
    }

    /// Drained by the cluster itself.
    public NodeSpec drainedFor(String reason) {
        var all = new HashMap<>(labels);
        all.put(SpotLabels.DRAIN_REASON, reason);
        return new NodeSpec(name, all, role, Availability.DRAIN);
    }

    /// Why the cluster has drained it; empty if it has not.
    public String drainReason() {
        return labels.getOrDefault(SpotLabels.DRAIN_REASON, "");
    }

    /// Without the reason of a drain that is over.
    public NodeSpec withoutOldReason() {
        var all = new HashMap<>(labels);
        all.remove(SpotLabels.DRAIN_REASON);
        return availability == Availability.DRAIN
                ? this
                : new NodeSpec(name, all, role, availability);
    }
}
