package belt.http.swarm.network;

import belt.model.Network;
import belt.spec.ApiError;
import java.util.Optional;

/// The cluster's networks in this node's engine, for containers without a service. Implemented by the daemon.
@FunctionalInterface
public interface ClusterNetworks {
    /// For a node whose containers cannot join any.
    ClusterNetworks NONE =
            network -> {
                throw new ApiError(
                        501,
                        "containers of this node cannot join network "
                                + network.spec().name()
                                + ": beltd runs without the data plane");
            };

    /// Creates the engine's network for a cluster network if missing.
    ///
    /// @return the engine's id of it
    String ensure(Network network);

    /// Provides addresses for this node's containers while it is a worker.
    default Optional<WorkerNetworks> onWorker() {
        return Optional.empty();
    }
}
