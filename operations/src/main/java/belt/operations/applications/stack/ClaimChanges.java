package belt.operations.applications.stack;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.model.ProjectMount;
import belt.model.ServiceVolumes;
import belt.model.placement.VolumeGroup;
import belt.operations.applications.relocation.GroupNodes;
import belt.operations.applications.relocation.PlannedNode;
import java.util.Optional;
import java.util.stream.Stream;

/// Carries out the steps of a {@link ClaimPlan}. Each may be repeated.
record ClaimChanges(ClusterClient manager) {
    /// Stores a claim before the services exist, if the scheduler could pick a node that suits only the first of them, or another node than
    /// the one whose path they already use.
    ///
    /// @param shared the node that its services share with others
    /// @return whether a claim was stored
    boolean reserve(ClaimStep.Claim step, Optional<NodeSummary> shared) {
        VolumeGroup group = step.group();
        boolean nodePath = ProjectMount.isNodePath(step.volume());
        if (ServiceVolumes.isPerSlot(step.volume()) || !(nodePath || group.dependsOnOrder())) {
            return false;
        }
        VolumeState state =
                VolumeState.read(
                        manager,
                        manager.services().list(),
                        group.services().stream().map(ServiceVolumes::spec).toList());
        boolean needed = state.holders(step.volume()).isEmpty() ? group.dependsOnOrder() : nodePath;
        // the leader finds existing volumes, also by tasks that have ended
        if (state.isClaimed(step.volume())
                || !needed
                || state.services().stream().anyMatch(each -> each.mounts(step.volume()))) {
            return false;
        }
        Optional<NodeSummary> node =
                Stream.concat(
                                group.volumes().stream(),
                                state.claims().keySet().stream()
                                        .filter(volume ->
                                                group.services().stream()
                                                        .anyMatch(each -> each.needs(volume))))
                        .flatMap(volume -> state.holders(volume).stream())
                        .findFirst()
                        .map(PlannedNode::present)
                        .or(() -> shared)
                        .or(() -> GroupNodes.findFor(manager, group));
        if (node.isEmpty()) {
            return false;
        }
        try {
            manager.volumes()
                    .putClaim(
                            new ClaimSummary(step.volume(), 0, "", "", false, null, false),
                            node.get(),
                            false);
            return true;
        } catch (BeltException.Conflict _) {
            return false; // a concurrent deployment has claimed it
        }
    }

    /// Removes a claim that no service lists. The leader releases the others when their services are updated.
    void release(String volume) {
        if (manager.services().list().stream()
                .noneMatch(each -> new ServiceVolumes(each.spec()).lists(volume))) {
            manager.volumes().claims().stream()
                    .filter(claim -> claim.volume().equals(volume))
                    .forEach(manager.volumes()::removeClaim);
        }
    }
}
