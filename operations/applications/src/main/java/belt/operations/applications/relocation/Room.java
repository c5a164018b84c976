package belt.operations.applications.relocation;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.client.TaskGroup;
import belt.model.Availability;
import belt.model.Role;
import belt.model.TaskState;
import belt.model.placement.Candidate;
import belt.model.placement.Capacity;
import belt.model.placement.Filter;
import belt.model.placement.HostFacts;
import belt.model.placement.LocalMount;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How many new machines the waiting tasks would use, and which nodes could go. Only reads. Not thread-safe.
public final class Room {
    /// Each node with tasks is tried against all others, so one look tries no more than these.
    private static final int MAX_TRIED = 50;

    private final ClusterClient client;
    private final List<NodeSummary> nodes;

    private final List<ClaimSummary> claims;
    private final TaskPlaces tasks;
    private final Workload workload;

    /// Ids of the nodes that {@link #spare} has found.
    private final Set<String> going = new HashSet<>();

    /// Service's id → how many of its tasks no node takes, nor a machine that {@link #fill} has counted.
    private @Nullable Map<String, Integer> waiting;

    /// A machine that could be made.
    ///
    /// @param offered what its provider and the cluster file say about it
    /// @param sample a node like it; empty if there is none
    public record Fresh(
            String name,
            Map<String, String> labels,
            HostFacts offered,
            Optional<NodeSummary> sample) {
        private PlannedNode planned() {
            HostFacts host =
                    sample.map(node -> HostFacts.of(node.description()).withUnknownFeatures())
                            .orElse(offered);
            String address = sample.map(NodeSummary::address).orElse("");
            return new PlannedNode(
                    new Candidate("", name, address, Role.WORKER, labels, true, host), null);
        }
    }

    /// @param services names of those whose tasks would run there
    public record Need(int machines, int tasks, List<String> services) {
        public static final Need NONE = new Need(0, 0, List.of());
    }

    /// @param nodes all of the cluster
    public Room(ClusterClient client, List<NodeSummary> nodes) {
        this.client = client;
        this.nodes = nodes;
        this.claims = client.volumes().claims();
        this.workload = new Workload(client);
        this.tasks = workload.tasks();
    }

    /// Those with tasks that no node takes, the largest tasks first. A task that waits for its volume is not among them.
    public List<ServiceSummary> waiting() {
        return counts().entrySet().stream()
                .filter(each -> each.getValue() > 0)
                .flatMap(each -> workload.find(each.getKey()).stream())
                .sorted(PlannedService.PACKING_ORDER)
                .map(PlannedService::present)
                .toList();
    }

    private ServiceSummary service(String id) {
        return workload.find(id).orElseThrow().present();
    }

    private Map<String, Integer> counts() {
        if (waiting == null) {
            var counts = new HashMap<String, Integer>();
            workload.services().stream()
                    .map(PlannedService::present)
                    .filter(service -> !isGlobal(service) && service.missing() > 0)
                    .forEach(service -> counts.put(service.id(), unplaced(service)));
            waiting = counts;
        }
        return waiting;
    }

    private int unplaced(ServiceSummary service) {
        int count =
                client.tasks().groups(Map.of("service", List.of(service.id()))).stream()
                        .filter(group ->
                                group.key().live()
                                        && group.key().nodeId().isEmpty()
                                        && group.key().state() == TaskState.PENDING)
                        .mapToInt(group -> countUnclaimed(service, group))
                        .sum();
        // else the scheduler is about to place them
        return count > 0
                        && client.services().placement(service).stream()
                                .noneMatch(node -> node.obstacles().isEmpty())
                ? count
                : 0;
    }

    private int countUnclaimed(ServiceSummary service, TaskGroup group) {
        List<LocalMount> mounts =
                LocalMount.in(group.key().spec()).stream()
                        .map(mount -> mount.with(".Service.Name", service.name()))
                        .toList();
        return (int)
                group.slots()
                        .filter(slot ->
                                mounts.stream()
                                        .noneMatch(mount ->
                                                isClaimed(
                                                        mount.with(
                                                                ".Task.Slot",
                                                                Long.toString(slot)))))
                        .count();
    }

    private boolean isClaimed(LocalMount mount) {
        return claims.stream().anyMatch(claim -> claim.volume().equals(mount.source()));
    }

    private static Stream<LocalMount> mounts(PlacedTask task) {
        return LocalMount.in(task.spec()).stream();
    }

    private static boolean isGlobal(ServiceSummary service) {
        return service.spec().mode().isPerNode();
    }

    /// Puts waiting tasks on new machines, beside the tasks of global services.
    ///
    /// @param most how many may be made
    /// @param those of {@link #waiting}
    public Need fill(Fresh fresh, int most, List<ServiceSummary> those) {
        PlannedNode node = fresh.planned();
        var machines = new ArrayList<Capacity>();
        var helped = new ArrayList<String>();
        int placed = 0;
        for (ServiceSummary service : those) {
            PlannedService planned = workload.find(service.id()).orElseThrow();
            if (!workload.fits(planned, node)) {
                continue;
            }
            int before = counts().getOrDefault(service.id(), 0);
            int left = before;
            for (int at = 0; left > 0 && at < most; at++) {
                if (at == machines.size()) {
                    machines.add(workload.capacity(node));
                }
                left -= (int) Filter.fill(planned.demand(), machines.get(at), left);
            }
            counts().put(service.id(), left);
            placed += before - left;
            helped.add(service.name());
        }
        return new Need(machines.size(), placed, helped);
    }

    /// Reads the tasks of nodes, for the methods that follow.
    public void read(Collection<NodeSummary> those) {
        tasks.read("node", those.stream().map(NodeSummary::id).toList());
    }

    /// A volume or folder whose content would be lost with a node.
    public Optional<String> findData(NodeSummary node) {
        // the cluster forgets the tasks of a service that is scaled to 0, and with them where its
        // data is
        Stream<LocalMount> resting =
                workload.services().stream()
                        .filter(each -> each.spec().replicated() && each.present().desired() == 0)
                        .filter(each -> each.matchesConstraints(PlannedNode.of(node)))
                        .map(PlannedService::present)
                        .flatMap(service ->
                                LocalMount.unclaimed(
                                        service.spec(),
                                        claims.stream().map(ClaimSummary::volume).toList())
                                        .stream());
        return Stream.concat(
                        claims.stream()
                                .filter(claim -> claim.nodeId().equals(node.id()))
                                .map(claim -> "volume " + claim.volume()),
                        Stream.concat(
                                        tasks.started(node.id()).stream()
                                                .filter(task ->
                                                        workload.find(task.serviceId()).isPresent())
                                                .flatMap(Room::mounts),
                                        resting)
                                .map(LocalMount::text))
                .findFirst();
    }

    /// A volume that is claimed on a host of this name, whether or not it is still a node.
    public Optional<String> findClaimOn(String hostname) {
        return claims.stream()
                .filter(claim -> claim.hostname().equals(hostname))
                .map(ClaimSummary::volume)
                .findFirst();
    }

    /// Whether it runs no task at all.
    public boolean isUnused(NodeSummary node) {
        return tasks.live(node.id()).isEmpty();
    }

    /// Whether it runs no tasks but those of global services.
    public boolean isEmpty(NodeSummary node) {
        return own(node).isEmpty();
    }

    private List<PlacedTask> own(NodeSummary node) {
        return tasks.live(node.id()).stream()
                .filter(task ->
                        workload.find(task.serviceId()).isPresent()
                                && !service(task.serviceId()).spec().global())
                .toList();
    }

    /// Those that can go together: the other nodes have room for their tasks. The emptiest come first.
    public List<NodeSummary> spare(List<NodeSummary> candidates, int most) {
        var spare = new ArrayList<NodeSummary>();
        int tried = 0;
        for (NodeSummary node :
                candidates.stream()
                        .sorted(Comparator.comparingInt(each -> own(each).size()))
                        .toList()) {
            List<PlacedTask> own = own(node);
            if (spare.size() < most
                    && (own.isEmpty()
                            || own.stream().allMatch(task -> mayMove(task, own))
                                    && tried++ < MAX_TRIED
                                    && move(own, node))) {
                going.add(node.id());
                spare.add(node);
            }
        }
        return spare;
    }

    /// A job would begin again, and a service that runs nowhere else would be interrupted.
    private boolean mayMove(PlacedTask task, List<PlacedTask> ofNode) {
        ServiceSummary service = service(task.serviceId());
        return service.spec().replicated()
                && !service.spec().task().restart().isNever()
                && !service.isUpdating()
                && service.running()
                        > ofNode.stream()
                                .filter(each -> each.serviceId().equals(service.id()))
                                .count();
    }

    /// Moves all, or none.
    private boolean move(List<PlacedTask> own, NodeSummary from) {
        List<PlannedNode> open =
                nodes.stream()
                        .filter(each ->
                                each.ready()
                                        && each.availability() == Availability.ACTIVE
                                        && !going.contains(each.id())
                                        && !each.id().equals(from.id()))
                        .map(PlannedNode::of)
                        .toList();
        return workload.moveAll(own, _ -> from.id(), open);
    }
}
