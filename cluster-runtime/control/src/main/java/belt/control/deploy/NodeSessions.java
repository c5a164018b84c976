package belt.control.deploy;

import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.RelayedQuery;
import belt.model.deploy.AdoptionOrder;
import belt.model.image.ClusterImage;
import java.util.Optional;

/// What deployments need from the nodes' sessions. Calls may block.
public interface NodeSessions {
    /// The architecture of an image that the cluster keeps.
    Optional<String> findArchitecture(ClusterImage image);

    /// Tells the managers that keep a pinned image to give it this name.
    ///
    /// @return whether it has the name already
    boolean name(ClusterImage image);

    /// What a node has now; empty if it does not answer in time.
    Optional<NodeVolumes> survey(NodeId node) throws InterruptedException;

    /// @return status 200 if the node has carried out the order, and {@link RelayedQuery#NO_RESPONSE} if that is unknown
    RelayedQuery.Reply order(NodeId node, String project, AdoptionOrder order)
            throws InterruptedException;
}
