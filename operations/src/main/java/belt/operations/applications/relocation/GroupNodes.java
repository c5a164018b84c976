package belt.operations.applications.relocation;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.model.Availability;
import belt.model.ServiceSpec;
import belt.model.placement.HostGroup;
import belt.model.placement.HostGroup.Host;
import belt.model.placement.HostGroup.Member;
import belt.model.placement.HostGroups;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Applies the scheduler's choice of a {@link HostGroup}'s node to services that a deployment has yet to create or update.
public final class GroupNodes {
    private GroupNodes() {}

    /// @param apart the members that their data or constraints keep from the node
    public record Choice(NodeSummary node, List<String> together, List<ServiceSpec> apart) {}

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
