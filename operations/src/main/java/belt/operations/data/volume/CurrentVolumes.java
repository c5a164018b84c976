package belt.operations.data.volume;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.model.NodeVolumes;
import belt.operations.access.api.Apis;
import java.util.Optional;

/// Reads a node's volumes from the node itself. After a move, the report that the managers store lags behind for some time.
public final class CurrentVolumes {
    private CurrentVolumes() {}

    /// Empty if the node cannot be queried, in which case its last report is the best information.
    public static Optional<NodeVolumes> find(Apis apis, NodeSummary node)
            throws InterruptedException {
        if (!node.ready()) {
            return Optional.empty();
        }
        try {
            return apis.ofNode(node).disk().volumes();
        } catch (BeltException _) {
            return Optional.empty();
        }
    }
}
