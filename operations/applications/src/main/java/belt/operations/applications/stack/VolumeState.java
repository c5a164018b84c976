package belt.operations.applications.stack;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.client.TaskGroup;
import belt.client.TaskSamples;
import belt.core.ClaimLabel;
import belt.core.NaturalOrder;
import belt.core.StackLabel;
import belt.model.LocalVolume;
import belt.model.Mount;
import belt.model.NodeVolumes;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.SingleWriterRule;
import belt.model.placement.Candidate;
import belt.model.state.Release;
import belt.operations.applications.bind.Bind;
import belt.operations.applications.relocation.PlannedNode;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The part of a cluster's state that determines which volumes a deployment claims.
///
/// @param services all services of the cluster
/// @param previousSpecs by service name
/// @param claims by volume name
/// @param copies for each volume, the ids of the nodes that have data in it or use it
/// @param reported the volumes that a node has reported to be on its own disk
/// @param released the services in the stored releases of the stack that is deployed
public record VolumeState(
        List<PlannedNode> nodes,
        List<ServiceVolumes> services,
        Map<String, ServiceSpec> previousSpecs,
        Map<String, ClaimSummary> claims,
        Map<String, Set<String>> copies,
        Set<String> reported,
        List<ServiceSpec> released) {
    /// A cluster that does not exist yet.
    public static final VolumeState EMPTY =
            new VolumeState(List.of(), List.of(), Map.of(), Map.of(), Map.of(), Set.of());

    public VolumeState(
            List<PlannedNode> nodes,
            List<ServiceVolumes> services,
            Map<String, ServiceSpec> previousSpecs,
            Map<String, ClaimSummary> claims,
            Map<String, Set<String>> copies,
            Set<String> reported) {
        this(nodes, services, previousSpecs, claims, copies, reported, List.of());
    }

    /// Reads the state from a manager.
    ///
    /// @param specs the services to deploy; only their volumes are looked for
    public static VolumeState read(
            ClusterClient manager, List<ServiceSummary> services, Collection<ServiceSpec> specs) {
        List<ServiceVolumes> live =
                services.stream().map(each -> new ServiceVolumes(each.spec())).toList();
        List<String> names =
                specs.stream().flatMap(spec -> new ServiceVolumes(spec).used().stream()).toList();
        if (names.isEmpty()) {
            return new VolumeState(List.of(), live, Map.of(), Map.of(), Map.of(), Set.of());
        }
        List<NodeSummary> nodes = manager.nodes().list();
        var claims = new TreeMap<String, ClaimSummary>();
        manager.volumes().claims().forEach(claim -> claims.put(claim.volume(), claim));
        var previous = new HashMap<String, ServiceSpec>();
        services.forEach(
                each -> each.previousSpec().ifPresent(spec -> previous.put(each.name(), spec)));
        var reported = new HashSet<String>();
        var copies = new TreeMap<String, Set<String>>();
        List<String> unclaimed = names.stream().filter(name -> !claims.containsKey(name)).toList();
        if (!unclaimed.isEmpty()) {
            Map<String, NodeVolumes> reports = manager.volumes().reported();
            reports.forEach((node, report) -> {
                for (LocalVolume volume : report.volumes()) {
                    reported.add(volume.name());
                    if (!volume.empty() && !volume.superseded()) {
                        copies.computeIfAbsent(volume.name(), _ -> new HashSet<>()).add(node);
                    }
                }
            });
            List<ServiceSummary> users =
                    services.stream()
                            .filter(each ->
                                    unclaimed.stream()
                                                    .anyMatch(new ServiceVolumes(each.spec())::uses)
                                            || nodePaths(each.spec()).anyMatch(unclaimed::contains))
                            .toList();
            TaskSamples tasks = manager.tasks().samples(users, Map.of());
            users.forEach(service -> addRunning(tasks, service, copies));
            Set<String> ids = nodes.stream().map(NodeSummary::id).collect(Collectors.toSet());
            copies.values().forEach(holders -> holders.retainAll(ids));
        }
        return new VolumeState(
                nodes.stream().map(PlannedNode::of).toList(),
                live,
                previous,
                claims,
                copies,
                reported);
    }

    /// Reports lag behind tasks.
    private static void addRunning(
            TaskSamples tasks, ServiceSummary service, Map<String, Set<String>> copies) {
        for (TaskGroup group : tasks.groups(service)) {
            TaskGroup.Key task = group.key();
            var volumes = new ServiceVolumes(service.spec().withTask(task.spec()));
            if (task.running() && !volumes.isGlobal()) {
                nodePaths(volumes.spec())
                        .forEach(name ->
                                copies.computeIfAbsent(name, _ -> new HashSet<>())
                                        .add(task.nodeId()));
            }
            for (ServiceVolumes.VolumeMount mount : volumes.mounts()) {
                if (task.running() && mount.plain()) {
                    group.slots()
                            .forEach(slot ->
                                    copies.computeIfAbsent(
                                                    ClaimLabel.filled(mount.volume(), "", slot),
                                                    _ -> new HashSet<>())
                                            .add(task.nodeId()));
                }
            }
        }
    }

    /// The names under which the node paths that a service writes to would be claimed.
    private static Stream<String> nodePaths(ServiceSpec spec) {
        String stack = spec.labels().getOrDefault(StackLabel.NAME, "");
        return spec.container().mounts().stream()
                .filter(mount ->
                        mount.source().startsWith("/")
                                && !mount.readOnly()
                                && !Mount.isSystemPath(mount.source()))
                .map(mount -> Bind.claimOfNodePath(stack, mount.source()));
    }

    /// This state with the machines that are about to join.
    public VolumeState withJoining(List<PlannedNode> machines) {
        Set<String> known = nodes.stream().map(PlannedNode::name).collect(Collectors.toSet());
        return new VolumeState(
                Stream.concat(
                                nodes.stream(),
                                machines.stream().filter(each -> !known.contains(each.name())))
                        .toList(),
                services,
                previousSpecs,
                claims,
                copies,
                reported,
                released);
    }

    public VolumeState withReleases(List<Release> history) {
        return new VolumeState(
                nodes,
                services,
                previousSpecs,
                claims,
                copies,
                reported,
                history.stream().flatMap(Release::specs).toList());
    }

    /// Whether a claimed volume has been written by one replica at a time, as far as the cluster remembers. It may hold a database.
    public boolean hadSingleWriter(String volume) {
        List<ServiceVolumes> writers =
                Stream.concat(
                                services.stream(),
                                Stream.concat(previousSpecs.values().stream(), released.stream())
                                        .map(ServiceVolumes::new))
                        .filter(each -> !each.isJob() && each.writes(volume))
                        .toList();
        return isClaimed(volume)
                && !writers.isEmpty()
                && writers.stream().allMatch(each -> each.maxTasks() <= 1);
    }

    public Optional<ServiceVolumes> findService(String name) {
        return services.stream().filter(each -> each.service().equals(name)).findFirst();
    }

    public Optional<ServiceVolumes> findLastRun(String service) {
        return findService(service)
                .map(live -> SingleWriterRule.lastRun(live.spec(), previousSpecs.get(service)));
    }

    public Optional<PlannedNode> findNode(String id) {
        return nodes.stream().filter(node -> node.key().equals(id)).findFirst();
    }

    /// @param name may contain the slot template
    public List<ClaimSummary> claimsOf(String name) {
        return claims.values().stream()
                .filter(claim -> ServiceVolumes.matches(name, claim.volume()))
                .toList();
    }

    /// Whether a volume has a stored claim, or gets one when its first task is placed.
    public boolean isClaimed(String name) {
        return !claimsOf(name).isEmpty() || services.stream().anyMatch(each -> each.lists(name));
    }

    /// The node of a volume's claim; without a claim, the nodes that have a copy.
    public List<PlannedNode> holders(String volume) {
        ClaimSummary claim = claims.get(volume);
        Set<String> ids =
                claim == null ? copies.getOrDefault(volume, Set.of()) : Set.of(claim.nodeId());
        return ids.stream()
                .flatMap(id -> findNode(id).stream())
                .sorted(Comparator.comparing(PlannedNode::name, NaturalOrder.INSTANCE))
                .toList();
    }

    public List<Candidate> candidates() {
        return nodes.stream().map(PlannedNode::candidate).toList();
    }
}
