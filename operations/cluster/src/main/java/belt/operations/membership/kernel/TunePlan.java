package belt.operations.membership.kernel;

import belt.client.NodeSummary;
import belt.core.Outcome;
import belt.model.NodeId;
import belt.model.kernel.KernelOrder;
import belt.model.kernel.KernelPolicy;
import belt.model.kernel.KernelSettings;
import belt.model.kernel.KernelStatus;
import belt.model.kernel.KernelValue;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// What `belt tune` would change.
///
/// @param nodes the selected nodes by name, without machines that are outside the cluster
/// @param previews one for each selected name
/// @param members all nodes of the cluster
public record TunePlan(
        TuneRequest request,
        KernelSettings stored,
        Map<String, NodeSummary> nodes,
        List<Outcome<KernelStatus>> previews,
        Set<NodeId> members) {
    public KernelPolicy policy() {
        return request.applyTo(stored.policy());
    }

    public boolean changesPolicy() {
        return !policy().equals(stored.policy());
    }

    /// The selected nodes that the settings do not reach because of an earlier revert.
    public List<String> leftReverted() {
        return previews.stream()
                .filter(each ->
                        request.mode() == KernelOrder.Mode.AS_MARKED
                                && each instanceof Outcome.Done<KernelStatus>(_, var status)
                                && status.marked())
                .map(Outcome::node)
                .toList();
    }

    /// Whether anything has to be stored.
    public boolean changes() {
        return changesPolicy()
                || !applyTo(stored).modes().equals(retained(stored))
                || OutcomeSummary.values(previews).stream().anyMatch(KernelStatus::isPending);
    }

    /// The next revision of the settings, which another admin may have changed since the plan was made.
    KernelSettings applyTo(KernelSettings current) {
        Map<NodeId, KernelOrder.Mode> modes = retained(current);
        KernelOrder.Mode mode = request.mode();
        var drifted = new ArrayList<NodeId>();
        for (Outcome<KernelStatus> preview : previews) {
            NodeSummary node = nodes.get(preview.node());
            if (node == null) {
                continue;
            }
            var id = new NodeId(node.id());
            boolean marked = false;
            if (preview instanceof Outcome.Done<KernelStatus>(_, var status)) {
                marked = status.marked();
                if (status.values().stream().anyMatch(KernelValue::hasDrifted)) {
                    drifted.add(id);
                }
            }
            if (mode != KernelOrder.Mode.AS_MARKED
                    && (request.revert() || marked || modes.containsKey(id))) {
                modes.put(id, mode);
            }
        }
        return current.with(request.applyTo(current.policy()), current.fromFile())
                .withModes(modes)
                .acknowledging(drifted);
    }

    private Map<NodeId, KernelOrder.Mode> retained(KernelSettings settings) {
        Map<NodeId, KernelOrder.Mode> modes = settings.modes();
        modes.keySet().retainAll(members);
        return modes;
    }

    /// The line of a plan that stores this policy.
    public static PlannedChange planned(KernelPolicy policy) {
        List<String> minimums =
                policy.minimums().entrySet().stream()
                        .map(each -> each.getKey() + "=" + each.getValue())
                        .toList();
        return PlannedChange.update(
                "kernel",
                "settings",
                Phrase.of(
                        "kernel.settings",
                        "automatic {0}, nodes {1}, minimums [{2}]",
                        policy.automatic(),
                        policy.nodes(),
                        minimums));
    }
}
