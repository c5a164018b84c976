package belt.operations.data.volume;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.model.CopyMetadata;
import belt.model.InactiveCopy;
import belt.model.NodeState;
import belt.model.NodeVolumes;
import belt.model.VolumeIdentity;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.workspace.invocation.Limits;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.invocation.Risks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Finds the retained copies on the nodes, and reactivates them.
public record RetainedCopies(
        Apis apis, VolumeHandover.Factory handovers, Limits limits, Reporter out) {
    /// Asks all nodes, and warns of those that may have copies and do not answer. The newest copy is first.
    public List<RetainedCopy> list() throws InterruptedException {

        ClusterClient manager = apis.manager().client();
        List<ClaimSummary> claims = manager.volumes().claims();
        Map<String, NodeVolumes> reports = manager.volumes().reported();
        var jobs = new ArrayList<Fanout.Job<List<RetainedCopy>>>();
        MachineNodes nodes = apis.machineNodes(manager.nodes().list());
        for (NodeSummary node : nodes.all()) {
            List<String> reported = reports.getOrDefault(node.id(), NodeVolumes.NONE).retained();
            if (node.state() != NodeState.DOWN) {
                jobs.add(
                        new Fanout.Job<>(
                                node.hostname(),
                                () ->
                                        apis.of(nodes.requireMachine(node)).disk().copies().stream()
                                                .map(copy -> of(node, copy, claims))
                                                .toList()));
            } else if (!reported.isEmpty()) {
                out.warn(
                        node.hostname()
                                + " is down, and has retained copies of "
                                + Risks.named(reported));
            }
        }
        var copies = new ArrayList<RetainedCopy>();
        for (Outcome<List<RetainedCopy>> outcome : new Fanout(limits.parallel()).run(jobs)) {
            switch (outcome) {
                case Outcome.Done<List<RetainedCopy>> done -> copies.addAll(done.value());
                case Outcome.Failed<List<RetainedCopy>> failed ->
                        out.warn(
                                "cannot list the copies on "
                                        + failed.node()
                                        + ": "
                                        + failed.problem().getMessage());
            }
        }
        copies.sort(
                Comparator.comparing((RetainedCopy each) -> each.metadata().created()).reversed());
        return copies;
    }

    private static RetainedCopy of(NodeSummary node, InactiveCopy copy, List<ClaimSummary> claims) {
        return new RetainedCopy(
                node,
                copy,
                claims.stream()
                        .anyMatch(claim ->
                                copy.metadata().isNamedBy(claim.volume(), claim.identity())));
    }

    public void revert(VolumeRevert plan) throws InterruptedException {
        List<ClaimedVolume> volumes = plan.volumes();
        NodeSummary node = plan.node();

        ClusterClient target = apis.of(apis.requireMachine(node));
        var handover = handovers.create(volumes, node);
        if (!handover.supportsIdentities()) {
            throw new BeltException.Refused(
                            VolumeProblem.CANNOT_MOVE,
                            "a retained copy can only be brought back once all managers are upgraded")
                    .withRemedy("belt version --nodes");
        }
        handover.run(() -> {
            var staged = new HashMap<String, VolumeIdentity>();
            for (RetainedCopy copy : plan.copies()) {
                CopyMetadata metadata = copy.metadata();
                VolumeIdentity identity =
                        handover.nextIdentity(
                                ClaimedVolume.require(volumes, copy.volume()),
                                metadata.staged() != null ? metadata.staged() : metadata.former());
                target.disk().restage(copy.volume(), copy.id(), identity);
                staged.put(copy.volume(), identity);
            }
            return staged;
        });
        handover.awaitServices();
    }
}
