package belt.operations.membership.tracking;

import belt.client.ClusterSummary;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.model.state.OperationRecord.State;
import belt.operations.access.certificate.CaRotation;
import java.util.List;
import java.util.Optional;

/// What the managers change on their own once somebody has asked for it.
final class ManagersOperation {
    private ManagersOperation() {}

    /// The update of a service, or its way back; empty if none is under way.
    static Optional<ClusterOperation> update(ServiceSummary service) {
        return service.updateStatus()
                .filter(status -> !status.isCompleted())
                .map(status ->
                        new ClusterOperation(
                                "service/" + service.name(),
                                status.isPaused() ? State.PAUSED : State.RUNNING,
                                "",
                                "belt service ps " + service.name(),
                                status.startedAt(),
                                null,
                                status.message()));
    }

    static ClusterOperation caRotation(List<NodeSummary> nodes, ClusterSummary cluster) {
        long renewed =
                nodes.stream()
                        .filter(node -> !node.waits() && CaRotation.follows(node, cluster))
                        .count();
        return new ClusterOperation(
                "ca",
                State.RUNNING,
                "",
                "belt swarm ca",
                null,
                null,
                renewed + " of " + nodes.size() + " nodes have new certificates");
    }
}
