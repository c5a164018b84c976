package belt.control.preview;

import belt.control.scheduler.TrialScheduler.Division;
import belt.control.volume.VolumeLocations;
import belt.core.NaturalOrder;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.Role;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.VolumeClaim;
import belt.model.deploy.request.DeploymentStep;
import belt.model.placement.Demand;
import belt.model.placement.HostGroup;
import belt.model.placement.HostGroups;
import belt.model.placement.VolumeGroup;
import belt.model.preview.Finding;
import belt.store.View;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/// Chooses the nodes of a deployment's {@link HostGroup}s and shared claims in a copy that has all of its services. The cluster's scheduler
/// sees one new service at a time, and would give the first ones data on different nodes before it learns what connects them.
final class FirstNodes {
    /// Of one service that shares a claim.
    private static final int MAX_TASKS = 1_000;

    private final ClusterCopy copy;
    private final View view;
    private final List<String> unplaced = new ArrayList<>();
    private final Map<String, NodeId> homes = new HashMap<>();
    private final Map<String, NodeId> claims = new HashMap<>();
    private final Map<String, NodeId> ties = new HashMap<>();
    private final List<Finding> warnings = new ArrayList<>();

    FirstNodes(ClusterCopy copy) {
        this.copy = copy;
        this.view = copy.view();
    }

    /// Call this before the volume's new services are stored. The scheduler finds a volume that exists already.
    void request(String volume) {
        if (VolumeLocations.holders(view, volume).isEmpty()
                && view.services().stream()
                        .map(each -> new ServiceVolumes(each.spec()))
                        .noneMatch(each -> each.lists(volume) || each.mounts(volume))) {
            unplaced.add(volume);
        }
    }

    /// @param deployed the services that were created or updated
    void choose(List<Service> deployed) {
        if (deployed.stream().anyMatch(each -> HostGroups.appliesTo(each.spec()))) {
            var groups = new HostGroups(view.services().stream().map(Service::spec));
            var seen = Collections.newSetFromMap(new IdentityHashMap<HostGroup, Boolean>());
            deployed.stream()
                    .flatMap(each -> groups.find(each.spec().name()).stream())
                    .filter(seen::add)
                    .flatMap(group -> copy.scheduler().divide(group).stream())
                    .forEach(this::add);
        }
        if (!unplaced.isEmpty()) {
            placeClaims();
        }
        for (Service service : deployed) {
            ServiceSpec spec = service.spec();
            copy.scheduler()
                    .findDataNode(spec, spec.job() ? 0 : 1)
                    .filter(_ -> !spec.mode().isPerNode())
                    .or(() -> Optional.ofNullable(homes.get(spec.name())))
                    .ifPresent(node -> ties.put(spec.name(), node));
        }
    }

    private void add(Division division) {
        List<String> together =
                division.together().stream().map(each -> each.spec().name()).toList();
        together.forEach(name -> homes.put(name, division.node()));
        if (!together.isEmpty()) {
            Node node = copy.node(division.node());
            division.apart().forEach(member -> warnings.add(separation(member, together, node)));
        }
    }

    private Finding separation(HostGroup.Member member, List<String> together, Node node) {
        ServiceSpec spec = member.spec();
        String host = node.description().hostname();
        return Finding.warning(
                "%s cannot share the host %s with %s, because %s"
                        .formatted(
                                spec.name(),
                                host,
                                Finding.named(together),
                                HostGroup.volumesOf(spec).stream()
                                        .filter(volume ->
                                                findHolder(volume).isPresent()
                                                        && copy.candidate(node)
                                                                .findUnmet(spec)
                                                                .isEmpty())
                                        .findFirst()
                                        .map(volume ->
                                                "its data is on another node. To move it, run: belt volume move "
                                                        + volume
                                                        + " "
                                                        + host)
                                        .orElse(
                                                "its placement constraints or platform exclude that node")));
    }

    private Optional<NodeId> findHolder(String volume) {
        return view.claim(volume)
                .map(VolumeClaim::node)
                .or(() -> VolumeLocations.holders(view, volume).stream().findFirst().map(Node::id));
    }

    private void placeClaims() {
        List<ServiceVolumes> services =
                view.services().stream().map(each -> new ServiceVolumes(each.spec())).toList();
        var claimed = new HashSet<>(unplaced);
        view.claims().forEach(claim -> claimed.add(claim.volume()));
        services.forEach(each -> claimed.addAll(each.listed()));
        claimed.removeIf(ServiceVolumes::isPerSlot);
        for (String volume : unplaced) {
            if (view.claim(volume).isPresent()) {
                continue;
            }
            VolumeGroup group = VolumeGroup.around(volume, claimed, services);
            group.volumes().stream()
                    .flatMap(each -> findHolder(each).stream())
                    .findFirst()
                    .or(() ->
                            group.serviceNames().stream()
                                    .filter(homes::containsKey)
                                    .findFirst()
                                    .map(homes::get))
                    .or(() -> findRoom(group))
                    .ifPresent(node -> {
                        claims.put(volume, node);
                        copy.claim(volume, node);
                    });
        }
    }

    /// The node with the fewest claims that takes all tasks of a group, in place of their current ones.
    private Optional<NodeId> findRoom(VolumeGroup group) {
        var tasks = new ArrayList<Service>();
        for (ServiceVolumes each : group.services()) {
            Service service = view.serviceByName(each.service()).orElseThrow();
            copy.stop(copy.liveTasks(service));
            boolean counts = Demand.of(each.service(), each.spec()).needsRoom();
            tasks.addAll(
                    Collections.nCopies(
                            Math.clamp(each.maxTasks(), 1, counts ? MAX_TASKS : 1), service));
        }
        Map<NodeId, Long> held =
                view.claims().stream()
                        .collect(Collectors.groupingBy(VolumeClaim::node, Collectors.counting()));
        return copy.usableNodes().stream()
                .sorted(
                        Comparator.comparing((Node node) -> held.getOrDefault(node.id(), 0L))
                                .thenComparing(node -> node.role() == Role.MANAGER)
                                .thenComparing(
                                        node -> node.description().hostname(),
                                        NaturalOrder.INSTANCE))
                .map(Node::id)
                .filter(node -> copy.scheduler().reserve(tasks, node))
                .findFirst();
    }

    /// By service name, the node to which its data or its group binds it.
    Map<String, NodeId> ties() {
        return ties;
    }

    /// About the members that their data or constraints keep from their group.
    List<Finding> warnings() {
        return warnings;
    }

    /// Records the choices in a step.
    DeploymentStep applyTo(DeploymentStep step) {
        return switch (step) {
            case DeploymentStep.CreateService(var spec)
                    when homes.containsKey(spec.name()) && spec.settings().firstNode().isEmpty() ->
                    new DeploymentStep.CreateService(
                            spec.withSettings(
                                    spec.settings()
                                            .withFirstNode(
                                                    Objects.requireNonNull(homes.get(spec.name()))
                                                            .value())));
            case DeploymentStep.PlaceClaim(var volume) when claims.containsKey(volume) ->
                    new DeploymentStep.ReserveClaim(
                            volume, Objects.requireNonNull(claims.get(volume)), false);
            default -> step;
        };
    }
}
