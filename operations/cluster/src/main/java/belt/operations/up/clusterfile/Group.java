package belt.operations.up.clusterfile;

import belt.model.state.GroupPolicy;
import belt.provision.system.SystemRelease;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Workers whose number the controller keeps between bounds.
///
/// @param pattern as the file writes their names; it is the group's name
/// @param machines with every name that one of them may have
public record Group(String pattern, int min, int max, ClusterFile.Machines machines) {
    /// The names that `belt up` is responsible for: those that exist, and the first free ones up to `min`.
    List<String> namesAmong(Set<String> existing) {
        List<String> all = machines.names();
        var chosen = new HashSet<>(all.stream().filter(existing::contains).limit(max).toList());
        for (int at = 0; chosen.size() < min; at++) {
            chosen.add(all.get(at));
        }
        return all.stream().filter(chosen::contains).toList();
    }

    static Group of(GroupPolicy.MachineGroup stored) {
        List<String> names = stored.names();
        return new Group(
                stored.pattern(),
                Math.min(stored.min(), names.size()),
                Math.min(stored.max(), names.size()),
                new ClusterFile.Machines(
                        names,
                        false,
                        false,
                        stored.provider(),
                        stored.size(),
                        true,
                        stored.region(),
                        stored.image(),
                        Optional.of(stored.os())
                                .filter(os -> !os.isEmpty())
                                .map(SystemRelease::parse),
                        stored.engine(),
                        stored.engineOptions(),
                        Optional.empty(),
                        stored.labels(),
                        stored.options(),
                        "group " + stored.pattern()));
    }

    GroupPolicy.MachineGroup toPolicy() {
        return new GroupPolicy.MachineGroup(
                pattern,
                min,
                max,
                machines.provider(),
                machines.size(),
                machines.region(),
                machines.image(),
                machines.system().map(SystemRelease::text).orElse(""),
                machines.engine(),
                machines.labels(),
                machines.options(),
                machines.engineOptions());
    }
}
