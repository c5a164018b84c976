package belt.http.swarm.network;

import belt.model.AttachedContainer;
import belt.model.Network;
import java.util.List;
import java.util.Optional;

/// The cluster's attachable networks on a worker, through its session with the leader. Implemented by the daemon.
public interface WorkerNetworks {
    /// @param name or id
    /// @return empty if there is none
    Optional<Network> find(String name) throws InterruptedException;

    /// @param wanted its network by id; with the requested addresses, or none
    /// @return with the assigned addresses
    AttachedContainer attach(AttachedContainer wanted) throws InterruptedException;

    /// @param attachments their ids
    void detach(List<String> attachments);

    /// The attachments of this node's containers.
    List<AttachedContainer> attached();
}
