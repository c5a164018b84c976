package belt.daemon.membership;

import belt.agent.image.ImageExchange;
import belt.api.SessionMessage.ManagerAddress;
import belt.control.allocator.PortAllocator;
import belt.control.ca.CaLoader;
import belt.control.dispatcher.DispatcherSettings;
import belt.control.dispatcher.ManagerDirectory;
import belt.control.image.ImagePlatforms;
import belt.control.join.CaServer;
import belt.control.migration.StateMigration;
import belt.control.ops.HandoverOps;
import belt.control.ops.ServiceOps;
import belt.control.ops.UpgradeOps;
import belt.control.preview.Previews;
import belt.core.BeltException;
import belt.core.Loop;
import belt.core.Secret;
import belt.daemon.config.DaemonConfig;
import belt.daemon.config.DaemonProblem;
import belt.daemon.trust.TrustRequests;
import belt.model.ClusterId;
import belt.model.ManagerLock;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.placement.Candidate;
import belt.pki.Member;
import belt.pki.tls.ChainCheck;
import belt.pki.tls.CheckingTrustManager;
import belt.pki.tls.CurrentIdentity;
import belt.pki.tls.CurrentKeyManager;
import belt.pki.tls.MemberCheck;
import belt.raft.EvictedPeers;
import belt.raft.RaftListener;
import belt.raft.RaftNode;
import belt.raft.RaftSettings;
import belt.raft.RaftStatus;
import belt.raft.StartMode;
import belt.store.Store;
import belt.transport.EventLoops;
import belt.transport.StreamLimits;
import belt.transport.StreamServer;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node's manager role: the replicated state, its log, the cluster port, and while it leads the control loops.
public final class ManagerRole implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ManagerRole.class);
    private static final Duration HAND_OVER = Duration.ofSeconds(5);
    private static final Duration TAKING_OVER = Duration.ofMinutes(2);
    private static final Duration MIGRATION_PAUSE = Duration.ofMillis(200);

    /// Handles events of the log that concern the whole node.
    public interface Owner {
        /// The node is no member of the Raft group any more.
        void raftRemoved();

        /// Adds what the node knows about the managers to the check of their certificates.
        ChainCheck<Member> raftPeers(MemberCheck certificates);

        /// Managers are to be locked or unlocked, or get another unlock key.
        void lockWanted(ManagerLock lock);

        /// The log has failed.
        void raftFailed(BeltException why);

        /// Answers members that ask the cluster port for images; empty if the node keeps none.
        Optional<ImageExchange> images();
    }

    private final NodeId self;
    private final Store store = new Store();
    private final AtomicReference<@Nullable LeaderRole> leading = new AtomicReference<>();
    private final RaftNode raft;
    private final ManagerDirectory directory;
    private final CaLoader cas;
    private final CaServer caServer;
    private final ClusterPortHandler port;
    private final StreamServer server;
    private final LockWatch lockWatch;
    private final DispatcherSettings dispatching;
    private final InstantSource clock;
    private final ImagePlatforms platforms;
    private final Function<Node, Candidate> candidates;
    private final Previews previews;
    private final ServiceOps services;
    private final HandoverOps handovers;
    private final UpgradeOps upgrades;
    private final Instant startedAt;
    private volatile boolean handsOver = true;

    /// From the start of a term until its loops have stopped.
    private volatile @Nullable LeaderRole running;

    private ManagerRole(
            DaemonConfig config,
            CurrentIdentity identity,
            @Nullable DiskCipher logKey,
            StartMode mode,
            EventLoops loops,
            Owner owner,
            Supplier<List<ManagerAddress>> told,
            InstantSource clock) {
        this.clock = clock;
        this.candidates = config.builtIn().candidates();
        this.platforms =
                new ImagePlatforms(
                        image -> leader().flatMap(role -> role.images().findArchitecture(image)));
        this.previews = new Previews(store, clock, platforms, this::survey, candidates);
        this.startedAt = clock.instant();
        this.dispatching = config.timers().dispatcher();
        this.self = new NodeId(identity.get().nodeId());
        // the log may make this node the leader before the constructor has ended: the listener
        // waits for it
        var ready = new Handover(owner);
        this.raft =
                RaftNode.start(
                        settings(
                                config,
                                identity,
                                logKey,
                                new ManagerReach(config.site(), told, store),
                                owner,
                                clock),
                        mode,
                        store,
                        ready,
                        clock);
        this.services = new ServiceOps(store, raft, PortAllocator::choose, clock);
        this.handovers = new HandoverOps(store, raft, clock);
        this.upgrades = new UpgradeOps(store, raft, clock);
        this.directory = new ManagerDirectory(store, raft::leader);
        RaftNode group = raft;
        Supplier<Secret> logKeyText = () -> logKey == null ? Secret.of("") : logKey.key().text();
        this.cas = new CaLoader(identity, clock);
        this.caServer =
                new CaServer(store, raft, directory, id -> votes(group, id), logKeyText, cas);
        this.port =
                new ClusterPortHandler(
                        caServer, new TrustRequests(store, raft, cas), directory, owner::images);
        try {
            this.server =
                    StreamServer.bind(
                            loops,
                            new StreamServer.Settings(
                                    new InetSocketAddress(
                                            config.builtIn().bindAddress(), config.clusterPort()),
                                    identity,
                                    port::admit,
                                    StreamLimits.DEFAULT),
                            port,
                            BundleCache.of(config, store, clock));
        } catch (BeltException e) {
            raft.close();
            throw e;
        }
        ready.complete(this);
        this.lockWatch = LockWatch.start(store, owner::lockWanted);
    }

    /// @param told the managers as the leader last named them to this node
    public static ManagerRole start(
            DaemonConfig config,
            CurrentIdentity identity,
            @Nullable DiskCipher logKey,
            StartMode mode,
            EventLoops loops,
            Owner owner,
            Supplier<List<ManagerAddress>> told,
            InstantSource clock) {
        return new ManagerRole(config, identity, logKey, mode, loops, owner, told, clock);
    }

    private static boolean votes(RaftNode group, NodeId id) {
        return group.status().peers().stream().anyMatch(peer -> peer.id().equals(id));
    }

    public static RaftSettings settings(
            DaemonConfig config,
            CurrentIdentity identity,
            @Nullable DiskCipher logKey,
            UnaryOperator<String> reach,
            Owner owner,
            InstantSource clock) {
        var member =
                new RaftSettings.Member(
                        new ClusterId(identity.get().clusterId()),
                        new NodeId(identity.get().nodeId()),
                        config.advertiseAddress() + ":" + config.raftPort(),
                        config.builtIn().bindAddress(),
                        config.raftPort(),
                        reach);
        var evictedPeers = EvictedPeers.in(folder(config));
        var managers = MemberCheck.managersOnly(identity, clock);
        var tls =
                new RaftSettings.PeerTls(
                        CurrentKeyManager.of(identity),
                        CheckingTrustManager.onEveryConnection(
                                owner.raftPeers(
                                        managers.except(
                                                peer -> evictedPeers.contains(peer.nodeId()))),
                                owner.raftPeers(managers)));
        return RaftSettings.of(member, folder(config), tls)
                .withElections(config.timers().elections())
                .withPauses(config.timers().raftPauses())
                .withCipher(logKey);
    }

    public static Path folder(DaemonConfig config) {
        return config.stateDir().resolve("raft");
    }

    /// Whether there is a log of an earlier run.
    public static boolean hasState(DaemonConfig config) {
        Path group = folder(config).resolve("group");
        if (!Files.isDirectory(group)) {
            return false;
        }
        try (var files = Files.list(group)) {
            return files.findAny().isPresent();
        } catch (java.io.IOException e) {
            throw new BeltException.OperationFailed(
                    DaemonProblem.STATE,
                    "cannot read state directory " + group + ": " + e.getMessage(),
                    e);
        }
    }

    public NodeId self() {
        return self;
    }

    public Store store() {
        return store;
    }

    public RaftNode raft() {
        return raft;
    }

    public ManagerDirectory directory() {
        return directory;
    }

    CaServer caServer() {
        return caServer;
    }

    public CaLoader cas() {
        return cas;
    }

    public InstantSource clock() {
        return clock;
    }

    /// How long a request waits for a leader: longer among slow managers, and at one that is elected and starts its loops.
    public Duration leaderWait(Duration usual) {
        return raft.isLeader() ? TAKING_OVER : raft.stretch(usual);
    }

    /// Shared by all requests, because it orders those with routes.
    public ServiceOps services() {
        return services;
    }

    /// Shared by all requests, because it orders the submissions.
    public HandoverOps handovers() {
        return handovers;
    }

    /// Shared by all requests, because it lets only one upgrade begin.
    public UpgradeOps upgrades() {
        return upgrades;
    }

    public ImagePlatforms platforms() {
        return platforms;
    }

    public Previews previews() {
        return previews;
    }

    /// A client is waiting, so a slow node gets only as long as in one of its own requests.
    private Map<NodeId, NodeVolumes> survey(Set<NodeId> nodes) throws InterruptedException {
        LeaderRole role = leading.get();
        return role == null || nodes.isEmpty()
                ? Map.of()
                : role.volumes().ask(nodes, ThreadLocalRandom.current().nextLong(Long.MAX_VALUE));
    }

    /// What runs only on the leader; empty if this manager does not lead.
    public Optional<LeaderRole> leader() {
        return Optional.ofNullable(leading.get());
    }

    /// The loops that a leader needs; they may outlast its term if they hang.
    public List<Loop> controlLoops() {
        return Optional.ofNullable(running).map(LeaderRole::controlLoops).orElse(List.of());
    }

    /// All other loops of this manager.
    public List<Loop> loops() {
        var all = new ArrayList<>(raft.loops());
        Optional.ofNullable(running).ifPresent(role -> all.addAll(role.otherLoops()));
        return all;
    }

    private void lead() {
        if (!migrate()) {
            return;
        }
        var role =
                new LeaderRole(
                        store,
                        raft,
                        services,
                        new RaftAdapter(raft, self),
                        directory,
                        self,
                        dispatching,
                        candidates,
                        clock,
                        startedAt);
        role.dispatcher().follow(raft::stretch);
        role.dispatcher().watchLogs(raft::stalledFollowers);
        running = role;
        role.start();
        leading.set(role);
        port.lead(role);
    }

    /// @return false if the term has ended first; the next leader then continues
    private boolean migrate() {
        while (true) {
            try {
                StateMigration.run(store, raft);
                return true;
            } catch (BeltException.Unreachable e) {
                LOG.info("the migration of the state was interrupted: {}", e.getMessage());
                LockSupport.parkNanos(MIGRATION_PAUSE.toNanos());
                if (!raft.isLeader()) {
                    return false;
                }
            }
        }
    }

    private void follow() {
        LeaderRole role = leading.getAndSet(null);
        port.follow();
        if (role != null) {
            role.close();
        }
        running = null;
    }

    /// Makes {@link #close} leave it to the other managers to notice.
    public void keepLeadership() {
        handsOver = false;
    }

    /// Stops in an orderly way: leadership is transferred first, if there is another manager.
    @Override
    public void close() {
        if (handsOver
                && raft.isLeader()
                && raft.status().peers().stream().anyMatch(RaftStatus.Peer::works)) {
            try {
                raft.handOverLeadership(HAND_OVER);
            } catch (BeltException e) {
                LOG.info("leadership transfer before shutdown failed: {}", e.getMessage());
            }
        }
        lockWatch.close();
        server.close();
        raft.close();
        follow();
    }

    /// Delays the log's events until the manager role is complete.
    private static final class Handover implements RaftListener {
        private final Owner owner;
        private final java.util.concurrent.CompletableFuture<ManagerRole> ready =
                new java.util.concurrent.CompletableFuture<>();

        Handover(Owner owner) {
            this.owner = owner;
        }

        void complete(ManagerRole role) {
            ready.complete(role);
        }

        private void tell(Consumer<ManagerRole> news) {
            news.accept(ready.join());
        }

        @Override
        public void becameLeader(long term) {
            tell(ManagerRole::lead);
        }

        @Override
        public void lostLeadership() {
            tell(ManagerRole::follow);
        }

        @Override
        public void removed() {
            owner.raftRemoved();
        }

        @Override
        public void failed(BeltException why) {
            owner.raftFailed(why);
        }
    }
}
