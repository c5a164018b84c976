package belt.operations.applications.stack;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.model.ServiceSpec;
import belt.model.placement.HostGroup;
import belt.model.placement.HostGroups;
import belt.operations.applications.relocation.GroupNodes;
import belt.operations.applications.relocation.PlannedNode;
import belt.operations.workspace.invocation.Risks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Chooses the nodes of a deployment's {@link HostGroup}s before their services exist. The scheduler sees one new service at a time, and
/// would give the first ones data on different nodes before it learns what connects them.
final class FirstNodes {
    private final Map<String, NodeSummary> nodes = new HashMap<>();

    /// @param deployed the services that are created or updated
    FirstNodes(ClusterClient manager, List<ServiceSpec> deployed, Consumer<String> warnings) {
        List<ServiceSummary> live = manager.services().list();
        Map<String, String> networks =
                live.isEmpty()
                        ? Map.of()
                        : new LiveStack(manager.networks().list(), List.of(), live).networkNames();
        var groups =
                new HostGroups(
                        Stream.concat(
                                live.stream().map(each -> each.spec().withNetworkNames(networks)),
                                deployed.stream()));
        for (HostGroup group :
                deployed.stream()
                        .flatMap(spec -> groups.find(spec.name()).stream())
                        .distinct()
                        .toList()) {
            VolumeState state = VolumeState.read(manager, live, group.services());
            GroupNodes.choose(
                            manager,
                            group,
                            spec ->
                                    findData(spec, state)
                                            .map(volume -> state.holders(volume).getFirst().key()))
                    .ifPresent(choice -> {
                        choice.together().forEach(name -> nodes.put(name, choice.node()));
                        if (!choice.together().isEmpty()) {
                            choice.apart()
                                    .forEach(spec ->
                                            warnings.accept(separation(spec, choice, state)));
                        }
                    });
        }
    }

    private static Optional<String> findData(ServiceSpec spec, VolumeState state) {
        return HostGroup.volumesOf(spec).stream()
                .filter(volume -> state.holders(volume).size() == 1)
                .findFirst();
    }

    private static String separation(
            ServiceSpec spec, GroupNodes.Choice choice, VolumeState state) {
        String node = choice.node().hostname();
        return "%s cannot share the host %s with %s, because %s"
                .formatted(
                        spec.name(),
                        node,
                        Risks.named(choice.together()),
                        findData(spec, state)
                                .filter(_ ->
                                        spec.constraints().stream()
                                                .allMatch(PlannedNode.of(choice.node())::mayMeet))
                                .map(volume ->
                                        "its data is on another node. To move it, run: belt volume move "
                                                + volume
                                                + " "
                                                + node)
                                .orElse("its placement constraints or platform exclude that node"));
    }

    Optional<NodeSummary> find(String service) {
        return Optional.ofNullable(nodes.get(service));
    }
}
