package belt.operations.up.clusterfile;

import belt.client.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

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

    JsonObject json() {
        JsonObject json =
                JsonObject.empty()
                        .put(pattern, "name")
                        .put(min, "min")
                        .put(max, "max")
                        .put(machines.provider(), "provider")
                        .put(machines.size(), "size")
                        .put(machines.region(), "region")
                        .put(machines.image(), "image")
                        .put(machines.engine(), "engine")
                        .put(new TreeMap<>(machines.labels()), "labels")
                        .put(new TreeMap<>(machines.options()), "options");
        machines.system().ifPresent(system -> json.put(system.text(), "os"));
        return json;
    }
}
