package belt.operations.access.api;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.Read;
import belt.core.BeltException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The nodes of a cluster, read when they are needed: a few of thousands come sooner than all. Each is read once. Not thread-safe.
public final class NodeIndex {
    private static final int IDS_IN_A_REQUEST = 100;

    /// For more, all nodes are read.
    private static final int MAX_IDS = 200;

    private final ClusterClient client;
    private final Map<String, NodeSummary> byId = new HashMap<>();
    private final Set<String> asked = new HashSet<>();
    private @Nullable List<NodeSummary> all;

    public NodeIndex(ClusterClient client) {
        this.client = client;
    }

    public List<NodeSummary> all() {
        if (all == null) {
            all = noted(client.nodes().list());
        }
        return all;
    }

    /// Reads many at once, for {@link #find}.
    ///
    /// @param ids may be empty texts, as of tasks without a node
    public void read(Collection<String> ids) {
        if (all != null) {
            return;
        }
        List<String> unread =
                ids.stream()
                        .filter(id -> !id.isEmpty() && !byId.containsKey(id) && asked.add(id))
                        .toList();
        if (unread.size() > MAX_IDS || client.hasRead(Read.NODES)) {
            all();
            return;
        }
        for (int from = 0; from < unread.size(); from += IDS_IN_A_REQUEST) {
            noted(
                    client.nodes()
                            .list(
                                    Map.of(
                                            "id",
                                            unread.subList(
                                                    from,
                                                    Math.min(
                                                            unread.size(),
                                                            from + IDS_IN_A_REQUEST)))));
        }
    }

    /// @throws BeltException.NotFound if there is none
    public NodeSummary require(String id) {
        return (client.hasRead(Read.NODES) ? find(id) : Optional.<NodeSummary>empty())
                .orElseGet(() -> client.nodes().require(id));
    }

    public Optional<NodeSummary> find(String id) {
        read(List.of(id));
        return Optional.ofNullable(byId.get(id));
    }

    private List<NodeSummary> noted(List<NodeSummary> nodes) {
        nodes.forEach(node -> byId.put(node.id(), node));
        return nodes;
    }
}
