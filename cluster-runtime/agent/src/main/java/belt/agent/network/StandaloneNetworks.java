package belt.agent.network;

import belt.api.NetworkMessage.Endpoint;
import belt.model.Network;
import java.util.List;

/// What containers that belong to no service need of their node's networks.
public interface StandaloneNetworks {
    /// The engine's id for a network that a container is about to join; the leader may announce the network only then.
    String engineNetwork(Network network) throws InterruptedException;

    /// Attachments of this node's containers that belong to no service.
    List<Endpoint> attached();
}
