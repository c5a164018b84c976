package belt.operations.diagnosis.doctor;

import belt.client.TrialRestore;
import belt.model.NodeCondition;
import belt.model.health.ClusterProblem;
import belt.model.health.ProblemKind;
import belt.operations.applications.deploy.ResticCheck;
import belt.operations.workspace.invocation.Risks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What is wrong with the nodes and networks of a cluster.
///
/// @param nodes the examined nodes, by name
/// @param paths between them, each direction by itself
/// @param findings one for each cause, the first to mend first; empty if all is well
/// @param unknown what could not be judged, a line each
/// @param deadPorts those that the findings are about
/// @param complete false if something in `unknown` leaves open whether applications work
public record Diagnosis(
        List<String> nodes,
        List<Path> paths,
        List<Finding> findings,
        List<String> unknown,
        List<DeadPort> deadPorts,
        boolean complete) {
    /// The causes that explain a symptom on the same node.
    private static final Map<Cause, Set<Cause>> ROOT_CAUSES =
            Map.of(
                    Cause.STORAGE_FAILS, Set.of(Cause.DISK_FULL),
                    Cause.CONTAINER_FAILS, Set.of(Cause.DISK_FULL),
                    Cause.NETWORK_STATE_STALE,
                            Set.of(
                                    Cause.ADDRESS_MISSING,
                                    Cause.DATA_PORT_TAKEN,
                                    Cause.NO_VXLAN,
                                    Cause.TUNNEL_REFUSED,
                                    Cause.NEIGHBOURS_FULL),
                    Cause.CONNECTIONS_FAIL, Set.of(Cause.CONNECTIONS_FULL),
                    Cause.RESOLVER_FAILS, Set.of(Cause.CONNECTIONS_FULL, Cause.NAMES_FAIL));

    public Diagnosis {
        nodes = List.copyOf(nodes);
        paths = List.copyOf(paths);
        findings = List.copyOf(findings);
        unknown = List.copyOf(unknown);
        deadPorts = List.copyOf(deadPorts);
    }

    /// Concludes from what nodes said. A pure function.
    ///
    /// @param unexamined findings about nodes that could not be examined
    /// @param silent the names of the machines that did not answer, by their addresses
    /// @param unknown what could not be tried
    /// @param firewall whether the cluster's provider has a firewall
    static Diagnosis of(
            List<ExaminedNode> nodes,
            Collection<Finding> unexamined,
            Map<String, String> silent,
            List<String> unknown,
            ManagerCauses managers,
            boolean firewall) {
        var all = new ArrayList<>(new AddressConflicts(nodes, silent).findings());
        Set<String> inConflict =
                all.stream().flatMap(each -> each.nodes().stream()).collect(Collectors.toSet());
        unexamined.stream().filter(each -> !inConflict.containsAll(each.nodes())).forEach(all::add);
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
            if (inConflict.contains(node.name())) {
                blocked.add(node.number());
            } else if (blocking.isPresent()) {
                all.add(blocking.get());
                blocked.add(node.number());
            }
            all.addAll(nodeCauses.others(node, blocking.isPresent()));
        }
        all.addAll(pathCauses.findings(blocked));
        // tasks of a node that is in trouble get no packets, wherever these start
        boolean disturbed = all.stream().anyMatch(each -> each.cause().disturbsWays());
        var doubts = new LinkedHashMap<String, List<String>>();
        var deadPorts = new ArrayList<DeadPort>();
        Map<String, List<ExaminedNode>> callers =
                ExaminedNode.byAddress(nodes, WayCauses::calledBy);
        for (ExaminedNode node : nodes) {
            if (!blocked.contains(node.number()) && !slow.contains(node.name())) {
                WayCauses.Verdict verdict =
                        new WayCauses(
                                        node,
                                        nodes,
                                        callers.getOrDefault(node.facts().dataPath(), List.of()),
                                        disturbed)
                                .verdict();
                // belt's own rules come back first
                boolean repairable =
                        all.stream()
                                .anyMatch(each ->
                                        each.cause().repairable()
                                                && each.nodes().contains(node.name()));
                all.addAll(repairable ? List.of() : verdict.findings());
                verdict.unknown()
                        .forEach(line ->
                                doubts.computeIfAbsent(line, _ -> new ArrayList<>())
                                        .add(node.name()));
                deadPorts.addAll(verdict.deadPorts());
            }
        }
        var lines = new ArrayList<>(unknown);
        doubts.forEach(
                (line, names) -> lines.add(line.replace(WayCauses.NODES, Risks.named(names))));
        managers.finding(all).ifPresent(all::add);
        dropSymptoms(all);
        return new Diagnosis(
                        nodes.stream().map(ExaminedNode::name).toList(),
                        pathCauses.paths(),
                        Finding.merge(all, firewall),
                        lines,
                        deadPorts,
                        true)
                .withGaps(skippedPorts(nodes));
    }

    /// A fault that lasts also becomes a condition of its node, whose general command would not repair it.
    private static void dropSymptoms(List<Finding> all) {
        ROOT_CAUSES.forEach((symptom, causes) -> {
            Set<String> explained =
                    all.stream()
                            .filter(each -> causes.contains(each.cause()))
                            .flatMap(each -> each.nodes().stream())
                            .collect(Collectors.toSet());
            all.removeIf(each -> each.cause() == symptom && explained.containsAll(each.nodes()));
        });
    }

    private static List<String> skippedPorts(List<ExaminedNode> nodes) {
        return nodes.stream().anyMatch(each -> each.ways().report().portsSkipped())
                ? List.of(
                        "published ports were not tested because the ingress network is on-demand (see 'belt help networks')")
                : List.of();
    }

    /// Whether an alert is about a condition that is a finding already.
    public boolean repeats(ClusterProblem alert) {
        String subject = alert.subject();
        return alert.kind() == ProblemKind.NODE_IMPAIRED
                && NodeCondition.Kind.find(subject.substring(subject.lastIndexOf(':') + 1))
                        .map(Cause::of)
                        .filter(cause ->
                                findings.stream()
                                        .anyMatch(each ->
                                                each.cause() == cause
                                                        && (alert.owner().isEmpty()
                                                                || each.nodes()
                                                                        .contains(alert.owner()))))
                        .isPresent();
    }

    public boolean healthy() {
        return findings.isEmpty();
    }

    /// This diagnosis with the finding that the cluster is a trial restore.
    ///
    /// @param manager the node that reported it
    public Diagnosis withTrial(TrialRestore trial, String manager) {
        var all = new ArrayList<>(findings);
        all.add(Finding.of(Cause.TRIAL_RESTORE, List.of(manager), trial.warning()));
        return new Diagnosis(nodes, paths, all, unknown, deadPorts, complete);
    }

    /// This diagnosis with the finding that some nodes cannot run their backups, if there are any.
    public Diagnosis withNodesLackingRestic(List<String> lacking) {
        var all = new ArrayList<>(findings);
        if (!lacking.isEmpty()) {
            all.add(Finding.of(Cause.NO_RESTIC, lacking, ResticCheck.describe(lacking)));
        }
        return new Diagnosis(nodes, paths, all, unknown, deadPorts, complete);
    }

    /// This diagnosis with essential checks that gave no result. They come first in `unknown`.
    public Diagnosis withGaps(List<String> gaps) {
        return new Diagnosis(
                nodes,
                paths,
                findings,
                Stream.concat(gaps.stream(), unknown.stream()).toList(),
                deadPorts,
                complete && gaps.isEmpty());
    }
}
