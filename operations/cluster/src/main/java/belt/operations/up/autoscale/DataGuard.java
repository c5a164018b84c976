package belt.operations.up.autoscale;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.model.NodeState;
import belt.model.NodeVolumes;
import belt.model.Role;
import belt.operations.applications.relocation.Room;
import belt.operations.workspace.cluster.MachineLabels;
import belt.provider.Machine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/// Decides whether removing a machine could lose data. Unknown means that it could. Holds the answers of one moment; not thread-safe.
final class DataGuard {
    /// The ids are part of the URL.
    private static final int NODES_PER_REQUEST = 100;

    private final ClusterClient manager;
    private final Room room;
    private final Map<String, NodeVolumes> held;

    DataGuard(ClusterClient manager, Room room) {
        this.manager = manager;
        this.room = room;
        this.held = new HashMap<>(manager.volumes().reported());
    }

    static boolean isDown(NodeSummary node) {
        return node.state() == NodeState.DOWN || node.state() == NodeState.DISCONNECTED;
    }

    boolean hasReport(NodeSummary node) {
        return held.containsKey(node.id());
    }

    /// Replaces the stored reports of these nodes with their answers. Only a node that is down is still judged by its last report.
    void ask(List<NodeSummary> nodes) {
        List<String> ids =
                nodes.stream().filter(node -> !isDown(node)).map(NodeSummary::id).toList();
        ids.forEach(held::remove);
        ids.stream()
                .gather(Gatherers.windowFixed(NODES_PER_REQUEST))
                .forEach(some -> held.putAll(manager.volumes().survey(some)));
    }

    /// Why a node must stay.
    ///
    /// @param machine null if it no longer exists, or is not belt's to delete
    Optional<String> findReason(NodeSummary node, @Nullable Machine machine) {
        if (node.role() == Role.MANAGER) {
            return Optional.of(Member.MANAGER);
        }
        NodeVolumes report = held.get(node.id());
        Optional<String> data =
                Optional.ofNullable(report)
                        .flatMap(each -> each.describeData().stream().findFirst())
                        .or(() -> room.findData(node));
        if (data.isPresent()
                || report != null
                || machine == null
                || neverRanAnything(node, machine)) {
            return data.map(each -> "it holds " + each);
        }
        return Optional.of("it has not reported its data (its engine may not be responding)");
    }

    /// Why a machine without a node record must stay. One that failed to join is removed with its creation, so this one was a node.
    String reasonWithoutNode(String name) {
        return room.findClaimOn(name)
                .map(volume -> "it holds volume " + volume)
                .orElse("it is no longer a node, so its data cannot be checked");
    }

    /// A node describes its resources at the latest when it first connects, and gets no task before that.
    private static boolean neverRanAnything(NodeSummary node, Machine machine) {
        return machine.labels().containsKey(MachineLabels.AUTOSCALED)
                && node.description().resources().memoryBytes() == 0;
    }
}
