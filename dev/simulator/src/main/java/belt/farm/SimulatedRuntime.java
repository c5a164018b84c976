package belt.farm;

import belt.agent.describe.NodeDescriber;
import belt.agent.health.NodeConditions;
import belt.agent.task.Executor;
import belt.agent.upgrade.Installation;
import belt.agent.usage.TaskMeter;
import belt.agent.volume.LocalVolumes;
import belt.api.NetworkMessage;
import belt.daemon.TlsFacts;
import belt.daemon.config.OwnAddresses;
import belt.daemon.join.JoinHostKey;
import belt.daemon.membership.NodeRuntime;
import belt.daemon.trust.SshAccess;
import belt.model.DiskOrder;
import belt.model.EngineDescription;
import belt.model.NodeDescription;
import belt.model.NodeId;
import belt.model.NodeVolumes;
import belt.model.Platform;
import belt.model.Resources;
import belt.model.VolumeIdentity;
import belt.simulator.InstantExecutor;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// A host with an empty disk, on which every task starts at once and every network is accepted.
record SimulatedRuntime(
        OwnAddresses addresses,
        String version,
        TlsFacts tls,
        Path root,
        Optional<Installation> installation,
        NodeConditions conditions)
        implements NodeRuntime, LocalVolumes {
    static final String ENGINE_VERSION = "20.10.24";
    static final int MTU = 1500;

    SimulatedRuntime(
            OwnAddresses addresses,
            String version,
            TlsFacts tls,
            Path root,
            Optional<Installation> installation) {
        this(addresses, version, tls, root, installation, new NodeConditions(Clock.systemUTC()));
    }

    @Override
    public NodeDescription description() {
        Map<String, String> labels =
                addresses.config().labels().stream()
                        .map(label -> label.split("=", 2))
                        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
        return new NodeDescription(
                        hostname(),
                        platform(),
                        new Resources(2_000_000_000L, 1L << 30, 0, List.of()),
                        new EngineDescription(ENGINE_VERSION, labels, List.of()),
                        tls.get(),
                        version,
                        NodeDescriber.ON_NETWORKS)
                .withLink(addresses.location(), MTU)
                .withSshHostKey(JoinHostKey.reported(addresses.config().stateDir()));
    }

    @Override
    public String hostname() {
        return addresses.config().hostname();
    }

    @Override
    public Platform platform() {
        return new Platform(MachineFacts.ARCHITECTURE, "linux");
    }

    @Override
    public void heartbeat(Duration period) {}

    @Override
    public Executor executor(NodeId id) {
        return new InstantExecutor(_ -> {});
    }

    @Override
    public TaskMeter meter() {
        return _ -> Optional.empty();
    }

    @Override
    public CompletableFuture<Void> networks(NetworkMessage.NetworkUpdate update) {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void leaveNetworks() {}

    @Override
    public SshAccess ssh() {
        return new SimulatedSshAccess(new MachineDisk(root));
    }

    @Override
    public Optional<Path> kernelRoot() {
        return Optional.of(root);
    }

    @Override
    public Consumer<NetworkMessage.IngressTable> forwarder() {
        return _ -> {};
    }

    @Override
    public Optional<LocalVolumes> agentVolumes() {
        return Optional.of(this);
    }

    @Override
    public NodeVolumes list() {
        return NodeVolumes.NONE;
    }

    @Override
    public void identify(String volume, VolumeIdentity identity) {}

    @Override
    public void markSuperseded(String volume, VolumeIdentity identity) {}

    @Override
    public boolean carryOut(DiskOrder order) {
        return true;
    }

    @Override
    public boolean activate(String volume, VolumeIdentity identity) {
        return false;
    }
}
