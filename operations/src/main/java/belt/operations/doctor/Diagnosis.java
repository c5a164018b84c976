package belt.operations.doctor;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// What is wrong with the networks of a cluster.
///
/// @param nodes the examined nodes, by name
/// @param paths between them, each direction by itself
/// @param findings one for each cause, the first to mend first; empty if all is well
public record Diagnosis(List<String> nodes, List<Path> paths, List<Finding> findings) {
    public Diagnosis {
        nodes = List.copyOf(nodes);
        paths = List.copyOf(paths);
        findings = List.copyOf(findings);
    }

    /// Concludes from what nodes said. A pure function.
    ///
    /// @param unexamined findings about nodes that could not be examined
    /// @param firewall whether the cluster's provider has a firewall
    static Diagnosis of(
            List<ExaminedNode> nodes,
            Collection<Finding> unexamined,
            ManagerCauses managers,
            boolean firewall) {
        var all = new ArrayList<>(unexamined);
        var nodeCauses = new NodeCauses(nodes);
        Set<String> slow =
                unexamined.stream()
                        .filter(each -> each.cause() == Cause.INCONCLUSIVE)
                        .flatMap(each -> each.nodes().stream())
                        .collect(Collectors.toSet());
        PathCauses pathCauses =
                PathCauses.of(nodes.stream().filter(each -> !slow.contains(each.name())).toList());
        var blocked = new HashSet<Integer>();
        for (ExaminedNode node : nodes) {
            Optional<Finding> blocking =
                    nodeCauses.blocking(node).or(() -> pathCauses.wrongInterface(node));
            if (blocking.isPresent()) {
                all.add(blocking.get());
                blocked.add(node.number());
            }
            all.addAll(nodeCauses.others(node, blocking.isPresent()));
        }
        all.addAll(pathCauses.findings(blocked));
        managers.finding(all).ifPresent(all::add);
        return new Diagnosis(
                nodes.stream().map(ExaminedNode::name).toList(),
                pathCauses.paths(),
                Finding.merge(all, firewall));
    }

    public boolean healthy() {
        return findings.isEmpty();
    }
}
