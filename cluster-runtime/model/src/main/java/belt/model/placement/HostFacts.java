package belt.model.placement;

import belt.model.EngineDescription;
import belt.model.EngineDescription.Plugin;
import belt.model.GenericResource;
import belt.model.MinimumVersion;
import belt.model.NodeCondition;
import belt.model.NodeDescription;
import belt.model.Platform;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// What a machine offers to tasks. A component is null if it is unknown, and then satisfies every requirement.
///
/// @param nanoCpus `Long.MAX_VALUE` if unknown
/// @param memoryBytes `Long.MAX_VALUE` if unknown
/// @param features of its beltd
/// @param wireGuard false if it is known to lack WireGuard
/// @param conditions the jobs that it cannot do now
public record HostFacts(
        @Nullable Platform platform,
        long nanoCpus,
        long memoryBytes,
        @Nullable List<GenericResource> generic,
        Engine engine,
        @Nullable Map<String, String> engineLabels,
        @Nullable List<Plugin> plugins,
        @Nullable List<String> features,
        boolean wireGuard,
        List<NodeCondition> conditions) {
    /// The API reports this feature in place of a node's WireGuard key.
    public static final String WIREGUARD = "wireguard";

    public enum Engine {
        RUNNING,
        DEAD,
        NONE
    }

    public static HostFacts of(NodeDescription node) {
        EngineDescription engine = node.engine();
        Engine installed = engine.version().isEmpty() ? Engine.NONE : Engine.RUNNING;
        return new HostFacts(
                node.platform(),
                node.resources().nanoCpus(),
                node.resources().memoryBytes(),
                node.resources().generic(),
                engine.isDead() ? Engine.DEAD : installed,
                engine.labels(),
                engine.plugins(),
                node.features(),
                !node.tunnelKey().isEmpty() || node.features().contains(WIREGUARD),
                node.conditions());
    }

    /// A machine of which nothing else is known.
    public static HostFacts unknown(boolean engine) {
        return expected(engine, "", 0, 0, List.of());
    }

    /// A machine that has yet to join. Arguments are empty or 0 if they are unknown.
    ///
    /// @param architecture as the kernel or a provider names it
    public static HostFacts expected(
            boolean engine,
            String architecture,
            long cpus,
            long memoryBytes,
            List<Plugin> plugins) {
        String machine =
                switch (architecture) {
                    case "amd64" -> "x86_64";
                    case "arm64" -> "aarch64";
                    default -> architecture;
                };
        return new HostFacts(
                machine.isEmpty() ? null : new Platform(machine, "linux"),
                cpus == 0 ? Long.MAX_VALUE : cpus * 1_000_000_000L,
                memoryBytes == 0 ? Long.MAX_VALUE : memoryBytes,
                null,
                engine ? Engine.RUNNING : Engine.NONE,
                null,
                plugins.isEmpty() ? null : plugins,
                null,
                true,
                List.of());
    }

    public HostFacts withUnknownFeatures() {
        return new HostFacts(
                platform,
                nanoCpus,
                memoryBytes,
                generic,
                engine,
                engineLabels,
                plugins,
                null,
                true,
                conditions);
    }

    /// How much its conditions stand against a task: 0 if not at all, 1 if it may start nevertheless, 2 if it hardly can. Processes do not
    /// need the engine.
    public int impairment(Requirements task) {
        int worst = 0;
        for (NodeCondition each : conditions) {
            int degree =
                    switch (each.kind()) {
                        case STORAGE, TASK_START -> 2;
                        case ENGINE -> task.engine() ? 2 : 0;
                        default -> each.kind().barsTasks() ? 1 : 0;
                    };
            worst = Math.max(worst, degree);
        }
        return worst;
    }

    public boolean outdated() {
        return platform != null && features != null && MinimumVersion.excludes(platform, features);
    }

    boolean supports(String feature) {
        return features == null || features.contains(feature);
    }
}
