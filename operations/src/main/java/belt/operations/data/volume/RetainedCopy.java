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
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.invocation.Risks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/// A copy of a volume that a node keeps and no task uses: what a move or restore has replaced, or has staged and not activated.
///
/// @param claimed whether the volume's claim may refer to it, as after a cluster restore. Such a copy does not expire
public record RetainedCopy(NodeSummary node, InactiveCopy copy, boolean claimed) {
    /// For messages.
    public static final String RETENTION = CopyMetadata.RETENTION.toDays() + " days";

    /// Asks all nodes, and warns of those that may have copies and do not answer. The newest copy is first.
    public static List<RetainedCopy> list(ClusterContext context) throws InterruptedException {
        Apis apis = new AccessWiring(context).apis();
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
                context.out()
                        .warn(
                                node.hostname()
                                        + " is down, and has retained copies of "
                                        + Risks.named(reported));
            }
        }
        var copies = new ArrayList<RetainedCopy>();
        for (Outcome<List<RetainedCopy>> outcome :
                new Fanout(context.limits().parallel()).run(jobs)) {
            switch (outcome) {
                case Outcome.Done<List<RetainedCopy>> done -> copies.addAll(done.value());
                case Outcome.Failed<List<RetainedCopy>> failed ->
                        context.out()
                                .warn(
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

    public static RetainedCopy require(List<RetainedCopy> all, String id) {
        return all.stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseThrow(() ->
                        new BeltException.NotFound(
                                        VolumeProblem.NO_SUCH_COPY,
                                        "no retained copy has the ID '" + id + "'")
                                .withRemedy("belt volume ls --retained"));
    }

    static String notice(String volume, String node) {
        return node
                + " keeps its copy of "
                + volume
                + " for "
                + RETENTION
                + ": belt volume ls --retained";
    }

    public String id() {
        return copy.id();
    }

    public CopyMetadata metadata() {
        return copy.metadata();
    }

    public String volume() {
        return metadata().volume();
    }

    /// @throws BeltException.Conflict if the volume's claim names this copy, or may be about to
    public void requireRemovable(ClusterClient manager) {
        for (ClaimedVolume volume : ClaimedVolume.list(manager)) {
            if (!volume.name().equals(volume())) {
                continue;
            }
            VolumeHandover.requireNotHeld(volume);
            VolumeIdentity identity = volume.claim().identity();
            if (identity != null
                    && (identity.equals(metadata().former())
                            || identity.equals(metadata().staged()))) {
                throw new BeltException.Conflict(
                                VolumeProblem.IN_USE,
                                id() + " is the claimed copy of volume " + volume())
                        .withRemedy(
                                "belt volume move --retained "
                                        + id()
                                        + " "
                                        + volume()
                                        + " "
                                        + node.hostname());
            }
        }
    }
}
