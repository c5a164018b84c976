package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.model.ProjectMount;
import belt.model.ServiceVolumes;
import belt.model.placement.VolumeGroup;
import belt.operations.applications.relocation.GroupNodes;
import belt.operations.applications.relocation.PlannedNode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Chooses the nodes of one deployment's new claims. Not thread-safe.
final class ClaimReservations {
    private final Map<String, NodeSummary> reserved = new LinkedHashMap<>();

    /// A claim is stored before the services exist, if the scheduler could pick a node that suits only the first of them, or another node than
    /// the one whose path they already use.
    ///
    /// @param shared the node that its services share with others
    /// @return empty if the leader's choice will do
    Optional<NodeSummary> add(
            ClusterClient manager, ClaimStep.Claim step, Optional<NodeSummary> shared) {
        VolumeGroup group = step.group();
        boolean nodePath = ProjectMount.isNodePath(step.volume());
        if (ServiceVolumes.isPerSlot(step.volume()) || !(nodePath || group.dependsOnOrder())) {
            return Optional.empty();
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
            return Optional.empty();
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
                        .or(() ->
                                reserved.entrySet().stream()
                                        .filter(other ->
                                                group.volumes().contains(other.getKey())
                                                        || group.services().stream()
                                                                .anyMatch(each ->
                                                                        each.needs(other.getKey())))
                                        .map(Map.Entry::getValue)
                                        .findFirst())
                        .or(() -> shared)
                        .or(() -> GroupNodes.findFor(manager, group, reserved.values()));
        node.ifPresent(chosen -> reserved.put(step.volume(), chosen));
        return node;
    }
}
