package belt.operations.up.autoscale;

import belt.client.ClaimSummary;
import belt.client.NodeSummary;
import belt.model.NodeSpec;
import belt.operations.access.api.Apis;
import belt.operations.membership.member.NodeChanges;
import belt.operations.up.clusterfile.AppliedNode;
import belt.operations.up.clusterfile.Group;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Finds and changes the nodes and machines of groups by name.
public record GroupMembers(ClusterState cluster, Apis apis, NodeChanges changes) {

    List<NodeSummary> nodes(List<String> names) throws InterruptedException {
        Map<String, NodeSummary> all = apis.machineNodes(changes.list()).byName();
        return names.stream().flatMap(name -> Stream.ofNullable(all.get(name))).toList();
    }

    /// The names of the machines of these nodes.
    List<String> names(List<NodeSummary> nodes) {
        return nodes.stream().map(apis.machineNodes(nodes)::nameOf).toList();
    }

    /// The names of machines that may hold a claimed volume, even if their node record is gone.
    List<String> withClaims() throws InterruptedException {
        List<ClaimSummary> claims = apis.manager().client().volumes().claims();
        List<Machine> machines = cluster.inventory().machines();
        Map<String, String> ids = cluster.inventory().nodeIds().of(machines);
        return claims.stream()
                .flatMap(claim ->
                        Stream.concat(
                                Stream.of(claim.hostname()),
                                ids.keySet().stream()
                                        .filter(name -> claim.nodeId().equals(ids.get(name)))))
                .toList();
    }

    List<Machine> machines(List<String> names) {
        Set<String> wanted = Set.copyOf(names);
        return cluster.inventory().machines().stream()
                .filter(machine -> wanted.contains(machine.name()))
                .toList();
    }

    void change(List<NodeSummary> nodes, UnaryOperator<NodeSpec> change)
            throws InterruptedException {
        changes.changeAll(nodes, change);
    }

    void label(Group group, List<String> names) throws InterruptedException {
        change(
                nodes(names),
                spec ->
                        spec.withLabels(
                                AppliedNode.merge(spec.labels(), group.machines().labels())));
    }

    /// Records the engine options that new machines received in their user data.
    void markEngines(Group group, List<String> names) throws InterruptedException {
        String options = group.machines().engineOptions();
        if (!options.isEmpty()) {
            change(nodes(names), spec -> spec.withEngineOptions(options));
        }
    }

    void removeNodes(List<NodeSummary> nodes) throws InterruptedException {
        changes.removeAll(nodes);
    }
}
