package belt.overlay.kernel;

import belt.linux.NetNamespace;
import belt.model.NetworkAttachment;
import belt.model.Protocol;
import java.util.List;

/// Gives tasks that are plain processes a network namespace of their own.
public interface TaskNetworks {
    /// A port of the node that is forwarded to a task.
    record HostPort(Protocol protocol, int published, int target) {}

    /// @param task its id
    /// @param attachments its addresses on the cluster's networks
    /// @param ports its host-mode ports
    record Place(String task, List<NetworkAttachment> attachments, List<HostPort> ports) {
        public Place {
            attachments = List.copyOf(attachments);
            ports = List.copyOf(ports);
        }
    }

    /// @param nameServer address of the name server for all networks of the task
    record Joined(NetNamespace namespace, String nameServer) {}

    /// Creates a task's namespace, with `eth0`, `eth1` and so on for its attachments. An existing one is left
    /// unchanged.
    ///
    /// @throws belt.core.BeltException.NotFound if a network is not on this node
    /// @throws belt.core.BeltException.Unreachable if no manager has sent the list of networks yet
    Joined join(Place place) throws InterruptedException;

    /// Sets the name servers that resolve external names for a task.
    ///
    /// @param network the id of its first network, whose gateway it queries
    /// @param addresses empty = the node's name servers
    default void nameServers(String task, String network, List<String> addresses) {}

    /// Removes a task's namespace and ports; has no effect if they are gone.
    void leave(String task) throws InterruptedException;
}
