package belt.operations.applications.relocation;

import belt.client.ClusterClient;
import belt.model.NetworkAttachmentConfig;
import belt.model.ServiceSpec;
import belt.model.placement.Candidate;
import belt.model.placement.Capacity;
import belt.model.placement.Demand;
import belt.model.placement.Filter;
import belt.model.placement.Requirements;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A copy of the cluster's services and tasks, for the autoscaler's {@link Room}.
/// Only reads the cluster. Not thread-safe.
final class Workload {
    private final ClusterClient client;
    private final TaskPlaces tasks;
    private final Map<String, PlannedService> services = new LinkedHashMap<>();
    private @Nullable Set<String> encryptedNetworks;

    Workload(ClusterClient client) {
        this.client = client;
        tasks = new TaskPlaces(client);
        client.services().list().forEach(each -> put(PlannedService.of(each, each.spec())));
    }

    TaskPlaces tasks() {
        return tasks;
    }

    Collection<PlannedService> services() {
        return services.values();
    }

    Optional<PlannedService> find(String id) {
        return Optional.ofNullable(services.get(id));
    }

    void put(PlannedService service) {
        services.put(service.id(), service);
    }

    /// What is left on a node next to its tasks, including those that global services will start there.
    Capacity capacity(PlannedNode node) {
        List<PlannedService> reserving =
                services().stream().filter(each -> each.demand().needsRoom()).toList();
        if (node.present() != null) {
            tasks.read("service", reserving.stream().map(PlannedService::id).toList());
        }
        var capacity = new Capacity(node.candidate().host());
        Map<String, Long> own = tasks.countOwn(node.key());
        own.forEach((id, count) ->
                find(id).filter(each -> each.permits(node))
                        .ifPresent(each -> capacity.reserve(each.demand(), count)));
        for (PlannedService each : reserving) {
            if (each.spec().global()
                    && node.opensUp()
                    && !own.containsKey(each.id())
                    && findFailed(each, node).isEmpty()) {
                Filter.fill(each.demand(), capacity, 1);
            }
        }
        tasks.countArrived(node.key())
                .forEach((id, count) ->
                        find(id).ifPresent(each -> capacity.reserve(each.demand(), count)));
        return capacity;
    }

    /// The first filter that a node fails regardless of its tasks.
    private Optional<Filter> findFailed(PlannedService service, PlannedNode node) {
        Candidate candidate = node.candidate();
        // The networks are read only if the answer depends on them.
        Requirements requirements =
                service.requirements()
                        .withEncrypted(
                                !candidate.host().wireGuard() && isEncrypted(service.spec()));
        return Stream.of(Filter.values())
                .filter(filter -> !filter.passes(requirements, candidate))
                .findFirst();
    }

    private boolean isEncrypted(ServiceSpec spec) {
        if (!spec.usesClusterNetwork()) {
            return false;
        }
        if (encryptedNetworks == null) {
            encryptedNetworks =
                    client.networks().list().stream()
                            .filter(each -> each.swarm() && each.spec().encrypted())
                            .flatMap(each -> Stream.of(each.id(), each.name()))
                            .collect(Collectors.toSet());
        }
        return spec.task().networks().stream()
                .map(NetworkAttachmentConfig::target)
                .anyMatch(encryptedNetworks::contains);
    }

    /// Whether a node takes another task of a service.
    boolean fits(PlannedService service, PlannedNode node) {
        Demand demand = service.demand();
        long replicas =
                demand.needsRoom()
                        ? tasks.countOwn(node.key()).getOrDefault(service.id(), 0L)
                                + tasks.countArrived(node.key()).getOrDefault(service.id(), 0L)
                        : 0;
        return (!demand.needsRoom() || Filter.hasRoom(demand, capacity(node), replicas))
                && findFailed(service, node).isEmpty();
    }

    /// Moves each task to the first target that takes it. If one does not fit, none is moved.
    ///
    /// @param from the key of a task's node
    boolean moveAll(
            Collection<PlacedTask> those,
            Function<PlacedTask, String> from,
            List<PlannedNode> targets) {
        var moved = new HashMap<PlacedTask, String>();
        for (PlacedTask task : those) {
            PlannedService service = find(task.serviceId()).orElseThrow();
            Optional<PlannedNode> to =
                    targets.stream()
                            .filter(node -> service.permits(node) && fits(service, node))
                            .findFirst();
            if (to.isEmpty() || service.neverRestarts()) {
                moved.forEach((each, node) -> tasks.move(each, node, from.apply(each)));
                return false;
            }
            tasks.move(task, from.apply(task), to.get().key());
            moved.put(task, to.get().key());
        }
        return true;
    }
}
