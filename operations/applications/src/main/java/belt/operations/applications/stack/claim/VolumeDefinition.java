package belt.operations.applications.stack.claim;

import belt.client.VolumeSummary;
import belt.core.ClaimLabel;
import belt.core.StackLabel;
import belt.model.Mount;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.operations.applications.stack.AnonymousVolumes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/// What an engine is told when it creates a volume. It ignores all of it for a volume that exists.
///
/// @param labels without those of belt and Docker
record VolumeDefinition(String driver, Map<String, String> options, Map<String, String> labels) {
    private static final String LOCAL = "local";

    VolumeDefinition {
        driver = driver.isEmpty() ? LOCAL : driver.replaceFirst(":latest$", "");
        labels = new HashMap<>(labels);
        labels.keySet()
                .removeIf(name -> name.startsWith("belt.") || name.startsWith("com.docker."));
    }

    /// The volumes that a service's files define, by name. External and anonymous volumes, and those of bind mounts, have no definition.
    static Map<String, VolumeDefinition> of(ServiceSpec spec) {
        var all = new TreeMap<String, VolumeDefinition>();
        for (Mount mount : spec.container().mounts()) {
            Mount.VolumeOptions given = mount.volume();
            if (mount.isNamedVolume()
                    && given != null
                    && given.labels().containsKey(StackLabel.NAME)
                    && !AnonymousVolumes.isAnonymous(mount.source())
                    && !mount.source().contains(ProjectMount.VOLUME_INFIX)) {
                all.put(
                        ClaimLabel.filled(mount.source(), spec.name(), 1),
                        new VolumeDefinition(
                                given.driver(), given.driverOptions(), given.labels()));
            }
        }
        return all;
    }

    static VolumeDefinition of(VolumeSummary volume) {
        return new VolumeDefinition(volume.driver(), volume.options(), volume.labels());
    }

    /// Whether the volume is a directory of the engine's own.
    boolean isPlain() {
        return driver.equals(LOCAL) && options.isEmpty();
    }

    /// Whether each node fills in other values.
    boolean hasTemplates() {
        return Stream.concat(options.values().stream(), labels.values().stream())
                .anyMatch(value -> value.contains("{{"));
    }

    VolumeDefinition withLabelsOf(VolumeDefinition other) {
        return new VolumeDefinition(driver, options, other.labels);
    }

    /// The keys whose values differ. The values are left out, because options can contain passwords.
    List<String> differences(VolumeDefinition other) {
        var keys = new ArrayList<String>();
        if (!driver.equals(other.driver)) {
            keys.add("driver");
        }
        differing(options, other.options).forEach(name -> keys.add("driver_opts." + name));
        differing(labels, other.labels).forEach(name -> keys.add("labels." + name));
        return keys;
    }

    private static Stream<String> differing(Map<String, String> one, Map<String, String> other) {
        return Stream.concat(one.keySet().stream(), other.keySet().stream())
                .distinct()
                .sorted()
                .filter(name -> !Objects.equals(one.get(name), other.get(name)));
    }

    /// The keys of this definition that an existing volume does not meet. One that belt did not create may have further settings.
    ///
    /// @param withLabels whether labels count
    List<String> unmetBy(VolumeSummary volume, boolean withLabels) {
        boolean own = volume.labels().containsKey(StackLabel.NAME);
        if (!own && isPlain()) {
            return List.of();
        }
        return differences(own && withLabels ? of(volume) : of(volume).withLabelsOf(this));
    }
}
