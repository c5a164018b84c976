package belt.daemon;

import belt.agent.adoption.NodeAdoptions;
import belt.agent.backup.BackupExecutor;
import belt.agent.backup.BackupSession;
import belt.agent.backup.PauseLocks;
import belt.agent.backup.PausingCopier;
import belt.agent.container.ContainerExecutor;
import belt.agent.container.ContainerNetworks;
import belt.agent.describe.HostResources;
import belt.agent.describe.NetworkSupport;
import belt.agent.describe.NodeDescriber;
import belt.agent.exec.ExecExecutor;
import belt.agent.health.NodeConditions;
import belt.agent.health.ResourceProbe;
import belt.agent.health.WorkChecks;
import belt.agent.image.NodeImages;
import belt.agent.ingress.IngressForwarder;
import belt.agent.ingress.PortUsers;
import belt.agent.network.LeaderDirectory;
import belt.agent.network.NodeNetworks;
import belt.agent.network.TrialIsolation;
import belt.agent.task.Executor;
import belt.agent.task.RuntimeExecutor;
import belt.agent.task.StartLimiter;
import belt.agent.timer.SharedTimer;
import belt.agent.upgrade.Installation;
import belt.agent.usage.DiskMeter;
import belt.agent.usage.HostCounters;
import belt.agent.usage.MachineMeter;
import belt.agent.usage.TaskMeter;
import belt.agent.volume.EngineVolumes;
import belt.agent.volume.NodePath;
import belt.api.NetworkMessage;
import belt.core.Loop;
import belt.daemon.api.DaemonAdoptions;
import belt.daemon.api.DaemonNetworks;
import belt.daemon.config.BuildVersion;
import belt.daemon.config.CloudAddress;
import belt.daemon.config.DaemonConfig;
import belt.daemon.config.OwnAddresses;
import belt.daemon.config.PublicIpv6;
import belt.daemon.join.JoinHostKey;
import belt.daemon.membership.ClusterNode;
import belt.daemon.trust.LocalSshAccess;
import belt.daemon.trust.SshAccess;
import belt.engine.ContainerTrial;
import belt.engine.DockerEngine;
import belt.http.swarm.adoption.AdoptionApi;
import belt.http.swarm.network.ClusterNetworks;
import belt.linux.CgroupLayout;
import belt.linux.HardwareId;
import belt.linux.MountTable;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.Platform;
import belt.model.ProjectMount;
import belt.model.TaskRuntime;
import belt.model.health.TakenPort;
import belt.overlay.diagnosis.NodeDiagnosis;
import belt.overlay.host.Host;
import belt.overlay.kernel.TunnelKeys;
import belt.pki.tls.CurrentIdentity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This host: its name, resources and engine, and the executors of its tasks.
final class LocalRuntime implements NodeHost {
    private static final Logger LOG = LoggerFactory.getLogger(LocalRuntime.class);

    /// The interval of the engine's health checks.
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(5);

    /// One in this many checks covers the whole host (swarm-semantics §4.1: every 20 s).
    private static final int WHOLE = 4;

    /// The engine may miss as many heartbeats as the leader grants to a node.
    private static final int GRACE_BEATS = 3;

    private final OwnAddresses addresses;
    private final CloudAddress cloudAddress;
    private final String hostname;
    private final Path stateDir;
    private final @Nullable DockerEngine engine;
    private final @Nullable NodeImages images;
    private final @Nullable EngineVolumes volumes;
    private final PauseLocks pauses = new PauseLocks();
    private final @Nullable NodeAdoptions adoptions;

    private final NodeConditions conditions = new NodeConditions(Clock.systemUTC());
    private final BackupSession backups = new BackupSession();
    private final SharedTimer timer = new SharedTimer();
    private final Loop describing = new Loop("describe", Duration.ofMinutes(5), LOG::warn);
    private final Loop reserving = new Loop("reserve names", Duration.ofMinutes(15), LOG::warn);
    private final IngressForwarder forwarder;
    private final TunnelKeys tunnelKeys;
    private final @Nullable NodeNetworks networks;
    private final @Nullable EngineDriver driver;
    private final @Nullable ContainerRecovery recovery;
    private final @Nullable ContainerTrial containerTrial;

    /// Stays true: a package that is missing for a moment must not interrupt running tasks.
    private volatile boolean encrypts;

    private volatile Link link = new Link("", 0, "");
    private final NodeDescriber describer;
    private final WorkChecks checks;
    private final Optional<Installation> installation;
    private final List<Runnable> toClose = new CopyOnWriteArrayList<>();
    private volatile List<Loop> processLoops = List.of();
    private volatile Runnable onChange = () -> {};
    private volatile Duration timeout = Duration.ofSeconds(5).multipliedBy(GRACE_BEATS);

    /// @param onNetworks whether to take part in the cluster's networks, which changes the host's kernel
    LocalRuntime(OwnAddresses addresses, CurrentIdentity identity, boolean onNetworks) {
        this(addresses, identity, onNetworks, Optional.empty());
    }

    LocalRuntime(
            OwnAddresses addresses,
            CurrentIdentity identity,
            boolean onNetworks,
            Optional<Installation> installation) {
        this.installation = installation;
        DaemonConfig config = addresses.config();
        this.addresses = addresses;
        this.cloudAddress = new CloudAddress(config.location().publicAddress(), config.labels());
        this.stateDir = config.stateDir();
        this.hostname = config.hostname().isEmpty() ? kernelName() : config.hostname();
        this.engine = config.engine().map(DockerEngine::at).orElse(null);
        this.images =
                engine == null
                        ? null
                        : new NodeImages(engine, stateDir.resolve("images"), Clock.systemUTC());
        this.volumes =
                engine == null
                        ? null
                        : new EngineVolumes(
                                engine,
                                Clock.systemUTC(),
                                PausingCopier.open(
                                        stateDir.resolve("snapshots"),
                                        config.engine().orElseThrow(),
                                        pauses,
                                        Clock.systemUTC()));
        this.adoptions = engine == null ? null : new NodeAdoptions(engine, stateDir);
        this.containerTrial = engine == null ? null : engine.newTrial();
        this.forwarder =
                new IngressForwarder(
                        timer,
                        new PortUsers(engine)::find,
                        stateDir.resolve("agent").resolve("ceded-ports"));
        this.tunnelKeys =
                new TunnelKeys(stateDir.resolve("agent").resolve("tunnel-keys"), Clock.systemUTC());
        this.networks = onNetworks ? networks(config) : null;
        this.encrypts = networks != null && NetworkSupport.encrypts();
        if (encrypts) {
            tunnelKeys.renewAfterBoot(config.runDir().resolve("tunnel-key-made"));
        }
        this.describer =
                new NodeDescriber(
                        hostname,
                        BuildVersion.text(),
                        labels(config),
                        engine,
                        HostResources.own(),
                        networks != null,
                        new TlsFacts(identity));
        this.driver = // before any task starts
                networks == null || engine == null
                        ? null
                        : EngineDriver.start(networks.pluginEndpoints());
        this.recovery = engine == null ? null : new ContainerRecovery(config, engine, networks);
        this.checks = new WorkChecks(conditions, List.of(stateDir, config.runDir()));
        if (engine != null) {
            checks.addEngine(engine.checks());
        }
        if (networks != null) {
            checks.addNetworks(networks::trouble, networks::answeringPeers, networks::cutOffPeers);
        }
    }

    private @Nullable NodeNetworks networks(DaemonConfig config) {
        String missing = NetworkSupport.missing();
        if (!missing.isEmpty()) {
            LOG.warn("overlay networks are disabled on node {}: {}", hostname, missing);
            return null;
        }
        return new NodeNetworks(
                Host.own(hostname, addresses::dataPath, config.site()),
                config.stateDir().resolve("agent").resolve("networks"),
                config.runDir().resolve("names"),
                tunnelKeys,
                engine,
                forwarder,
                timer);
    }

    @Override
    public ClusterNetworks containerNetworks(ClusterNode node) {
        return engine == null || networks == null
                ? ClusterNetworks.NONE
                : new DaemonNetworks(networks, node);
    }

    @Override
    public Optional<NodeImages> images() {
        return Optional.ofNullable(images);
    }

    @Override
    public Optional<EngineVolumes> volumes() {
        return Optional.ofNullable(volumes);
    }

    @Override
    public Optional<AdoptionApi.Adoptions> adoptions() {
        return adoptions == null || images == null
                ? Optional.empty()
                : Optional.of(
                        new DaemonAdoptions(
                                adoptions,
                                images,
                                forwarder,
                                () ->
                                        Thread.ofVirtual()
                                                .name("describe")
                                                .start(this::describeNow)));
    }

    @Override
    public Optional<ContainerTrial> containerTrial() {
        return Optional.ofNullable(containerTrial);
    }

    private void describeNow() {
        try {
            if (describer.refresh()) {
                onChange.run();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public Optional<BackupSession> backups() {
        return Optional.of(backups);
    }

    @Override
    public void isolateTasks(boolean isolated) {
        try {
            isolation().set(isolated);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private TrialIsolation isolation() {
        return new TrialIsolation(stateDir.resolve("trial"));
    }

    @Override
    public List<String> usedRanges() {
        return NodeDescriber.usedRanges();
    }

    @Override
    public Optional<NodeDiagnosis> diagnosis() {
        return Optional.ofNullable(networks).map(NodeNetworks::diagnosis);
    }

    /// Checks the host now, and periodically from then on.
    @Override
    public void start(Runnable changed) {
        checks.start();
        onChange = changed;
        isolateTasks(isolation().isSet()); // a reboot removes the rules
        var looks = new AtomicInteger();
        timer.repeat(
                Duration.ZERO, RECHECK_INTERVAL, describing, () -> look(looks.getAndIncrement()));
        containerTrial().ifPresent(ContainerTrial::removeLeftovers);
        if (adoptions != null) {
            Duration interval = RECHECK_INTERVAL.multipliedBy(WHOLE);
            timer.repeat(interval, interval, reserving, adoptions.guard()::refresh);
        }
    }

    @Override
    public List<Loop> loops() {
        var all = new ArrayList<>(List.of(timer.loop(), describing, reserving));
        all.addAll(processLoops);
        if (networks != null) {
            all.addAll(networks.loops());
        }
        if (images != null) {
            all.add(images.loop());
        }
        if (recovery != null) {
            all.add(recovery.loop());
        }
        return all;
    }

    @Override
    public void releaseProjects() throws InterruptedException {
        if (adoptions != null) {
            adoptions.releaseAll();
        }
    }

    @Override
    public void listening() {
        if (recovery != null) {
            recovery.listening();
        }
    }

    @Override
    public void awaitContainers() throws InterruptedException {
        if (recovery != null) {
            recovery.awaitFirstLook();
        }
    }

    private void look(int number) throws InterruptedException {
        if (!WorkChecks.canOpenSocket()) {
            return; // it would misread the host, and give up a session that it cannot open again
        }
        if (addresses.follow()) { // before the engine, which may be slow to answer
            onChange.run();
        }
        boolean changed = describer.checkEngine(timeout);
        if (number % WHOLE == 0) {
            changed |= describer.refresh();
            changed |= renewTunnelKey();
            changed |= cloudAddress.follow();
            changed |= !link().equals(readLink());
        } else if (!encrypts) { // another site may wait for this node
            changed |= renewTunnelKey();
        }
        changed |= networks != null && networks.reviewTrial();
        if (changed) {
            onChange.run();
        }
    }

    /// @return whether it changed
    private boolean renewTunnelKey() {
        String before = tunnelKey();
        if (!encrypts && networks != null) {
            encrypts = NetworkSupport.encrypts();
        }
        if (encrypts) {
            tunnelKeys.renew();
        }
        return !before.equals(tunnelKey());
    }

    private String tunnelKey() {
        return encrypts ? tunnelKeys.announced() : "";
    }

    private static String kernelName() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException e) {
            return "localhost";
        }
    }

    private static Map<String, String> labels(DaemonConfig config) {
        var labels = new HashMap<String, String>();
        config.labels()
                .forEach(label -> {
                    int at = label.indexOf('=');
                    labels.put(label.substring(0, at), label.substring(at + 1));
                });
        return labels;
    }

    private record Link(String dataPath, int mtu, String publicIpv6) {}

    /// Reading it lists all interfaces, so it is kept until the next look at the host or another data path.
    private Link link() {
        Link known = link;
        return known.dataPath().equals(addresses.dataPath()) ? known : readLink();
    }

    private Link readLink() {
        var read = new Link(addresses.dataPath(), addresses.mtu(), PublicIpv6.ofThisHost());
        link = read;
        return read;
    }

    @Override
    public NodeDescription description() {
        NodeDescription latest = describer.latest();
        boolean trial = networks != null && networks.isOnTrial();
        return (trial ? latest.withFeature(NodeDescription.TUNNEL_TRIAL) : latest)
                .withDataPath(addresses.ownDataPath())
                .withTunnelKey(tunnelKey())
                .withLink(cloudAddress.apply(addresses.location()), link().mtu())
                .withPublicIpv6(link().publicIpv6())
                .withSshHostKey(JoinHostKey.reported(addresses.config().stateDir()));
    }

    @Override
    public NodeConditions conditions() {
        return conditions;
    }

    @Override
    public void checkConnections(Supplier<List<InetSocketAddress>> managers) {
        checks.connectTo(managers);
    }

    @Override
    public void heartbeat(Duration period) {
        timeout = period.multipliedBy(GRACE_BEATS);
    }

    @Override
    public String hostname() {
        return hostname;
    }

    @Override
    public Optional<String> hardwareId() {
        return HardwareId.read(Path.of("/"));
    }

    @Override
    public Platform platform() {
        return NodeDescriber.platform();
    }

    @Override
    public TaskMeter meter() {
        return TaskMeter.ofHost();
    }

    @Override
    public Executor executor(NodeId id) {
        var executors = new EnumMap<TaskRuntime, Executor>(TaskRuntime.class);
        var startLimiter = new StartLimiter(StartLimiter.DEFAULT_LIMIT);
        closeExecutors();
        var exec =
                new ExecExecutor(
                        stateDir.resolve("exec"),
                        startLimiter,
                        timer,
                        Clock.systemUTC(),
                        networks == null ? null : networks.forProcesses());
        toClose.add(exec::close);
        processLoops = List.of(exec.loop());
        executors.put(TaskRuntime.EXEC, exec);
        if (volumes != null) {
            var withBackups =
                    new BackupExecutor(
                            exec,
                            stateDir.resolve("backup"),
                            addresses.config().engine().orElseThrow(),
                            volumes,
                            backups,
                            pauses,
                            Clock.systemUTC());
            toClose.add(withBackups::close);
            executors.put(TaskRuntime.EXEC, withBackups);
        }
        if (engine != null) {
            var container =
                    new ContainerExecutor(
                            engine,
                            id,
                            startLimiter,
                            timer,
                            networks == null ? ContainerNetworks.NONE : networks,
                            images);
            toClose.add(container::close);
            executors.put(TaskRuntime.CONTAINER, container);
        }
        return new RuntimeExecutor(executors);
    }

    /// Closes the executors of a former membership, which had another node id.
    private void closeExecutors() {
        toClose.forEach(Runnable::run);
        toClose.clear();
    }

    @Override
    public CompletableFuture<Void> networks(NetworkMessage.NetworkUpdate update) {
        if (networks == null) {
            return CompletableFuture.completedFuture(null);
        }
        CompletableFuture<Void> applied = networks.apply(update);
        return update.full() && recovery != null ? applied.thenRun(recovery::connected) : applied;
    }

    @Override
    public Optional<LeaderDirectory> directory() {
        return Optional.ofNullable(networks).map(NodeNetworks::directory);
    }

    @Override
    public void leaveNetworks() throws InterruptedException {
        if (networks != null) {
            networks.leave();
        }
    }

    @Override
    public Consumer<NetworkMessage.IngressTable> forwarder() {
        return forwarder::apply;
    }

    @Override
    public void close() {
        checks.close();
        if (recovery != null) {
            recovery.close();
        }
        if (driver != null) {
            driver.close();
        }
        closeExecutors();
        if (networks != null) {
            networks.close();
        }
        containerTrial().ifPresent(ContainerTrial::close);
        forwarder.close();
        timer.close();
        if (engine != null) {
            engine.close();
        }
    }

    @Override
    public int reclaimPorts() {
        return forwarder.reclaim(_ -> true);
    }

    @Override
    public List<TakenPort> takenPorts() {
        return forwarder.ceded().stream()
                .map(use -> new TakenPort(use.port(), use.protocol()))
                .toList();
    }

    @Override
    public Optional<Path> kernelRoot() {
        return addresses.config().isInstalled() ? Optional.of(Path.of("/")) : Optional.empty();
    }

    @Override
    public Optional<Installation> installation() {
        return installation;
    }

    @Override
    public SshAccess ssh() {
        return addresses.config().isInstalled() ? new LocalSshAccess() : SshAccess.NONE;
    }

    @Override
    public Optional<ResourceProbe> resourceProbe() {
        return Optional.of(new ResourceProbe(Path.of("/"), this::vitalDirectories));
    }

    @Override
    public Optional<MachineMeter> machineMeter() {
        return Optional.of(
                new MachineMeter(
                        new HostCounters(Path.of("/proc"), CgroupLayout.detect(MountTable.own())),
                        new DiskMeter(this::vitalDirectories, this::findVolumeData)));
    }

    private Optional<Path> findVolumeData(String claim) throws IOException, InterruptedException {
        if (ProjectMount.isNodePath(claim)) {
            return Optional.of(NodePath.of(claim).path());
        }
        return volumes == null ? Optional.empty() : volumes.findData(claim);
    }

    /// Those whose file systems must not fill up.
    private List<Path> vitalDirectories() {
        var directories = new ArrayList<>(List.of(Path.of("/"), stateDir));
        volumes()
                .flatMap(EngineVolumes::findDataRoot)
                .ifPresent(root -> directories.addAll(List.of(root, root.resolve("volumes"))));
        return directories;
    }
}
