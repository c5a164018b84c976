package belt.operations.applications.relocation;

import belt.client.PublishedPort;
import belt.model.GenericResource;
import belt.model.Resources;
import belt.model.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// What the tasks of a service ask of a node.
///
/// @param constraints as they are written
/// @param reservations resource → amount, for each task
/// @param hostPorts those that only one task of a node can have: `80/tcp`
/// @param maxReplicas on one node; 0 for any number
record Placement(
        List<String> constraints,
        Map<String, Long> reservations,
        List<String> hostPorts,
        long maxReplicas) {
    /// @param spec a service's
    static Placement of(ServiceSpec spec) {
        return new Placement(
                spec.constraints(),
                amounts(spec.task().reservations()),
                PublishedPort.in(spec).stream()
                        .filter(port -> port.host() && port.published() != 0)
                        .map(PublishedPort::key)
                        .toList(),
                spec.task().placement().maxReplicas());
    }

    /// Resources by the names that messages use.

    static Map<String, Long> amounts(Resources resources) {
        var amounts = new TreeMap<String, Long>();
        amounts.put("processors", resources.nanoCpus());
        amounts.put("memory", resources.memoryBytes());
        for (GenericResource each : resources.generic()) {
            amounts.merge(each.kind(), each.value().isEmpty() ? each.count() : 1, Long::sum);
        }
        amounts.values().removeIf(amount -> amount == 0);
        return amounts;
    }

    /// Whether the other tasks of a node matter.
    boolean needsRoom() {
        return !reservations.isEmpty() || !hostPorts.isEmpty() || maxReplicas > 0;
    }

    long memoryBytes() {
        return reservations.getOrDefault("memory", 0L);
    }

    /// The first constraint that a node does not meet.
    Optional<String> findUnmet(PlannedNode node) {
        return constraints.stream().filter(each -> !node.mayMeet(each)).findFirst();
    }

    boolean allows(PlannedNode node) {
        return findUnmet(node).isEmpty();
    }

    /// Why a node has no room for one more task.
    ///
    /// @param present of all tasks on it
    /// @param replicas how many of those are of this service
    Optional<String> findShortage(PlannedNode node, List<Placement> present, long replicas) {
        if (maxReplicas > 0 && replicas >= maxReplicas) {
            return Optional.of("the limit of " + maxReplicas + " for each node is reached");
        }
        for (String port : hostPorts) {
            if (present.stream().anyMatch(each -> each.hostPorts.contains(port))) {
                return Optional.of("port " + port + " is in use");
            }
        }
        for (Map.Entry<String, Long> wanted : reservations.entrySet()) {
            String kind = wanted.getKey();
            long taken =
                    present.stream()
                            .mapToLong(each -> each.reservations.getOrDefault(kind, 0L))
                            .sum();
            if (wanted.getValue() > node.capacity(kind) - taken) {
                return Optional.of("not enough " + kind + " left");
            }
        }
        return Optional.empty();
    }
}
