package belt.model;

import belt.core.spot.SpotLabels;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/// The desired configuration of a node.
///
/// @param name usually empty; the host name is displayed
/// @param settings operations in progress, applied engine options and labels
/// @param role the desired role
/// @param availability whether the scheduler may use it
public record NodeSpec(String name, NodeSettings settings, Role role, Availability availability) {
    public NodeSpec(String name, Map<String, String> labels, Role role, Availability availability) {
        this(name, new NodeSettings(labels), role, availability);
    }

    /// The labels that the API shows, including those that encode the settings.
    public Map<String, String> labels() {
        return settings.toMap();
    }

    public NodeOperations operations() {
        return settings.operations();
    }

    public NodeSpec changeOperations(UnaryOperator<NodeOperations> change) {
        return withSettings(settings.withOperations(change.apply(operations())));
    }

    public NodeSpec withEngineOptions(String options) {
        return withSettings(settings.withEngineOptions(options));
    }

    public NodeSpec withSettings(NodeSettings other) {
        return new NodeSpec(name, other, role, availability);
    }

    public NodeSpec withLabel(String key, String value) {
        var all = new HashMap<>(labels());
        all.put(key, value);
        return withLabels(all);
    }

    public NodeSpec withoutLabel(String key) {
        var all = new HashMap<>(labels());
        all.remove(key);
        return withLabels(all);
    }

    public NodeSpec withLabels(Map<String, String> other) {
        return new NodeSpec(name, other, role, availability);
    }

    public NodeSpec withRole(Role other) {
        return new NodeSpec(name, settings, other, availability);
    }

    public NodeSpec withAvailability(Availability other) {
        return new NodeSpec(name, settings, role, other);
    }

    /// Drained by the cluster itself.
    public NodeSpec drainedFor(String reason) {
        return withLabel(SpotLabels.DRAIN_REASON, reason).withAvailability(Availability.DRAIN);
    }

    /// Why the cluster has drained it; empty if it has not.
    public String drainReason() {
        return labels().getOrDefault(SpotLabels.DRAIN_REASON, "");
    }

    /// Without the reason of a drain that is over.
    public NodeSpec withoutOldReason() {
        return availability == Availability.DRAIN ? this : withoutLabel(SpotLabels.DRAIN_REASON);
    }
}
