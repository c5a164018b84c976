package belt.daemon.membership;

import belt.api.SessionMessage;
import belt.api.SessionMessage.ManagerAddress;
import belt.core.BeltException;
import belt.daemon.config.DaemonConfig;
import belt.pki.storage.DataKey;
import belt.pki.tls.CurrentIdentity;
import belt.raft.RaftNode;
import belt.raft.RaftSettings;
import belt.raft.StartMode;
import belt.store.Store;
import belt.store.StoreProblem;
import belt.transport.EventLoops;
import belt.transport.StreamClient;
import belt.transport.StreamLimits;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node's roles: every node is a worker, managers have the manager role too. Callers that start and stop roles must
/// do so one at a time; reads are allowed from any thread.
public final class NodeRoles {
    /// Creates the worker role; implemented by the node.
    public interface WorkerStart
            extends BiFunction<StreamClient, List<ManagerAddress>, WorkerRole> {}

    private static final Logger LOG = LoggerFactory.getLogger(NodeRoles.class);

    private final Supplier<DaemonConfig> config;
    private final CurrentIdentity identity;
    private final Supplier<Optional<DataKey>> logKey;
    private final ManagerRole.Owner owner;
    private final WorkerStart workers;
    private final InstantSource clock;
    private final EventLoops loops;
    private final StreamClient client;
    private volatile @Nullable ManagerRole manager;
    private volatile @Nullable WorkerRole worker;
    private volatile @Nullable NeighbourBundles neighbours;
    private boolean logLost;

    /// @param config supplies the current configuration
    /// @param logKey supplies the key of the managers' log
    /// @param owner receives the events of the manager's log
    /// @param workers starts the worker role; receives the managers found while joining
    public NodeRoles(
            Supplier<DaemonConfig> config,
            CurrentIdentity identity,
            Supplier<Optional<DataKey>> logKey,
            ManagerRole.Owner owner,
            WorkerStart workers,
            EventLoops loops,
            InstantSource clock) {
        this.loops = loops;
        this.client = new StreamClient(loops, StreamLimits.Buffers.DEFAULT);
        this.config = config;
        this.identity = identity;
        this.logKey = logKey;
        this.owner = owner;
        this.workers = workers;
        this.clock = clock;
    }

    /// The threads of all its streams.
    EventLoops loops() {
        return loops;
    }

    /// Connects to managers.
    public StreamClient client() {
        return client;
    }

    public Optional<ManagerRole> manager() {
        return Optional.ofNullable(manager);
    }

    public Optional<WorkerRole> worker() {
        return Optional.ofNullable(worker);
    }

    /// Whether another machine may be this node.
    boolean mayBeClone() {
        return worker().filter(role -> role.origin() != SessionMessage.Origin.ORIGINAL).isPresent();
    }

    public ManagerRole requireManager() {
        return manager()
                .orElseThrow(() -> new BeltException.Bug("the manager role is not running"));
    }

    public void startManager(StartMode mode) {
        closeNeighbours(); // the port is the manager's
        manager =
                ManagerRole.start(
                        config.get(),
                        identity,
                        DiskCipher.of(logKey),
                        mode,
                        loops,
                        owner,
                        () -> worker().map(role -> role.agent().managers()).orElse(List.of()),
                        clock);
    }

    /// Resumes the log of an earlier run, or waits for the group to send it.
    public void resumeManager() {
        startManager(ManagerRole.hasState(config.get()) ? StartMode.RESTART : StartMode.JOIN);
    }

    /// Resumes the log at the start of a manager that is not the only one. If the log is damaged or missing, the manager
    /// role stays off until {@link #rebuildLog} succeeds.
    void resumeAmongOthers() {
        String loss = "this manager has no Raft log";
        try {
            if (ManagerRole.hasState(config.get())) {
                startManager(StartMode.RESTART);
                return;
            }
        } catch (BeltException e) {
            if (e.code() != StoreProblem.DAMAGED) {
                throw e;
            }
            loss = String.valueOf(e.getMessage());
        }
        logLost = true;
        LOG.error("{}; it is rebuilt as soon as the other managers have a leader", loss);
    }

    boolean isLogLost() {
        return logLost;
    }

    /// Begins with an empty log. The node leaves the Raft group first: a member that has forgotten what it acknowledged
    /// could elect a leader that lacks it. Until the others have committed that, the old files stay.
    ///
    /// @return false if it has to be tried again
    boolean rebuildLog(WorkerRole session) {
        try {
            if (!session.raft().leave()) {
                return false;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
        LOG.info("rebuilding the Raft log from the leader");
        wipeLog();
        startManager(StartMode.JOIN);
        return true;
    }

    /// Writes a log with the content of a backup.
    public void restoreLog(Store content) {
        RaftNode.restore(settings(), content);
    }

    /// Rewrites the log for this manager alone; its server must be stopped.
    public void makeSole() {
        RaftNode.makeSole(settings());
    }

    private RaftSettings settings() {
        return ManagerRole.settings(
                config.get(),
                identity,
                DiskCipher.of(logKey),
                UnaryOperator.identity(),
                owner,
                clock);
    }

    public void stopManager() {
        ManagerRole role = manager;
        manager = null;
        if (role != null) {
            role.close();
        }
    }

    /// Stops the manager role and removes its log.
    public void endManager() {
        stopManager();
        wipeLog();
    }

    /// Removes the log of an incomplete init or join.
    public void wipeLog() {
        RaftNode.wipe(ManagerRole.folder(config.get()));
        logLost = false;
    }

    public void startWorker(List<ManagerAddress> known) {
        worker = workers.apply(client, known);
        if (manager == null
                && !ManagerRole.hasState(config.get())) { // else the port is needed soon
            closeNeighbours();
            neighbours = NeighbourBundles.open(config.get(), identity, loops, clock).orElse(null);
        }
    }

    /// May be called from any thread.
    void stopServingBundle() {
        Optional.ofNullable(neighbours).ifPresent(NeighbourBundles::end);
    }

    private void closeNeighbours() {
        if (neighbours != null) {
            neighbours.close();
            neighbours = null;
        }
    }

    public void stopWorker() {
        closeNeighbours();
        WorkerRole role = worker;
        worker = null;
        if (role != null) {
            role.close();
        }
    }

    /// Stops the worker role and removes its agent's state.
    public void endWorker() {
        stopWorker();
        WorkerRole.wipe(config.get());
    }

    /// Stops both roles and removes all of their state.
    public void end() {
        endWorker();
        endManager();
    }

    /// Stops both roles in an orderly way; the next run can start them again.
    public void stop() {
        stopWorker();
        stopManager();
    }
}
