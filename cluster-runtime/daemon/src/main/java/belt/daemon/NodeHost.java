package belt.daemon;

import belt.core.Loop;
import belt.daemon.config.OwnAddresses;
import belt.daemon.membership.ClusterNode;
import belt.daemon.membership.NodeRuntime;
import belt.engine.ContainerTrial;
import belt.http.swarm.network.ClusterNetworks;
import belt.overlay.diagnosis.NodeDiagnosis;
import belt.pki.tls.CurrentIdentity;
import java.util.List;
import java.util.Optional;

/// The machine under a {@link Daemon}: all that it needs of a kernel and of an executor.
public interface NodeHost extends NodeRuntime, AutoCloseable {
    /// Gives a daemon that starts its host.
    interface Opener {
        NodeHost open(OwnAddresses addresses, CurrentIdentity identity);
    }

    /// Begins to watch the machine.
    ///
    /// @param changed called when the description has changed
    void start(Runnable changed);

    /// The API listens. Called again whenever beltd has taken the Docker socket's path from the engine.
    default void listening() {}

    /// Waits while containers are being restarted after a boot, so that a client does not meet them half way.
    default void awaitContainers() throws InterruptedException {}

    /// The loops that work on the machine.
    default List<Loop> loops() {
        return List.of();
    }

    /// The address ranges that the machine has or needs to reach, in CIDR form.
    List<String> usedRanges();

    /// The node's part of `belt doctor`; empty if it takes no part in the cluster's networks.
    Optional<NodeDiagnosis> diagnosis();

    /// Takes the published ports that other programs have released.
    ///
    /// @return their number
    default int reclaimPorts() {
        return 0;
    }

    /// The cluster's networks, for standalone containers.
    ClusterNetworks containerNetworks(ClusterNode node);

    /// Lets go of the machine; its tasks keep running.
    @Override
    void close();

    /// Empty on a node without an engine.
    default Optional<ContainerTrial> containerTrial() {
        return Optional.empty();
    }
}
