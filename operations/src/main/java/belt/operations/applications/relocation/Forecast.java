package belt.operations.applications.relocation;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.model.Availability;
import belt.model.NodeSpec;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.placement.HostFacts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Plays a change through on a copy of the cluster's state, to find the data that stays behind and the tasks that have no other place.
/// Only reads. Not thread-safe.
///
/// ```java
/// Relocation relocation = Forecast.of(client).drain(nodes).result();
/// ```
public final class Forecast {
    private final PlannedNodes nodes = new PlannedNodes();
    private final Workload workload;
    private final TaskPlaces tasks;
    private final ForecastClaims claims;
    private final DataForecast data;
    private final ClaimPolicy claimPolicy;
    private final TaskForecast evictions;
    private final List<NodeSummary> deleted = new ArrayList<>();
    private boolean reassignsClaims;

    /// The drained nodes that become active again before the command ends.
    private final Set<String> temporary = new HashSet<>();

    private Forecast(ClusterClient client) {
        client.nodes().list().forEach(node -> nodes.put(node, node.spec()));
        workload = new Workload(client);
        tasks = workload.tasks();
        claims =
                new ForecastClaims(
                        client.volumes().claims(),
                        workload.services().stream().map(PlannedService::present).toList());
        data = new DataForecast(client, workload, claims);
        claimPolicy = new ClaimPolicy(client, workload, claims, data);
        evictions = new TaskForecast(workload, claims, data);
    }

    /// @param client a manager's
    public static Forecast of(ClusterClient client) {
        return new Forecast(client);
    }

    /// Nodes lose their tasks, and stay in the cluster.
    public Forecast drain(Collection<NodeSummary> those) {
        those.forEach(node -> nodes.drain(node.id()));
        return this;
    }

    /// Nodes go down. Unlike a drain, this lets other nodes recreate unchanged bind-mounted files.
    public Forecast stop(Collection<NodeSummary> those) {
        those.forEach(node -> data.failOver(PlannedNode.of(node)));
        return drain(those);
    }

    /// Groups of nodes lose their tasks one after the other, and each is back before the next one.
    ///
    /// @param availability what a node has when it is back
    public Forecast inTurn(
            List<List<NodeSummary>> groups, Function<NodeSummary, Availability> availability) {
        tasks.read("node", groups.stream().flatMap(List::stream).map(NodeSummary::id).toList());
        for (List<NodeSummary> group : groups) {
            group.stream()
                    .filter(node -> availability.apply(node) == Availability.ACTIVE)
                    .forEach(node -> temporary.add(node.id()));
            drain(group).settle();
            group.stream()
                    .map(NodeSummary::id)
                    .filter(temporary::contains)
                    .forEach(nodes::activate);
        }
        return this;
    }

    /// These claimed volumes are restored from backups on another node.
    public Forecast restoring(List<String> volumes) {
        data.recreate(volumes);
        return this;
    }

    /// The claimed volumes of drained nodes go along with their tasks.
    public Forecast movingVolumes(boolean moves) {
        claims.moving(moves);
        return this;
    }

    /// Default claims go to another node, without their data, if their tasks cannot stay. The removal of a node always has this effect.
    public Forecast reassigningClaims() {
        reassignsClaims = true;
        return this;
    }

    /// The claim on a volume is removed.
    public Forecast releaseClaim(String volume) {
        claims.release(volume);
        return this;
    }

    /// A service is created.
    public Forecast addService(ServiceSpec spec) {
        claims.put(spec).forEach(nodes::recheck);
        return this;
    }

    /// Nodes leave the cluster.
    public Forecast remove(Collection<NodeSummary> those) {
        those.forEach(node -> nodes.remove(node.id()));
        return this;
    }

    /// Nodes leave the cluster, and their machines are deleted.
    public Forecast delete(Collection<NodeSummary> those) {
        deleted.addAll(those);
        return remove(those);
    }

    /// A node gets another spec.
    public Forecast change(NodeSummary node, NodeSpec spec) {
        if (nodes.put(node, spec)) {
            nodes.recheck(node.id());
        }
        return spec.availability() == Availability.DRAIN ? drain(List.of(node)) : this;
    }

    /// A machine joins.
    public Forecast join(String name, boolean manager, Map<String, String> labels, HostFacts host) {
        nodes.put(PlannedNode.joining(name, manager, labels, host));
        return this;
    }

    /// Whether the changes so far can evict a task. If not, joining machines make no difference.
    public boolean mayEvict() {
        return nodes.isAnyAffected();
    }

    /// A service gets another spec.
    public Forecast changeService(String id, UnaryOperator<ServiceSpec> change) {
        PlannedService before = workload.find(id).orElse(null);
        if (before != null) {
            var after = PlannedService.of(before.present(), change.apply(before.present().spec()));
            workload.put(after);
            claims.put(after.spec()).forEach(nodes::recheck);
            if (!before.spec().task().placement().equals(after.spec().task().placement())) {
                tasks.read("service", List.of(id));
                nodes.keys().stream()
                        .filter(key ->
                                tasks.live(key).stream()
                                        .anyMatch(task -> task.serviceId().equals(id)))
                        .forEach(nodes::recheck);
            }
        }
        return this;
    }

    /// A service is removed: its tasks need no place.
    public Forecast removeService(String id) {
        workload.find(id).ifPresent(service -> claims.removeService(service.name()));
        workload.remove(id);
        return this;
    }

    /// What all of it comes to.
    public Relocation result() {
        settle();
        return new Relocation(
                data.result(),
                evictions.result(),
                claimPolicy.reassignments(),
                claimPolicy.conflicts(),
                deleted.stream().map(data::describeDisk).toList(),
                "");
    }

    /// Moves the tasks for the changes so far; further changes happen after that.
    public void settle() {
        PlannedNodes.Step step = nodes.finishStep();
        tasks.read("node", step.affected().stream().map(PlannedNode::key).toList());
        evictions.placePending(step.open());
        for (PlannedNode node : step.affected()) {
            if (step.removes(node)) {
                data.abandon(node, step.remaining());
                evictions.abandon(node, step.remaining());
            }
            if (step.open().isEmpty() && step.drains(node)) {
                evictions.strandProxy(node, step);
            }
            if (!claims.moving()) {
                claims.groupsOn(node)
                        .forEach(group -> claimPolicy.settle(group, node, step, reassignsClaims));
            }
            evictions.evict(node, step, temporary.contains(node.key()));
        }
    }

    /// What new specs of services do to their data. Reads nothing unless one of them keeps data on its nodes.
    ///
    /// @param specs service's id → its new spec
    public static Relocation ofServices(ClusterClient client, Map<String, ServiceSpec> specs) {
        if (specs.values().stream().noneMatch(Forecast::keepsData)) {
            return Relocation.NONE;
        }
        return of(client).changeServices(specs).result();
    }

    /// @param specs service's id → its new spec
    public Forecast changeServices(Map<String, ServiceSpec> specs) {
        specs.forEach((id, spec) -> changeService(id, _ -> spec));
        return this;
    }

    /// Whether the tasks of a service have data on their nodes.
    public static boolean keepsData(ServiceSpec spec) {
        return !LocalMount.in(spec.task()).isEmpty()
                || !new ServiceVolumes(spec).listed().isEmpty();
    }
}
