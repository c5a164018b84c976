package belt.agent.container;

import belt.agent.problem.AgentProblem;
import belt.core.BeltException;
import belt.model.NetworkAttachment;
import belt.model.PortConfig;
import belt.model.TaskId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// The cluster's networks for containers of this node.
public interface ContainerNetworks {
    /// For a node without cluster networks.
    ContainerNetworks NONE =
            new ContainerNetworks() {
                @Override
                public EngineSide prepare(String network) {
                    throw new BeltException.NotFound(
                            AgentProblem.NO_NETWORK, "network " + network + " is not on this node");
                }

                @Override
                public List<PortConfig> publish(
                        TaskId task, List<PortConfig> ports, List<NetworkAttachment> attachments) {
                    return List.of();
                }

                @Override
                public void release(TaskId task) {}

                @Override
                public void nameServers(TaskId task, List<String> addresses) {}
            };

    /// Where the `hosts` and `resolv.conf` files of tasks are kept; empty on a node without cluster networks.
    default Optional<Path> nameDirectory() {
        return Optional.empty();
    }

    /// Ensures that the engine has the network.
    ///
    /// @param network its id in the cluster
    EngineSide prepare(String network) throws InterruptedException;

    /// @param id the engine's id of the network
    /// @param ingress whether it is the ingress network
    /// @param gateways the node's own addresses on it
    /// @param internal whether it gives a container no default route
    record EngineSide(String id, boolean ingress, List<String> gateways, boolean internal) {
        public EngineSide {
            gateways = List.copyOf(gateways);
        }
    }

    /// Publishes host-mode ports of a task on the ingress network, where the engine publishes none. Idempotent.
    ///
    /// @param ports those of mode `host`; a published port 0 gets a free one
    /// @return the ports with their published numbers; empty for a task that is not on the ingress network
    /// @throws BeltException.Conflict if a port is taken
    List<PortConfig> publish(
            TaskId task, List<PortConfig> ports, List<NetworkAttachment> attachments);

    /// Reverts {@link #publish} and {@link #nameServers}.
    void release(TaskId task);

    /// Sets the name servers that resolve external names for the task; if empty, those of the node.
    void nameServers(TaskId task, List<String> addresses);

    /// Names the first process of a task's container, so that queries can be forwarded from its network namespace.
    default void started(TaskId task, long pid) {}
}
