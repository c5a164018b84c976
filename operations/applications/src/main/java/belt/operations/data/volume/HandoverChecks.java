package belt.operations.data.volume;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.NameRanges;
import belt.model.NodeState;
import belt.model.TypedResource;
import belt.model.backup.VolumeHandover;
import belt.model.preview.Background;
import belt.model.preview.Proposal;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Polling;
import belt.operations.applications.deploy.Consent;
import belt.operations.applications.relocation.Forecast;
import belt.operations.workspace.invocation.Reporter;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What must hold before a handover copies data or stops a task.
public record HandoverChecks(Apis apis, Polling polling, Reporter out) {
    /// Also brings the images to the target.
    ///
    /// @throws BeltException.Refused if a node is too old, or the tasks could not start on the target
    /// @throws BeltException.Conflict if another handover has one of the volumes
    void require(List<ClaimedVolume> group, NodeSummary target) throws InterruptedException {
        ClusterClient manager = apis.manager().client();
        requireUpgraded(manager, group, target);
        requireFree(manager, group);
        Forecast forecast = Forecast.of(manager).judging(Proposal.Intent.CHANGE, Background.NONE);
        group.forEach(volume -> forecast.moveVolume(volume.name(), target));
        Consent.requireNoRefusal(forecast.result().findings(), out);
        new TargetImages(apis, polling, target).require(group);
    }

    static void requireUpgraded(
            ClusterClient manager, List<ClaimedVolume> group, NodeSummary target) {
        Set<String> involved =
                Stream.concat(
                                Stream.of(target.id()),
                                group.stream().map(each -> each.claim().nodeId()))
                        .collect(Collectors.toSet());
        List<String> old =
                manager.nodes().list().stream()
                        .filter(node -> node.manager() || involved.contains(node.id()))
                        .filter(node ->
                                node.state() != NodeState.DOWN
                                        && !node.description().knowsHandovers())
                        .map(NodeSummary::hostname)
                        .toList();
        if (!old.isEmpty()) {
            throw new BeltException.Refused(
                            VolumeProblem.CANNOT_MOVE,
                            "beltd on "
                                    + NameRanges.abbreviate(old)
                                    + " is too old to move or restore volumes: upgrade the cluster first")
                    .withRemedy("belt upgrade");
        }
    }

    private static void requireFree(ClusterClient manager, List<ClaimedVolume> group) {
        for (TypedResource<VolumeHandover> other : manager.resources().list(VolumeHandover.KIND)) {
            VolumeHandover handover = other.value();
            for (ClaimedVolume volume : group) {
                if (handover.reserves(volume.name())) {
                    throw new BeltException.Conflict(
                                    VolumeProblem.IN_USE,
                                    "volume %s is being moved or restored by operation %s"
                                            .formatted(volume.name(), handover.operation()))
                            .withDetail(
                                    "wait for it, or cancel it: belt op cancel "
                                            + handover.operation())
                            .withRemedy("belt op attach " + handover.operation());
                }
            }
        }
    }
}
