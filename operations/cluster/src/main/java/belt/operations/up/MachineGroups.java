package belt.operations.up;

import belt.operations.up.clusterfile.ClusterFile;
import belt.provision.system.SystemRelease;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Puts groups of a file together that ask their provider for the same machines, so that a hundred entries cost no more than
/// one pattern.
final class MachineGroups {
    private MachineGroups() {}

    /// A provider's view of a group, without what is for one machine alone.
    private record Order(
            String provider,
            String size,
            String region,
            String image,
            Optional<SystemRelease> system,
            boolean engine,
            String engineOptions,
            Map<String, String> options) {}

    /// @return groups with all names of like ones, in the order of their first
    static Collection<ClusterFile.Machines> merged(List<ClusterFile.Machines> groups) {
        var merged = new LinkedHashMap<Order, List<ClusterFile.Machines>>();
        for (ClusterFile.Machines group : groups) {
            merged.computeIfAbsent(order(group), _ -> new ArrayList<>()).add(group);
        }
        Set<String> managers =
                groups.stream()
                        .filter(ClusterFile.Machines::manager)
                        .flatMap(group -> group.names().stream())
                        .collect(Collectors.toSet());
        return merged.values().stream()
                .map(MachineGroups::one)
                .map(group -> group.withSpread(managers))
                .toList();
    }

    private static Order order(ClusterFile.Machines group) {
        var options = new HashMap<>(group.options());
        group.names().forEach(name -> options.keySet().removeIf(key -> key.endsWith("." + name)));
        return new Order(
                group.provider(),
                group.size(),
                group.region(),
                group.image(),
                group.system(),
                group.engine(),
                group.engineOptions(),
                options);
    }

    private static ClusterFile.Machines one(List<ClusterFile.Machines> alike) {
        var names = new ArrayList<String>();
        var options = new HashMap<String, String>();
        for (ClusterFile.Machines group : alike) {
            names.addAll(group.names());
            options.putAll(group.options());
        }
        return alike.getFirst().with(names, options);
    }
}
