package belt.control.dispatcher;

import belt.model.NodeId;
import belt.model.ServiceId;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Which nodes have logs of which services. Soft state: nodes report it to each leader. Thread-safe.
final class LogHolders {
    private final Map<ServiceId, Set<NodeId>> byService = new HashMap<>();
    private final Map<NodeId, Set<ServiceId>> byNode = new HashMap<>();

    synchronized void replace(NodeId node, Collection<ServiceId> services) {
        Set<ServiceId> before =
                services.isEmpty()
                        ? byNode.remove(node)
                        : byNode.put(node, new HashSet<>(services));
        for (ServiceId service : before == null ? Set.<ServiceId>of() : before) {
            byService.computeIfPresent(
                    service, (_, nodes) -> nodes.remove(node) && nodes.isEmpty() ? null : nodes);
        }
        services.forEach(
                service -> byService.computeIfAbsent(service, _ -> new HashSet<>()).add(node));
    }

    /// @return the nodes that had its logs
    synchronized Set<NodeId> remove(ServiceId service) {
        Set<NodeId> nodes = nodesOf(service);
        byService.remove(service);
        for (NodeId node : nodes) {
            byNode.computeIfPresent(
                    node,
                    (_, services) ->
                            services.remove(service) && services.isEmpty() ? null : services);
        }
        return nodes;
    }

    synchronized Set<NodeId> nodesOf(ServiceId service) {
        return Set.copyOf(byService.getOrDefault(service, Set.of()));
    }

    synchronized Set<ServiceId> services() {
        return Set.copyOf(byService.keySet());
    }
}
