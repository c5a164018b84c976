package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.model.Availability;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.placement.HostGroup;
import belt.operations.applications.relocation.PlannedNode;
import java.util.List;
import java.util.Optional;

/// Where the tasks of a deployment's services can be placed.
public record PossibleNodes(ClusterClient manager, List<ServiceSpec> deployed) {
    /// Reads the cluster on each call.
    public boolean include(ServiceSpec spec, NodeSummary node) {
        if (node.availability() != Availability.ACTIVE
                || !spec.constraints().stream().allMatch(PlannedNode.of(node)::mayMeet)) {
            return false;
        }
        VolumeState state = VolumeState.read(manager, manager.services().list(), List.of(spec));
        var volumes = new ServiceVolumes(spec);
        Optional<String> tied =
                HostGroup.volumesOf(spec).stream()
                        .filter(volume -> state.isClaimed(volume) || volumes.lists(volume))
                        .map(state::holders)
                        .filter(holders -> holders.size() == 1 && !spec.mode().isPerNode())
                        .map(holders -> holders.getFirst().key())
                        .findFirst()
                        .or(() ->
                                new FirstNodes(manager, deployed, _ -> {})
                                        .find(spec.name())
                                        .map(NodeSummary::id));
        return tied.map(node.id()::equals).orElse(true);
    }
}
