package belt.agent.describe;

import belt.agent.backup.ResticProgram;
import belt.core.BeltException;
import belt.engine.DockerEngine;
import belt.engine.EngineFacts;
import belt.engine.plugin.NetworkPlugin;
import belt.model.ContainerFeatures;
import belt.model.EngineDescription;
import belt.model.GenericResource;
import belt.model.MinimumVersion;
import belt.model.NodeDescription;
import belt.model.Platform;
import belt.model.Resources;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Holds this node's description. Reading it is cheap; {@link #refresh} and {@link #checkEngine} update it and block:
/// only one thread at a time may call them.
public final class NodeDescriber {
    private static final Logger LOG = LoggerFactory.getLogger(NodeDescriber.class);
    private static final EngineDescription NO_ENGINE =
            new EngineDescription("", Map.of(), List.of());

    /// The engine lists it from its first use on. A description that changed then would fail an update of the node under way.
    private static final EngineDescription.Plugin OWN_DRIVER =
            new EngineDescription.Plugin("Network", NetworkPlugin.DRIVER);

    private static final NodeDescription.TlsInfo NO_CERTIFICATE =
            new NodeDescription.TlsInfo("", "", "");
    private static final List<String> WITHOUT_NETWORKS = withCommonFeatures();

    /// All features of this version.
    public static final List<String> ON_NETWORKS =
            withCommonFeatures(
                    NodeDescription.NETWORKS,
                    NodeDescription.ENCRYPTION,
                    NodeDescription.PUBLIC_TUNNELS);

    private final String hostname;
    private final String beltVersion;
    private final Map<String, String> labels;
    private final @Nullable DockerEngine engine;
    private final @Nullable EngineLiveness heartbeat;
    private final HostResources resources;
    private final boolean onNetworks;
    private final Supplier<NodeDescription.TlsInfo> tls;
    private volatile List<GenericResource> generic = List.of();
    private final ResticProgram restic = new ResticProgram(Path.of("/"));
    private volatile boolean lacksRestic;
    private volatile NodeDescription latest;

    /// @param hostname the node's name
    /// @param labels engine labels from beltd's own configuration, added to the engine's
    /// @param engine null on a node without one
    /// @param onNetworks whether the node supports the cluster's networks
    /// @param tls the current issuer of the node's certificate; asked for each description
    public NodeDescriber(
            String hostname,
            String beltVersion,
            Map<String, String> labels,
            @Nullable DockerEngine engine,
            HostResources resources,
            boolean onNetworks,
            Supplier<NodeDescription.TlsInfo> tls) {
        this.hostname = hostname;
        this.beltVersion = beltVersion;
        this.labels = Map.copyOf(labels);
        this.engine = engine;
        this.heartbeat =
                engine == null
                        ? null
                        : new EngineLiveness(engine::ping, engine.processes(), System::nanoTime);
        this.resources = resources;
        this.onNetworks = onNetworks;
        this.tls = tls;
        this.latest = describe(NO_ENGINE);
    }

    /// The last description, with the present certificate.
    public NodeDescription latest() {
        return latest.withTls(tls.get());
    }

    /// The platform that the JVM runs on, with the kernel's names.
    public static Platform platform() {
        String java = System.getProperty("os.arch", "");
        return new Platform(
                switch (java) {
                    case "amd64" -> "x86_64";
                    default -> java;
                },
                "linux");
    }

    /// Updates the whole description.
    ///
    /// @return whether it changed, so that it must be sent to the leader
    public boolean refresh() throws InterruptedException {
        lacksRestic = engine != null && restic.isLacking();
        return changed(describe(findEngine(latest.engine())));
    }

    /// Pings the engine. A silent engine keeps its last description until it counts as dead.
    ///
    /// @param timeout how long it may be silent
    /// @return whether the node's description changed
    public boolean checkEngine(Duration timeout) throws InterruptedException {
        if (heartbeat == null) {
            return false;
        }
        EngineDescription known = latest.engine();
        String problem = heartbeat.ask(timeout);
        if (!problem.isEmpty()) {
            return !known.isDead() && changed(describe(known.dead(problem)));
        }
        return heartbeat.answers() && known.version().isEmpty() && refresh();
    }

    private boolean changed(NodeDescription now) {
        NodeDescription before = latest;
        latest = now;
        return !now.equals(before);
    }

    private EngineDescription findEngine(EngineDescription before) throws InterruptedException {
        if (engine == null) {
            return NO_ENGINE;
        }
        if (heartbeat != null && !heartbeat.answers()) {
            return before;
        }
        try {
            EngineFacts facts = engine.facts();
            generic = facts.resources().generic();
            return facts.description();
        } catch (BeltException e) {
            LOG.debug("reading the description of the engine failed: {}", e.getMessage());
            return before;
        }
    }

    /// The addresses that this host has or needs to reach, and that no network of the cluster may have.
    public static List<String> usedRanges() {
        return RoutedRanges.OWN.read(RoutedRanges.ownAddresses());
    }

    private NodeDescription describe(EngineDescription found) {
        var all = new java.util.HashMap<>(found.labels());
        all.putAll(labels);
        Resources own = resources.read();
        return new NodeDescription(
                hostname,
                platform(),
                new Resources(own.nanoCpus(), own.memoryBytes(), own.pids(), generic),
                new EngineDescription(
                        found.version(),
                        all,
                        found.plugins().stream().filter(each -> !each.equals(OWN_DRIVER)).toList(),
                        found.problem()),
                NO_CERTIFICATE,
                beltVersion,
                features(),
                onNetworks ? usedRanges() : List.of());
    }

    private List<String> features() {
        var features = new ArrayList<>(onNetworks ? ON_NETWORKS : WITHOUT_NETWORKS);

        if (engine != null) {
            features.add(NodeDescription.IMAGES);
            features.add(NodeDescription.REGISTRY_IMAGES);
            features.add(NodeDescription.SNAPSHOTS);
        }
        if (lacksRestic) {
            features.add(NodeDescription.LACKS_RESTIC);
        }
        return features;
    }

    private static List<String> withCommonFeatures(String... features) {
        return Stream.of(
                        MinimumVersion.FEATURES,
                        List.of(NodeDescription.KERNEL_SETTINGS),
                        List.of(NodeDescription.HANDOVERS),
                        List.of(NodeDescription.UPGRADES),
                        List.of(features),
                        ContainerFeatures.CURRENT.supported())
                .flatMap(List::stream)
                .toList();
    }
}
