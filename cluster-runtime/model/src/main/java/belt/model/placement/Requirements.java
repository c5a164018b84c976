package belt.model.placement;

import belt.core.Constraint;
import belt.model.ContainerFeatures;
import belt.model.EngineDescription.Plugin;
import belt.model.LogDriver;
import belt.model.Mount;
import belt.model.Platform;
import belt.model.ServiceSpec;
import belt.model.TaskSpec;
import belt.model.image.ClusterImage;
import java.util.ArrayList;
import java.util.List;

/// What the tasks of a spec require of a node, regardless of its other tasks. {@link Demand} is the rest.
///
/// @param constraints all must hold
/// @param platforms any of these; empty for any platform
/// @param engine whether a container engine is needed
/// @param plugins all are needed
/// @param networks whether it is on networks of the cluster
/// @param encrypted whether one of these networks is encrypted
/// @param features see {@link ContainerFeatures}
public record Requirements(
        List<Constraint> constraints,
        List<Platform> platforms,
        boolean engine,
        List<Plugin> plugins,
        boolean networks,
        boolean encrypted,
        List<String> features) {
    /// Assumes that none of the spec's networks is encrypted.
    public static Requirements of(ServiceSpec spec) {
        TaskSpec task = spec.task();
        return new Requirements(
                Constraints.parseStored(spec.constraints()),
                task.placement().platforms(),
                !spec.exec(),
                spec.exec() ? List.of() : pluginsOf(task),
                spec.usesClusterNetwork(),
                false,
                ContainerFeatures.CURRENT.requiredBy(task.container()));
    }

    public Requirements withEncrypted(boolean other) {
        return new Requirements(constraints, platforms, engine, plugins, networks, other, features);
    }

    private static List<Plugin> pluginsOf(TaskSpec task) {
        var plugins = new ArrayList<Plugin>();
        for (Mount mount : task.container().mounts()) {
            Mount.VolumeOptions volume = mount.volume();
            String driver = volume == null ? "" : volume.driver();
            if (mount.type().equals("volume") && !driver.isEmpty() && !driver.equals("local")) {
                plugins.add(new Plugin("Volume", driver));
            }
        }
        LogDriver log = task.logDriver();
        if (log != null && !log.name().isEmpty() && !log.name().equals("none")) {
            plugins.add(new Plugin("Log", log.name()));
        }
        return List.copyOf(plugins);
    }

    /// Whether the spec's constraints and platforms permit a node. The other requirements can be met by repairing or upgrading it.
    public boolean permits(Candidate node) {
        return matchesConstraints(node) && matchesPlatform(node);
    }

    public boolean matchesConstraints(Candidate node) {
        return Constraints.allMatch(constraints, node);
    }

    boolean matchesPlatform(Candidate node) {
        Platform own = node.host().platform();
        if (platforms.isEmpty() || own == null) {
            return true;
        }
        String architecture = ClusterImage.architecture(own.architecture());
        for (Platform each : platforms) {
            if ((each.os().isEmpty() || each.os().equals(own.os()))
                    && (each.architecture().isEmpty()
                            || ClusterImage.architecture(each.architecture())
                                    .equals(architecture))) {
                return true;
            }
        }
        return false;
    }

    boolean matchesFeatures(Candidate node) {
        List<String> own = node.host().features();
        return own == null || own.containsAll(features);
    }

    boolean matchesPlugins(Candidate node) {
        List<Plugin> own = node.host().plugins();
        if (plugins.isEmpty() || own == null || node.host().engine() != HostFacts.Engine.RUNNING) {
            return true;
        }
        boolean reportsLogs = own.stream().anyMatch(each -> each.type().equals("Log"));
        return plugins.stream()
                .filter(wanted -> reportsLogs || !wanted.type().equals("Log"))
                .allMatch(wanted ->
                        own.contains(wanted)
                                || own.contains(
                                        new Plugin(wanted.type(), wanted.name() + ":latest")));
    }
}
