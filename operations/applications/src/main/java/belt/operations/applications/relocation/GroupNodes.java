package belt.operations.applications.relocation;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.NaturalOrder;
import belt.model.Availability;
import belt.model.ServiceSpec;
import belt.model.placement.Candidate;
import belt.model.placement.HostGroup;
import belt.model.placement.HostGroup.Host;
import belt.model.placement.HostGroup.Member;
import belt.model.placement.HostGroups;
import belt.model.placement.VolumeGroup;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Applies the scheduler's choice of a {@link HostGroup}'s node to services that a deployment has yet to create or update.
public final class GroupNodes {
    private GroupNodes() {}

    /// @param apart the members that their data or constraints keep from the node
    public record Choice(NodeSummary node, List<String> together, List<ServiceSpec> apart) {}

    /// The active node with the fewest claims that can run all services of a group next to its other tasks.
    ///
    /// @param reserved the nodes of the claims that are about to be stored
    public static Optional<NodeSummary> findFor(
            ClusterClient manager, VolumeGroup group, Collection<NodeSummary> reserved) {
        Predicate<Candidate> suitable = group.suitability();
        var others = new Workload(manager);
        others.services().removeIf(each -> group.serviceNames().contains(each.name()));
        Map<String, Long> claims =
                Stream.concat(
                                manager.volumes().claims().stream().map(ClaimSummary::nodeId),
                                reserved.stream().map(NodeSummary::id))
                        .collect(Collectors.groupingBy(id -> id, Collectors.counting()));
        return manager.nodes().list().stream()
                .filter(node -> node.ready() && node.availability() == Availability.ACTIVE)
                .filter(node -> {
                    var planned = PlannedNode.of(node);
                    return suitable.test(planned.candidate())
                            && group.fits(planned.candidate(), others.capacity(planned));
                })
                .min(
                        Comparator.comparing(
                                        (NodeSummary node) -> claims.getOrDefault(node.id(), 0L))
                                .thenComparing(NodeSummary::manager)
                                .thenComparing(NodeSummary::hostname, NaturalOrder.INSTANCE));
    }

    /// @param dataNode finds the id of the node that has a service's data
    public static Optional<Choice> choose(
            ClusterClient manager,
            HostGroup group,
            Function<ServiceSpec, Optional<String>> dataNode) {
        var workload = new Workload(manager);
        List<NodeSummary> nodes = manager.nodes().list();
        Map<String, String> ids =
                workload.services().stream()
                        .collect(Collectors.toMap(PlannedService::name, PlannedService::id));
        workload.tasks()
                .read(
                        "service",
                        workload.services().stream()
                                .filter(each -> HostGroups.appliesTo(each.spec()))
                                .map(PlannedService::id)
                                .toList());
        var members = new ArrayList<Member>();
        for (ServiceSpec spec : group.services()) {
            String id = ids.getOrDefault(spec.name(), spec.name());
            String node =
                    Optional.ofNullable(ids.get(spec.name()))
                            .flatMap(workload.tasks()::findFirst)
                            .map(PlacedTask::nodeId)
                            .orElse(null);
            members.add(Member.of(id, spec, dataNode.apply(spec).orElse(null), node, node));
        }
        List<Host> hosts =
                nodes.stream()
                        .sorted(Comparator.comparing(NodeSummary::manager))
                        .map(node ->
                                workload.host(
                                        PlannedNode.of(node),
                                        node.ready() && node.availability() == Availability.ACTIVE))
                        .toList();
        return HostGroup.choose(members, hosts)
                .map(host ->
                        new Choice(
                                nodes.stream()
                                        .filter(node -> node.id().equals(host.key()))
                                        .findFirst()
                                        .orElseThrow(),
                                members.stream()
                                        .filter(each -> each.canJoin(host))
                                        .map(each -> each.spec().name())
                                        .toList(),
                                members.stream()
                                        .filter(each -> !each.canJoin(host))
                                        .map(Member::spec)
                                        .toList()));
    }
}
