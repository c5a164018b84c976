package belt.agent.network;

import belt.agent.container.ContainerNetworks;
import belt.agent.ingress.IngressForwarder;
import belt.agent.problem.AgentProblem;
import belt.agent.timer.Timer;
import belt.api.NetworkMessage.Endpoint;
import belt.api.NetworkMessage.MeshPort;
import belt.api.NetworkMessage.NetworkDelivery;
import belt.api.NetworkMessage.NetworkUpdate;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Loop;
import belt.engine.DockerEngine;
import belt.linux.NetNamespace;
import belt.model.Network;
import belt.model.Network.Subnet;
import belt.model.NetworkAttachment;
import belt.model.NetworkSpec;
import belt.model.PortConfig;
import belt.model.TaskId;
import belt.overlay.diagnosis.NodeDiagnosis;
import belt.overlay.host.Host;
import belt.overlay.kernel.KernelNetworks;
import belt.overlay.kernel.NetworkNamespaces;
import belt.overlay.kernel.TaskNetworks;
import belt.overlay.kernel.TunnelKeys;
import belt.overlay.lookup.AddressLookups;
import belt.overlay.lookup.DemandWatch;
import belt.overlay.lookup.HeldEndpoints;
import belt.overlay.names.NameIndex;
import belt.overlay.names.NameServer;
import belt.overlay.names.NameStandby;
import belt.overlay.peers.PeerWatch;
import belt.overlay.peers.PingTargets;
import belt.overlay.table.NetworkTable;
import belt.overlay.table.NetworkTable.PortKey;
import belt.overlay.table.Peer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The cluster's networks on this node. Receives the leader's updates and applies them to the kernel, the name server,
/// the published ports and the engine. Closing leaves the kernel's state: connections continue without beltd.
///
/// The lock guards the table; it is not held during blocking calls.
public final class NodeNetworks implements ContainerNetworks, StandaloneNetworks, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeNetworks.class);
    private static final Duration SAVE_DELAY = Duration.ofSeconds(1);
    private static final Duration EXPIRY_ROUND = Duration.ofSeconds(2);
    private static final Duration LEAVING = Duration.ofSeconds(10);
    private static final Duration PRUNE_RETRY = Duration.ofSeconds(5);

    private final Host host;
    private final Timer timer;
    private final TableFile file;
    private final Path nameDirectory;
    private final TunnelKeys tunnelKeys;
    private final TunnelTrial trial;
    private final @Nullable EngineMirror engine;
    private final PublishedPorts ports;
    private final TaskResolvers resolvers;
    private final NameIndex index = new NameIndex();
    private final NameServer names;
    private final NameStandby standby;
    private final StandbyUpdates standbyUpdates;
    private final KernelNetworks kernel;
    private final Loop samples;
    private final NodeDiagnosis diagnosis;
    private final PeerWatch peers;
    private final LeaderDirectory directory = new LeaderDirectory(index::subscriptions);
    private final DemandWatch demand;
    private final AddressLookups lookups;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final NetworkTable table = new NetworkTable();
    private final HeldEndpoints held;
    private final AtomicBoolean expiryPlanned = new AtomicBoolean();
    private final AtomicBoolean savePlanned = new AtomicBoolean();
    private final AtomicBoolean prunePlanned = new AtomicBoolean();

    /// @param file where the table is saved
    /// @param standbyDirectory for the files of the standby name servers
    /// @param tunnelKeys for encrypted networks
    /// @param engine null on a node without one
    public NodeNetworks(
            Host host,
            Path file,
            Path standbyDirectory,
            TunnelKeys tunnelKeys,
            @Nullable DockerEngine engine,
            IngressForwarder forwarder,
            Timer timer) {
        this.host = host;
        this.timer = timer;
        this.file = new TableFile(file);
        this.nameDirectory = file.toAbsolutePath().resolveSibling("names");
        this.resolvers = new TaskResolvers(file.resolveSibling("resolvers"));
        this.tunnelKeys = tunnelKeys;
        this.engine = engine == null ? null : new EngineMirror(engine.networks());
        this.ports = new PublishedPorts(forwarder);
        this.held = new HeldEndpoints(host::address);
        this.lookups = new AddressLookups(host, this::isTold, directory);
        this.demand = new DemandWatch(host, index, directory);
        this.names = new NameServer(index, directory, resolvers, new SplittableRandom());
        this.kernel = new KernelNetworks(host, ports::isOurs, tunnelKeys, new Names());
        this.standby =
                new NameStandby(
                        host, NameStandby.DNSMASQ, standbyDirectory, index, resolvers, kernel);
        this.standbyUpdates = new StandbyUpdates(standby, this::nameClients, timer);
        this.diagnosis = new NodeDiagnosis(host, kernel, standby::problem);
        this.peers = new PeerWatch(host, this::pingTargets, this::avoid);
        diagnosis.onRepair(() -> forwarder.reclaim(_ -> true));
        forwarder.onRegained(
                (port, protocol) -> kernel.recheck(List.of(new PortKey(port, protocol))));
        Optional<NetworkUpdate> saved = this.file.read();
        this.trial =
                new TunnelTrial(
                        file.resolveSibling("tunnels-required"),
                        saved.filter(each -> !each.networks().isEmpty()).isPresent());
        saved.ifPresent(this::restore);
        peers.start();
        lookups.start();
        demand.start();
        samples = new PathSampler(diagnosis.paths(), this::pathTargets, timer).schedule();
    }

    private void restore(NetworkUpdate saved) {
        resolvers.load(
                saved.endpoints().stream()
                        .map(each -> each.key().id())
                        .collect(Collectors.toSet()));
        take(saved);
    }

    private List<NameStandby.Clients> nameClients() {
        lock.lock();
        try {
            return table.networks().stream().map(each -> nameClients(each.network())).toList();
        } finally {
            lock.unlock();
        }
    }

    private NameStandby.Clients nameClients(Network network) {
        String own = host.address();
        return new NameStandby.Clients(
                network,
                table.endpoints(network.id()).stream()
                        .filter(each -> each.host().equals(own))
                        .filter(each -> resolvers.queries(each, network.spec().ingress()))
                        .toList());
    }

    private boolean isTold(String network, String address) {
        return index.has(network, address) && !held.contains(network, address);
    }

    private final class Names implements NetworkNamespaces.Listener {
        @Override
        public void opened(Network network, NetNamespace namespace) {
            peers.opened(network.id());
            lookups.opened(network.id());
            demand.opened(network.id());
            try {
                standby.opening(network);
                names.open(network, namespace);
            } catch (BeltException e) {
                LOG.warn("cannot serve names on network {}", network.spec().name(), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void closed(String network) {
            demand.closed(network);
            lookups.closed(network);
            names.close(network);
        }
    }

    /// Applies an update of the leader.
    ///
    /// @return completes when all of it is in force
    public CompletableFuture<Void> apply(NetworkUpdate update) {
        if (update.full()) {
            standby.daemonStarted();
        }
        lock.lock();
        try {
            NetworkUpdate near = withinSite(held.keep(update, table, System.nanoTime()));
            CompletableFuture<Void> done = take(near.full() ? withLocalPorts(near) : near);
            plan(update);
            return done;
        } finally {
            lock.unlock();
        }
    }

    private void plan(NetworkUpdate update) {
        if (!held.isEmpty() && expiryPlanned.compareAndSet(false, true)) {
            timer.after(
                    EXPIRY_ROUND,
                    () -> Thread.ofVirtual().name("expire endpoints").start(this::expire));
        }
        planSave();
        if (update.full() || !update.removedNetworks().isEmpty()) {
            planPrune(Duration.ZERO);
        }
    }

    private void planSave() {
        if (savePlanned.compareAndSet(false, true)) {
            timer.after(
                    SAVE_DELAY, () -> Thread.ofVirtual().name("save networks").start(this::save));
        }
    }

    private void expire() {
        lock.lock();
        try {
            expiryPlanned.set(false);
            Optional<NetworkUpdate> expired = held.expire(table, System.nanoTime());
            expired.ifPresent(this::take);
            lookups.review();
            demand.review();
            plan(expired.orElse(NetworkUpdate.nothing(0)));
        } finally {
            lock.unlock();
        }
    }

    /// Tasks that are not on the ingress network are reached outside of every tunnel, so only within their site.
    private NetworkUpdate withinSite(NetworkUpdate update) {
        boolean several = tunneled(update);
        return several
                ? update.withPorts(
                        update.ports().stream().map(port -> port.within(host.site())).toList())
                : update;
    }

    private boolean tunneled(NetworkUpdate update) {
        return (update.full() ? update.networks() : table.networks())
                .stream().anyMatch(NetworkDelivery::tunneled);
    }

    /// The leader does not know this node's host-mode ports.
    private NetworkUpdate withLocalPorts(NetworkUpdate u) {
        var all = new ArrayList<>(u.ports());
        all.addAll(PublishedPorts.locals(table));
        return u.withPorts(all);
    }

    private CompletableFuture<Void> take(NetworkUpdate update) {
        lock.lock();
        try {
            Set<PortKey> touched = PublishedPorts.touched(update, table);
            table.apply(update);
            index.apply(update);
            ports.apply(update, touched, table);
            changed.signalAll();
            peers.changed();
            List<Network> onDemand =
                    table.networks().stream()
                            .filter(NetworkDelivery::onDemand)
                            .map(NetworkDelivery::network)
                            .toList();
            List<Network> partial =
                    table.networks().stream()
                            .filter(NetworkDelivery::partial)
                            .map(NetworkDelivery::network)
                            .toList();
            // The kernel's confirmation never arrives while any one network fails.
            demand.watch(onDemand);
            lookups.watch(partial);
            if (update.full()) {
                standbyUpdates.start();
                demand.review();
            }
            return kernel.apply(overlays(update))
                    .thenRun(() -> {
                        lookups.applied();
                        standbyUpdates.changed();
                    });
        } finally {
            lock.unlock();
        }
    }

    /// Networks of other drivers are handled by the engine alone.
    private static NetworkUpdate overlays(NetworkUpdate u) {
        List<NetworkDelivery> overlays =
                u.networks().stream()
                        .filter(each -> each.network().spec().driver().equals(NetworkSpec.OVERLAY))
                        .toList();
        return overlays.size() == u.networks().size() ? u : u.withNetworks(overlays);
    }

    private void save() {
        savePlanned.set(false);
        file.write(all());
        resolvers.save();
    }

    private NetworkUpdate all() {
        lock.lock();
        try {
            return table.all();
        } finally {
            lock.unlock();
        }
    }

    /// Removes all networks from the node, which leaves the cluster. Waits for the kernel, since beltd may be removed next.
    public void leave() throws InterruptedException {
        CompletableFuture<Void> removed = apply(TableFile.empty());
        tunnelKeys.replace();
        trial.end();
        if (!Deadline.in(LEAVING).await(Duration.ofMillis(20), removed::isDone)) {
            LOG.warn("the cluster's networks were not removed within {}", LEAVING);
        }
        standbyUpdates.update();
    }

    // ---- the engine's side ----

    private void planPrune(Duration delay) {
        if (engine != null && prunePlanned.compareAndSet(false, true)) {
            timer.after(delay, () -> Thread.ofVirtual().name("prune networks").start(this::prune));
        }
    }

    private void prune() {
        prunePlanned.set(false);
        boolean done = false;
        try {
            done = engine == null || engine.prune(this::has);
        } catch (BeltException e) {
            LOG.debug("cannot remove unused engine networks now: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        }
        if (!done) {
            planPrune(PRUNE_RETRY);
        }
    }

    private boolean has(String network) {
        lock.lock();
        try {
            return table.network(network).isPresent();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public EngineSide prepare(String id) throws InterruptedException {
        Network network = require(id);
        return new EngineSide(
                engineNetwork(network),
                network.spec().ingress(),
                gateways(network),
                network.spec().internal());
    }

    @Override
    public String engineNetwork(Network network) throws InterruptedException {
        if (engine == null) {
            throw new BeltException.NotFound(
                    AgentProblem.NO_ENGINE, "this node has no container engine");
        }
        return engine.ensure(network);
    }

    Network require(String id) {
        lock.lock();
        try {
            return table.network(id)
                    .map(NetworkDelivery::network)
                    .orElseThrow(() ->
                            new BeltException.Unreachable( // the leader may still announce it
                                    AgentProblem.NO_NETWORK,
                                    "network " + id + " not found on this node"));
        } finally {
            lock.unlock();
        }
    }

    static List<String> gateways(Network network) {
        return network.subnets().stream().map(Subnet::gateway).toList();
    }

    /// Waits until the leader has assigned an address on a network to an endpoint of this node.
    boolean awaitGiven(String network, String address, Duration timeout)
            throws InterruptedException {
        long nanos = timeout.toNanos();
        lock.lockInterruptibly();
        try {
            while (!isGiven(network, address)) {
                if (nanos <= 0) {
                    return false;
                }
                nanos = changed.awaitNanos(nanos);
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public List<Endpoint> attached() {
        lock.lock();
        try {
            return table.networks().stream()
                    .flatMap(each -> table.endpoints(each.network().id()).stream())
                    .filter(each -> each.service() == null && each.host().equals(host.address()))
                    .toList();
        } finally {
            lock.unlock();
        }
    }

    /// The network on which an endpoint of this node has one of the addresses.
    Optional<String> findNetworkOf(List<String> addresses) {
        lock.lock();
        try {
            return table.networks().stream()
                    .map(each -> each.network().id())
                    .filter(id -> addresses.stream().anyMatch(address -> isGiven(id, address)))
                    .findFirst();
        } finally {
            lock.unlock();
        }
    }

    private boolean isGiven(String network, String address) {
        return table.endpoints(network).stream()
                .filter(each -> each.host().equals(host.address()))
                .map(Endpoint::addresses)
                .anyMatch(each -> each.contains(address));
    }

    public List<Loop> loops() {
        return List.of(kernel.loop(), peers.loop(), lookups.loop(), demand.loop(), samples);
    }

    KernelNetworks kernel() {
        return kernel;
    }

    /// The questions to the leader about partial networks.
    public LeaderDirectory directory() {
        return directory;
    }

    /// As {@link KernelNetworks#trouble}.
    public String trouble() {
        return kernel.trouble();
    }

    /// The addresses of the other nodes whose tasks answer pings.
    public Set<String> answeringPeers() {
        return peers.answering();
    }

    /// See {@link PeerWatch#cutOff}.
    public Set<String> cutOffPeers() {
        return peers.cutOff();
    }

    /// This node's answers to `belt doctor`.
    public NodeDiagnosis diagnosis() {
        return diagnosis;
    }

    /// For tasks that are plain processes.
    public TaskNetworks forProcesses() {
        return new TaskNetworks() {
            @Override
            public Joined join(Place place) throws InterruptedException {
                return kernel.join(place);
            }

            @Override
            public void nameServers(String task, String network, List<String> addresses) {
                putNameServers(task, network, addresses);
            }

            @Override
            public void leave(String task) throws InterruptedException {
                resolvers.forget(task);
                kernel.leave(task);
            }
        };
    }

    /// Handles the engine's calls to the driver `belt`.
    ///
    /// @throws BeltException.NotFound on a node without an engine
    public PluginEndpoints pluginEndpoints() {
        if (engine == null) {
            throw new BeltException.NotFound(
                    AgentProblem.NO_ENGINE, "this node has no container engine");
        }
        return new PluginEndpoints(this, engine);
    }

    // ---- paths to other nodes ----

    /// Whether this node is in the {@link belt.model.TunnelPolicy.Stage#TRIAL trial} of its tunnels.
    public boolean isOnTrial() {
        return trial.isRunning();
    }

    /// Ends the trial if it has succeeded.
    ///
    /// @return whether it ended now
    public boolean reviewTrial() throws InterruptedException {
        if (!trial.isRunning() || !kernel.hasPassedTrial()) {
            return false;
        }
        LOG.info("all peers answer WireGuard: encrypting traffic over public addresses");
        trial.end();
        return true;
    }

    private Map<Peer, PingTargets> pingTargets() {
        lock.lock();
        try {
            return PingTargets.of(table, host.address());
        } finally {
            lock.unlock();
        }
    }

    private void avoid(Set<Peer> silent) {
        index.avoid(silent);
        kernel.avoid(silent);
        standbyUpdates.changed();
    }

    private List<Endpoint> pathTargets() {
        lock.lock();
        try {
            return PathSampler.targets(table, host.address());
        } finally {
            lock.unlock();
        }
    }

    // ---- tasks ----

    @Override
    public Optional<Path> nameDirectory() {
        return Optional.of(nameDirectory);
    }

    @Override
    public List<PortConfig> publish(
            TaskId task, List<PortConfig> wanted, List<NetworkAttachment> attachments) {
        lock.lock();
        try {
            HostModePorts chosen = HostModePorts.choose(table, task, wanted, attachments);
            if (!chosen.added().isEmpty()) {
                applyPorts(chosen.added(), List.of());
            }
            return chosen.published();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void release(TaskId task) {
        resolvers.forget(task.value());
        lock.lock();
        try {
            List<MeshPort> gone = HostModePorts.existing(table, task);
            if (!gone.isEmpty()) {
                applyPorts(List.of(), gone);
            }
        } finally {
            lock.unlock();
        }
    }

    private void applyPorts(List<MeshPort> added, List<MeshPort> gone) {
        apply(
                new NetworkUpdate(
                        false,
                        table.revision(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        added,
                        gone,
                        List.of(),
                        List.of()));
    }

    @Override
    public void started(TaskId task, long pid) {
        resolvers.started(task.value(), pid);
    }

    @Override
    public void nameServers(TaskId task, List<String> addresses) {
        putNameServers(task.value(), TaskResolvers.CONTAINER, addresses);
    }

    private void putNameServers(String task, String network, List<String> addresses) {
        if (resolvers.put(task, network, addresses)) {
            planSave();
            standbyUpdates.changed();
        }
    }

    private void handOverNames() {
        standbyUpdates.update();
        try {
            if (standby.handOver()) {
                names.drain();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        save();
        handOverNames();
        peers.close();
        lookups.close();
        demand.close();
        kernel.close();
        names.close();
    }
}
