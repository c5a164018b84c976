package belt.daemon.testkit;

import belt.agent.describe.NodeDescriber;
import belt.agent.health.NodeConditions;
import belt.agent.image.NodeImages;
import belt.agent.task.Executor;
import belt.agent.upgrade.Installation;
import belt.agent.usage.MachineMeter;
import belt.agent.usage.TaskMeter;
import belt.agent.volume.LocalVolumes;
import belt.api.NetworkMessage;
import belt.core.Sha256;
import belt.daemon.NodeHost;
import belt.daemon.TlsFacts;
import belt.daemon.api.DaemonNetworks;
import belt.daemon.config.BuildVersion;
import belt.daemon.config.OwnAddresses;
import belt.daemon.join.JoinHostKey;
import belt.daemon.membership.ClusterNode;
import belt.daemon.trust.SshAccess;
import belt.engine.DockerEngine;
import belt.http.swarm.adoption.AdoptionApi;
import belt.http.swarm.network.ClusterNetworks;
import belt.model.EngineDescription;
import belt.model.Location;
import belt.model.Network;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.Platform;
import belt.model.Resources;
import belt.model.VolumeIdentity;
import belt.overlay.diagnosis.NodeDiagnosis;
import belt.pki.tls.CurrentIdentity;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The machine under a {@link TestNode}: what it reports, and a kernel that accepts every network. A change takes effect at
/// the next start of beltd, unless its method says otherwise.
public final class FakeMachine {

    private static final int MTU = 1500;

    private final String name;
    private final FakeExecutor executor;
    private final AtomicInteger networkRemovals = new AtomicInteger();
    private final NodeConditions conditions = new NodeConditions(Clock.systemUTC());
    private volatile String version = BuildVersion.text();
    private volatile List<String> features = NodeDescriber.ON_NETWORKS;
    private volatile Resources resources = new Resources(2_000_000_000L, 1L << 30, 0, List.of());
    private volatile List<String> labels = List.of();
    private volatile List<String> routes = List.of();
    private volatile Location location = Location.DEFAULT;
    private volatile String engineSocket = "";
    private volatile String engineVersion = "20.10.24";
    private volatile String engineProblem = "";
    private volatile Function<Network, String> engineNetworks =
            network -> "engine-" + network.spec().name();
    private volatile Runnable changed = () -> {};
    private volatile Platform platform = new Platform("x86_64", "linux");
    private volatile String hardwareId = "";
    private volatile CompletableFuture<Void> greetings = CompletableFuture.completedFuture(null);
    private volatile boolean keepsImages;
    private volatile SshAccess ssh = SshAccess.NONE;
    private volatile Optional<Path> kernelRoot = Optional.empty();
    private volatile Optional<Installation> installation = Optional.empty();
    private volatile Optional<MachineMeter> machineMeter = Optional.empty();
    private volatile Optional<Opened> opened = Optional.empty();
    private volatile Optional<AdoptionApi.Adoptions> adoptions = Optional.empty();
    private volatile Optional<LocalVolumes> disk = Optional.empty();

    /// The copies that the node has marked as outdated.
    public final Set<VolumeIdentity> superseded = ConcurrentHashMap.newKeySet();

    FakeMachine(String name, FakeExecutor executor) {
        this.name = name;
        this.executor = executor;
    }

    public String name() {
        return name;
    }

    /// Empty for a machine without one, which is the default.
    public FakeMachine hardwareId(String other) {
        hardwareId = other;
        return this;
    }

    /// Immediately keeps the running beltd from opening another session, until the result is completed.
    public CompletableFuture<Void> holdGreetings() {
        greetings = new CompletableFuture<>();
        return greetings;
    }

    /// Of its beltd, with the commit if there is to be one: `1.2.0+d35f5234`.
    public FakeMachine version(String other) {
        version = other;
        return this;
    }

    /// Those that its beltd claims, of {@link NodeDescription}; all unless set.
    public FakeMachine features(List<String> other) {
        features = List.copyOf(other);
        return this;
    }

    /// Two processors and 1 GiB unless set.
    public FakeMachine resources(long nanoCpus, long memoryBytes) {
        resources = new Resources(nanoCpus, memoryBytes, 0, List.of());
        return this;
    }

    /// `x86_64` unless set.
    public FakeMachine architecture(String other) {
        platform = new Platform(other, "linux");
        return this;
    }

    /// Engine labels, `key=value`.
    public FakeMachine labels(List<String> other) {
        labels = List.copyOf(other);
        return this;
    }

    /// The address ranges that it has routes to.
    public FakeMachine routes(List<String> other) {
        routes = List.copyOf(other);
        return this;
    }

    public FakeMachine location(Location other) {
        location = other;
        return this;
    }

    /// The engine to which the API passes what is not the cluster's; none unless set. Tasks never reach it.
    public FakeMachine engineSocket(Path socket) {
        engineSocket = socket.toString();
        return this;
    }

    /// Makes a cluster's network in that engine and returns its id there; unless set it makes nothing and returns
    /// `engine-NAME`.
    public FakeMachine engineNetworks(Function<Network, String> other) {
        engineNetworks = other;
        return this;
    }

    /// Reported at once; empty for no engine.
    public FakeMachine engineVersion(String other) {
        engineVersion = other;
        changed.run();
        return this;
    }

    /// Why its engine counts as dead, reported at once; empty when it answers again.
    public FakeMachine engineProblem(String why) {
        engineProblem = why;
        changed.run();
        return this;
    }

    /// What is reported here reaches the leader at once, and outlasts a restart of beltd.
    public NodeConditions conditions() {
        return conditions;
    }

    /// It stores and passes on the cluster's own images, but has no engine to build or run them.
    public FakeMachine keepingImages() {
        keepsImages = true;
        return features(
                Stream.concat(features.stream(), Stream.of(NodeDescription.IMAGES)).toList());
    }

    /// What it finds on its disk whenever it looks; nothing unless set.
    public FakeMachine holding(Supplier<NodeVolumes> content) {
        disk = Optional.of(new ListedVolumes(content, superseded));
        return this;
    }

    /// A disk that also carries out the orders for snapshots.
    public FakeMachine takingSnapshots(LocalVolumes volumes) {
        disk = Optional.of(volumes);
        return features(
                Stream.concat(features.stream(), Stream.of(NodeDescription.SNAPSHOTS)).toList());
    }

    /// Unless set it reports nothing about the whole node, like an older beltd.
    public FakeMachine measuredBy(MachineMeter meter) {
        machineMeter = Optional.of(meter);
        return this;
    }

    public FakeMachine adopting(AdoptionApi.Adoptions node) {
        adoptions = Optional.of(node);
        return this;
    }

    /// Takes effect at the daemon's next start.
    public FakeMachine ssh(SshAccess keys) {
        ssh = keys;
        return this;
    }

    /// Lets the daemon tune the kernel in this directory, from its next start.
    public FakeMachine kernelIn(Path root) {
        kernelRoot = Optional.of(root);
        return this;
    }

    /// Lets the daemon replace itself, from its next start.
    public FakeMachine installedAs(Installation other) {
        installation = Optional.of(other);
        return this;
    }

    /// How often beltd has taken the cluster's networks out of the kernel.
    public int networkRemovals() {
        return networkRemovals.get();
    }

    /// The networks, endpoints and ports that its beltd has put into the kernel.
    public NetworkMessage.NetworkUpdate networkTable() {
        return opened.orElseThrow().kernel.table();
    }

    /// Only for a machine that is {@link #keepingImages}.
    public NodeImages images() {
        return opened.orElseThrow().images.orElseThrow();
    }

    List<String> labels() {
        return labels;
    }

    Location location() {
        return location;
    }

    String engineSocket() {
        return engineSocket;
    }

    FakeExecutor executor() {
        return executor;
    }

    NodeHost open(OwnAddresses addresses, CurrentIdentity identity) {
        var host = new Opened(addresses, new TlsFacts(identity));
        opened = Optional.of(host);
        return host;
    }

    /// The machine as one run of beltd has it.
    private final class Opened implements NodeHost {
        private final OwnAddresses addresses;
        private final TlsFacts tls;
        private final FakeKernel kernel;
        private final Optional<NodeImages> images;
        private final String ownVersion = version;
        private final List<String> ownFeatures = features;
        private final Resources ownResources = resources;
        private final List<String> ownRoutes = routes;
        private final Map<String, String> engineLabels =
                labels.stream()
                        .map(each -> each.split("=", 2))
                        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        private final String tunnelKey =
                Base64.getEncoder()
                        .encodeToString(Sha256.digest(name.getBytes(StandardCharsets.UTF_8)));

        Opened(OwnAddresses addresses, TlsFacts tls) {
            this.addresses = addresses;
            this.tls = tls;
            this.kernel = new FakeKernel(addresses.dataPath(), engineNetworks);
            Path state = addresses.config().stateDir();
            this.images =
                    keepsImages
                            ? Optional.of(
                                    new NodeImages(
                                            DockerEngine.at(state.resolve("no-engine")),
                                            state.resolve("images"),
                                            Clock.systemUTC()))
                            : Optional.empty();
        }

        @Override
        public NodeDescription description() {
            greetings.join();
            var engine = new EngineDescription(engineVersion, engineLabels, List.of());
            String problem = engineProblem;
            return new NodeDescription(
                            name,
                            platform,
                            ownResources,
                            problem.isEmpty() ? engine : engine.dead(problem),
                            tls.get(),
                            ownVersion,
                            ownFeatures,
                            ownRoutes)
                    .withDataPath(addresses.ownDataPath())
                    .withTunnelKey(
                            ownFeatures.contains(NodeDescription.ENCRYPTION) ? tunnelKey : "")
                    .withLink(
                            addresses.location(),
                            ownFeatures.contains(NodeDescription.SITES) ? MTU : 0)
                    .withSshHostKey(JoinHostKey.reported(addresses.config().stateDir()));
        }

        @Override
        public void start(Runnable listener) {
            changed = listener;
        }

        @Override
        public NodeConditions conditions() {
            return conditions;
        }

        @Override
        public void heartbeat(Duration period) {}

        @Override
        public Optional<MachineMeter> machineMeter() {
            return machineMeter;
        }

        @Override
        public TaskMeter meter() {
            return task -> executor.findTask(task.id()).flatMap(FakeTask::findUsage);
        }

        @Override
        public String hostname() {
            return name;
        }

        @Override
        public Optional<String> hardwareId() {
            return Optional.of(hardwareId).filter(id -> !id.isEmpty());
        }

        @Override
        public Platform platform() {
            return platform;
        }

        @Override
        public Executor executor(NodeId id) {
            return executor;
        }

        @Override
        public CompletableFuture<Void> networks(NetworkMessage.NetworkUpdate update) {
            kernel.apply(update);
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void leaveNetworks() {
            networkRemovals.incrementAndGet();
        }

        @Override
        public Consumer<NetworkMessage.IngressTable> forwarder() {
            return _ -> {};
        }

        @Override
        public Optional<AdoptionApi.Adoptions> adoptions() {
            return adoptions;
        }

        @Override
        public Optional<Path> kernelRoot() {
            return kernelRoot;
        }

        @Override
        public Optional<Installation> installation() {
            return installation;
        }

        @Override
        public SshAccess ssh() {
            return ssh;
        }

        @Override
        public Optional<LocalVolumes> agentVolumes() {
            return disk;
        }

        @Override
        public Optional<NodeImages> images() {
            return images;
        }

        @Override
        public List<String> usedRanges() {
            return ownRoutes;
        }

        @Override
        public Optional<NodeDiagnosis> diagnosis() {
            return Optional.empty();
        }

        @Override
        public ClusterNetworks containerNetworks(ClusterNode node) {
            return engineSocket.isEmpty() ? ClusterNetworks.NONE : new DaemonNetworks(kernel, node);
        }

        @Override
        public void close() {
            changed = () -> {};
        }
    }
}
