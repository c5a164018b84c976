package belt.http.swarm.node;

import belt.core.Secret;
import belt.core.json.JsonObject;
import belt.http.dto.MetricsText;
import belt.model.Availability;
import belt.model.Cluster;
import belt.model.ClusterSpec;
import belt.model.NodeId;
import belt.model.TaskId;
import belt.store.Store;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// This node as a member of a cluster. Implemented by the daemon; queries return at once, from memory.
public interface LocalNode {
    /// The states of Docker's API.
    enum State {
        INACTIVE,
        PENDING,
        ACTIVE,
        ERROR,
        LOCKED
    }

    /// The node's local state.
    ///
    /// @param id null while it belongs to no cluster
    /// @param address its advertised address without a port; empty while it belongs to no cluster
    /// @param state state of its membership
    /// @param manager whether it is a manager with a loaded state, with or without a leader
    /// @param error the last error; empty if there is none
    /// @param managers the known managers, including itself if it is one
    record Facts(
            @Nullable NodeId id,
            String address,
            State state,
            boolean manager,
            String error,
            List<RemoteManager> managers) {
        public Facts {
            managers = List.copyOf(managers);
        }

        /// A node that belongs to no cluster.
        public static final Facts NONE = new Facts(null, "", State.INACTIVE, false, "", List.of());
    }

    /// @param address host:port for node streams
    record RemoteManager(NodeId id, String address) {}

    /// Determines where requests about the cluster are handled.
    sealed interface Standing {
        /// The node belongs to no cluster.
        record NotMember() implements Standing {}

        /// It is a manager whose keys are locked.
        record Locked() implements Standing {}

        /// It is a worker.
        record Worker() implements Standing {}

        /// It is a manager whose state is not loaded yet.
        record Starting() implements Standing {}

        /// It is a manager without a known leader.
        record Leaderless(Store store) implements Standing {}

        /// It is a follower.
        ///
        /// @param leaderApi the leader's Docker API over TLS
        record Following(Store store, InetSocketAddress leaderApi) implements Standing {}

        /// It is the leader.
        record Leading(Store store, ClusterControl control) implements Standing {}
    }

    /// @param listenAddress `address[:port]`, default `0.0.0.0:2377`
    /// @param advertiseAddress empty = the configured one
    /// @param addressPool empty = default
    /// @param subnetSize 0 = default
    /// @param dataPathPort 0 = default
    /// @param expectedNodes the number of nodes to size the ingress network for; 0 = unknown
    record InitRequest(
            String listenAddress,
            String advertiseAddress,
            String dataPathAddress,
            int dataPathPort,
            List<String> addressPool,
            int subnetSize,
            int expectedNodes,
            boolean forceNewCluster,
            ClusterSpec spec,
            Availability availability) {
        public InitRequest {
            addressPool = List.copyOf(addressPool);
        }
    }

    /// @param remoteAddresses managers, `host[:port]`, at least one
    /// @param token the join token
    record JoinRequest(
            String listenAddress,
            String advertiseAddress,
            String dataPathAddress,
            List<String> remoteAddresses,
            Secret token,
            Availability availability) {
        public JoinRequest {
            remoteAddresses = List.copyOf(remoteAddresses);
        }
    }

    /// The node's local state.
    Facts facts();

    /// Where requests about the cluster are handled.
    Standing standing();

    /// Admits a request that may change the cluster's state.
    ///
    /// @return the action to run once when the request has ended; empty if the request must wait for the next leader
    default Optional<Runnable> admitChange() {
        return Optional.of(() -> {});
    }

    /// Initialises a cluster on this node. Returns once it is the leader and its node object shows it as a manager.
    NodeId init(InitRequest request);

    /// Continues a cluster from a backup on this node, as its only manager.
    ///
    /// @param backup what {@link Store#save} wrote
    /// @return this node's id
    NodeId restore(byte[] backup, boolean trial) throws InterruptedException;

    /// Joins a cluster. Returns once the first session is up.
    ///
    /// @throws belt.core.BeltException.StillRunning if that takes too long; the attempt continues
    void join(JoinRequest request) throws InterruptedException;

    /// Starts a locked manager.
    ///
    /// @throws belt.core.BeltException.MissingCredentials if the key is wrong
    /// @throws belt.core.BeltException.Conflict if the node is not locked
    void unlock(Secret key) throws InterruptedException;

    /// Stores another key for this manager's log.
    ///
    /// @param active whether it encrypts from now on; every manager must have the key by then
    /// @return false if the log is not encrypted
    boolean addLogKey(Secret key, boolean active) throws InterruptedException;

    /// Leaves the cluster.
    ///
    /// @param force even if that loses the quorum or the cluster's state
    void leave(boolean force) throws InterruptedException;

    /// When this node's certificate expires; empty while it belongs to no cluster.
    Optional<Instant> certificateEnd();

    /// Whether an operator's certificate was revoked, as far as this node knows.
    ///
    /// @param serial its serial number, in hexadecimal digits
    default boolean isRevoked(String serial) {
        return InfoApi.store(standing())
                .filter(store -> store.<Boolean>read(view -> isRevoked(view.cluster(), serial)))
                .isPresent();
    }

    private static boolean isRevoked(@Nullable Cluster cluster, String serial) {
        return cluster != null && cluster.isRevoked(serial);
    }

    /// The addresses that this host has or needs to reach, as ranges. Read from the system at each call.
    default List<String> usedRanges() {
        return List.of();
    }

    /// The cluster's own images; empty on a node without an engine.
    default Optional<ClusterImages> images() {
        return Optional.empty();
    }

    /// What this node contributes to `belt doctor`.
    default Diagnosis diagnosis() {
        return Diagnosis.NONE;
    }

    /// Lets a node that has lost its managers try these addresses too. It still accepts only managers of its cluster.
    ///
    /// @param addresses `host:port`
    default void suggestManagers(List<String> addresses) {}

    /// Frees the port on which a new worker passes its node bundle on.
    default void stopServingBundle() {}

    /// Writes the daemon's own metrics for `/metrics`.
    default void measure(MetricsText text) {}

    /// The state of the replicated log on this node, for `GET /belt/v1/raft`; `{}` on workers.
    JsonObject raft();

    /// Empty unless the task is running on this node.
    default Optional<LocalTask> findTask(TaskId id) {
        return Optional.empty();
    }
}
