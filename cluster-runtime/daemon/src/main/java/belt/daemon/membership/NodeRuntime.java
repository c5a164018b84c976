package belt.daemon.membership;

import belt.agent.backup.BackupSession;
import belt.agent.health.NodeConditions;
import belt.agent.health.ResourceProbe;
import belt.agent.image.NodeImages;
import belt.agent.network.LeaderDirectory;
import belt.agent.task.Executor;
import belt.agent.upgrade.Installation;
import belt.agent.usage.MachineMeter;
import belt.agent.usage.TaskMeter;
import belt.agent.volume.EngineVolumes;
import belt.agent.volume.LocalVolumes;
import belt.api.NetworkMessage;
import belt.daemon.trust.SshAccess;
import belt.http.swarm.adoption.AdoptionApi;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.Platform;
import belt.model.health.TakenPort;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The parts of the node that do not depend on the cluster: its resources, its engine, its forwarder.
public interface NodeRuntime {
    /// The node's description of itself; must not block.
    NodeDescription description();

    /// Where the parts of beltd report the jobs that they cannot do.
    NodeConditions conditions();

    /// Sets the cluster's heartbeat period, which also applies to the node's own parts.
    void heartbeat(Duration period);

    /// Names the hosts to which the node checks that it can connect.
    ///
    /// @param managers the other managers while the node has a session; otherwise empty
    default void checkConnections(Supplier<List<InetSocketAddress>> managers) {}

    /// The node's name.
    String hostname();

    Platform platform();

    /// The ID that the firmware or hypervisor gives this machine, if any.
    default Optional<String> hardwareId() {
        return Optional.empty();
    }

    /// The executor of tasks under this node id.
    Executor executor(NodeId id);

    /// Reads what tasks use.
    TaskMeter meter();

    /// Applies an update of the cluster's networks.
    ///
    /// @return completes when all of it is applied
    CompletableFuture<Void> networks(NetworkMessage.NetworkUpdate update);

    /// The networks' questions to the leader; empty on a node that has none.
    default Optional<LeaderDirectory> directory() {
        return Optional.empty();
    }

    /// Removes the cluster's networks from the node, which leaves the cluster.
    void leaveNetworks() throws InterruptedException;

    /// Returns adopted projects to Docker Compose, after the node's tasks have ended for good.
    default void releaseProjects() throws InterruptedException {}

    /// The cluster's own images; empty on a node without an engine.
    default Optional<NodeImages> images() {
        return Optional.empty();
    }

    /// The part of {@link #volumes} that the agent needs.
    default Optional<? extends LocalVolumes> agentVolumes() {
        return volumes();
    }

    /// Applies the table of published ports.
    Consumer<NetworkMessage.IngressTable> forwarder();

    /// Empty on a node without an engine.
    default Optional<EngineVolumes> volumes() {
        return Optional.empty();
    }

    /// The calls of backup jobs to the leader; empty on a node that runs none.
    default Optional<BackupSession> backups() {
        return Optional.empty();
    }

    /// Blocks or allows the outbound connections of all tasks. Returns when that is in force.
    default void isolateTasks(boolean isolated) {}

    /// The directory whose `proc` and `etc` get the cluster's kernel settings; empty if the node must leave them alone.
    default Optional<Path> kernelRoot() {
        return Optional.empty();
    }

    /// Empty if the node cannot replace its beltd.
    default Optional<Installation> installation() {
        return Optional.empty();
    }

    default SshAccess ssh() {
        return SshAccess.NONE;
    }

    /// The published ports that the node leaves to other programs.
    default List<TakenPort> takenPorts() {
        return List.of();
    }

    /// Empty on a node that does not have a machine to itself.
    default Optional<ResourceProbe> resourceProbe() {
        return Optional.empty();
    }

    /// Empty on a node that does not have a machine to itself.
    default Optional<MachineMeter> machineMeter() {
        return Optional.empty();
    }

    /// Empty on a node without an engine.
    default Optional<AdoptionApi.Adoptions> adoptions() {
        return Optional.empty();
    }
}
