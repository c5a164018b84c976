package belt.operations.access.api;

import belt.client.NodeClient;
import belt.client.NodeSummary;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Gatherers;

/// Follows machines until their nodes are ready. After the first poll, it reads only changed nodes and those that are not ready yet.
/// Not thread-safe.
public final class NodeArrivals {
    private static final int IDS_PER_REQUEST = 100;

    private final List<Machine> machines;
    private final Map<String, String> recordedIds;

    /// By ID, the least recently read first.
    private final SequencedMap<String, NodeSummary> nodes = new LinkedHashMap<>();

    private long nextVersion;

    public NodeArrivals(ClusterState cluster) {
        machines = cluster.inventory().read().machines();
        recordedIds = cluster.inventory().nodeIds().of(machines);
    }

    /// @param awaited machine names; the state of other nodes may be outdated
    public MachineNodes poll(NodeClient client, Set<String> awaited) {
        var unready = new LinkedHashSet<>(nodes.keySet());
        MachineNodes before = mapping();
        before.all().stream()
                .filter(node -> node.ready() || !awaited.contains(before.nameOf(node)))
                .forEach(node -> unready.remove(node.id()));
        for (NodeSummary node : client.listSince(nextVersion)) {
            nodes.putLast(node.id(), node);
            unready.remove(node.id());
            nextVersion = Math.max(nextVersion, node.version() + 1);
        }
        for (List<String> ids :
                unready.stream().gather(Gatherers.windowFixed(IDS_PER_REQUEST)).toList()) {
            List<NodeSummary> found = client.list(Map.of("id", ids));
            ids.forEach(nodes::remove);
            found.forEach(node -> nodes.putLast(node.id(), node));
            if (found.stream().filter(NodeSummary::ready).count() * 2 < found.size()) {
                break; // the leader is busy; the next poll continues with the others
            }
        }
        return mapping();
    }

    private MachineNodes mapping() {
        return new MachineNodes(machines, recordedIds, List.copyOf(nodes.values()));
    }
}
