package belt.operations.membership.tracking;

import belt.client.ClusterSummary;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.model.state.OperationRecord.State;
import belt.operations.access.certificate.CaRotation;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What the managers change on their own once somebody has asked for it.
final class ManagersOperation {
    private ManagersOperation() {}

    /// The update of a service, or its way back; empty if none is under way.
    static Optional<ClusterOperation> update(ServiceSummary service) {
        State state =
                switch (service.updateState()) {
                    case "updating", "rollback_started" -> State.RUNNING;
                    case "paused", "rollback_paused" -> State.PAUSED;
                    default -> State.DONE;
                };
        return state == State.DONE
                ? Optional.empty()
                : Optional.of(
                        new ClusterOperation(
                                "service/" + service.name(),
                                state,
                                "",
                                "belt service ps " + service.name(),
                                instant(service.document().text("UpdateStatus", "StartedAt")),
                                null,
                                service.updateMessage()));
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

    private static @Nullable Instant instant(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeException _) {
            return null;
        }
    }
}
