package belt.operations.membership.member;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.ShellWords;
import belt.model.NodeState;
import belt.model.preview.Preview;
import belt.operations.access.api.Apis;
import belt.operations.access.api.SwarmProblem;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.relocation.JoiningHosts;
import belt.operations.applications.relocation.Relocation;
import belt.operations.applications.service.ServiceProblem;
import belt.operations.membership.join.JoinProblem;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.util.List;

/// Checks whether a machine can replace a node. Changes nothing.
public final class ReplacementChecks {
    private final ClusterState cluster;
    private final Apis apis;

    public ReplacementChecks(ClusterState cluster, Apis apis) {
        this.cluster = cluster;
        this.apis = apis;
    }

    /// Refuses a machine that serves the cluster already: it would be one node fewer. One that an interrupted replacement
    /// has let in may continue.
    ///
    /// @throws BeltException.Conflict if it does
    public void requireFree(NodeSummary old, Machine next) throws InterruptedException {
        boolean begun = next.name().equals(old.operations().successor());
        boolean serves =
                !begun
                        && apis.findNode(apis.manager().client(), next.name()).stream()
                                .filter(NodeSummary::ready)
                                .map(NodeSummary::operations)
                                .anyMatch(state -> !old.hostname().equals(state.predecessor()));
        if (serves) {
            throw new BeltException.Conflict(
                            SwarmProblem.OTHER_CLUSTER,
                            next.name() + " is already a node of this cluster")
                    .withDetail(
                            "only a machine that is not in a cluster can replace " + old.hostname())
                    .withRemedy("belt node ls");
        }
    }

    /// @throws BeltException.InvalidInput if the machine was made bare, and no beltd answers on it
    public void requireDaemon(Machine next) throws InterruptedException {
        if (!Nodes.isNode(cluster, next) && apis.answering(List.of(next)).isEmpty()) {
            throw new BeltException.InvalidInput(
                            OperateProblem.NOT_READY,
                            next.name() + " is a bare machine, without beltd")
                    .withRemedy("belt repair " + next.name());
        }
    }

    /// What becomes of the old node's tasks and data. The new one has its labels, and none of its volumes but the claimed ones that are moved or restored.
    public Relocation relocation(
            NodeSummary old, Machine next, boolean movesVolumes, List<String> restored)
            throws InterruptedException {
        return Forecast.of(apis.manager().client())
                .join(next.name(), old.manager(), old.labels(), JoiningHosts.describe(apis, next))
                .movingVolumes(movesVolumes)
                .restoring(restored)
                .remove(List.of(old))
                .result();
    }

    /// Refuses a replacement that would end a service for good. If the node is down, the service has ended already.
    ///
    /// @throws BeltException.Conflict if one is pinned to the node
    /// @throws BeltException.Refused if its tasks have no other place for another reason
    public static void requireMovable(NodeSummary old, Machine next, Relocation relocation) {
        if (old.state() == NodeState.DOWN) {
            return;
        }
        for (Preview.Stranded each : relocation.stranded()) {
            if (each.cause() == Preview.Cause.CLAIM) {
                throw new BeltException.Refused(
                                ServiceProblem.NO_ROOM,
                                old.hostname() + " cannot be replaced: " + each.describe())
                        .withRemedy(
                                "belt node replace --move-volumes "
                                        + old.hostname()
                                        + " "
                                        + next.name());
            }
            if (each.cause() == Preview.Cause.CONSTRAINT) {
                throw new BeltException.Conflict(
                                JoinProblem.PINNED,
                                old.hostname() + " cannot be replaced: " + each.describe())
                        .withRemedy(
                                "belt service update --constraint-rm "
                                        + ShellWords.join(List.of(each.reason(), each.service())));
            }
        }
        relocation
                .findRefusal()
                .ifPresent(refusal -> {
                    throw refusal;
                });
    }
}
