package belt.operations.membership.upgrade;

import belt.client.NodeSummary;
import belt.operations.applications.relocation.Relocation;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;
import java.util.stream.Stream;

/// An upgrade of a cluster: first managers by demotion, then nodes in their roles. Either part may be empty.
///
/// @param nodes all nodes as they were when the plan was made
/// @param byDemotion what becomes of the tasks of the first part
/// @param byDrain the same for the second
/// @param batch how many workers are drained at once
/// @param reservedMounts the mounts that upgraded managers would no longer serve
public record UpgradePlan(
        List<NodeSummary> nodes,
        ManagerUpgradePlan managers,
        Relocation byDemotion,
        NodeUpgradePlan inPlace,
        Relocation byDrain,
        int batch,
        List<ReservedMount> reservedMounts) {
    public List<PlannedChange> planned() {
        return Stream.concat(managers.planned().stream(), inPlace.planned().stream()).toList();
    }

    /// How many nodes it changes.
    public int size() {
        return managers.steps().size() + inPlace.steps().size();
    }
}
