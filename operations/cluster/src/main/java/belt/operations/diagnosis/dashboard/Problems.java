package belt.operations.diagnosis.dashboard;

import belt.client.ClusterOverview.Node;
import belt.client.ClusterOverview.Service;
import belt.core.Words;
import belt.model.NodeCondition;
import belt.model.health.ClusterProblem;
import belt.model.health.Impairment;
import belt.model.health.ProblemKind;
import belt.model.health.ServiceCause;
import belt.model.health.ServiceVerdict;
import belt.operations.diagnosis.doctor.Cause;
import belt.operations.diagnosis.doctor.Diagnosis;
import belt.operations.diagnosis.doctor.Finding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The leader's problems, followed by probe results and by the nodes and service verdicts that have not reached an alert's threshold.
/// Pure functions.
record Problems(Board board) {
    private static final int NAMED = 3;

    List<Problem> all() {
        var all = new ArrayList<Problem>();
        if (!board.outage().isEmpty()) {
            all.add(
                    new Problem(
                            true,
                            board.outage().equals(Board.LATE)
                                    ? "the managers are slow to respond"
                                    : "the managers are not responding",
                            board.outage(),
                            "belt doctor",
                            List.of()));
        }
        List<ClusterProblem> listed = board.overview().problems();
        Set<String> looping = owners(ProblemKind.SERVICE_CRASH_LOOP);
        for (ClusterProblem each : listed) {
            if (each.kind() != ProblemKind.SERVICE_BELOW_REPLICAS
                    || !looping.contains(each.owner())) {
                all.add(
                        new Problem(
                                true, each.message(), "", each.command(), List.of(each.owner())));
            }
        }
        managers(all);
        nodes(all);
        impairments(all);
        paths(all);
        Set<String> covered =
                owners(
                        ProblemKind.SERVICE_BELOW_REPLICAS,
                        ProblemKind.SERVICE_CRASH_LOOP,
                        ProblemKind.UPDATE_PAUSED,
                        ProblemKind.JOB_FAILED,
                        ProblemKind.JOB_OVERDUE,
                        ProblemKind.BACKUP_FAILED,
                        ProblemKind.BACKUP_OVERDUE);
        List<Service> others =
                board.overview().services().stream()
                        .filter(each -> !covered.contains(each.name()))
                        .toList();
        starting(others, all);
        others.forEach(each -> service(each, all));
        return all.stream()
                .sorted((one, other) -> Boolean.compare(other.severe(), one.severe()))
                .toList();
    }

    private Set<String> owners(ProblemKind... kinds) {
        return board.overview().problems().stream()
                .filter(each -> List.of(kinds).contains(each.kind()))
                .map(ClusterProblem::owner)
                .collect(Collectors.toSet());
    }

    private void managers(List<Problem> all) {
        List<Node> managers =
                board.overview().nodes().stream().filter(each -> each.standing() != null).toList();
        List<String> lost =
                managers.stream().filter(each -> each.unreachable()).map(Node::name).toList();
        if (!owners(ProblemKind.MANAGER_UNREACHABLE).containsAll(lost)) {
            long out =
                    managers.stream().filter(each -> each.unreachable() || each.stalled()).count();
            int spare = (managers.size() - 1) / 2 - Math.toIntExact(out);
            String left =
                    spare > 0
                            ? "the cluster can tolerate " + Words.count(spare, "more failure")
                            : "one more manager failure blocks all changes";
            all.add(
                    new Problem(
                            true,
                            names(lost, "manager") + " unreachable from the leader",
                            left,
                            "belt node ls",
                            lost));
        }
    }

    /// One problem for all nodes with the same reason.
    private void nodes(List<Problem> all) {
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        Set<String> covered = owners(ProblemKind.NODE_DOWN);
        for (Node node : board.overview().nodes()) {
            if (node.down() && !covered.contains(node.name())) {
                byReason.computeIfAbsent(node.message(), _ -> new ArrayList<>()).add(node.name());
            }
        }
        byReason.forEach((reason, nodes) ->
                all.add(
                        new Problem(
                                true,
                                names(nodes, "node") + " down",
                                reason + silence(nodes.getFirst()),
                                "belt doctor "
                                        + String.join(
                                                " ",
                                                nodes.subList(0, Math.min(NAMED, nodes.size()))),
                                nodes)));
    }

    /// The conditions whose alert is still waiting for its threshold.
    private void impairments(List<Problem> all) {
        Set<String> covered =
                board.overview().problems().stream()
                        .filter(each -> each.kind() == ProblemKind.NODE_IMPAIRED)
                        .map(ClusterProblem::subject)
                        .collect(Collectors.toSet());
        var conditions = new HashMap<String, List<NodeCondition>>();
        board.overview().nodes().forEach(node -> conditions.put(node.name(), node.conditions()));
        for (Impairment each : Impairment.of(conditions)) {
            if (each.kind() != NodeCondition.Kind.RAFT_LOG && !covered.contains(each.subject())) {
                all.add(new Problem(true, "node " + each.text(), "", each.command(), each.nodes()));
            }
        }
    }

    /// How a node fails to answer the operator: a cut link and a stopped beltd differ there.
    private String silence(String node) {
        return Optional.ofNullable(board.diagnosis()).stream()
                .flatMap(each -> each.findings().stream())
                .filter(each -> each.cause() == Cause.NODE_SILENT)
                .flatMap(each -> each.evidence().stream())
                .filter(line -> line.startsWith(node + ": "))
                .findFirst()
                .map(line -> "; " + line)
                .orElse("");
    }

    /// `node web3 is`, `nodes web3 and web4 are`, `nodes web3, web4, web5 and 9 more are`.
    private static String names(List<String> names, String noun) {
        if (names.size() == 1) {
            return noun + " " + names.getFirst() + " is";
        }
        boolean some = names.size() > NAMED;
        int last = some ? NAMED : names.size() - 1;
        return noun
                + "s "
                + String.join(", ", names.subList(0, last))
                + " and "
                + (some ? names.size() - NAMED + " more" : names.getLast())
                + " are";
    }

    /// What the doctor found. That a node is down is known already.
    private void paths(List<Problem> all) {
        Diagnosis diagnosis = board.diagnosis();
        if (diagnosis == null) {
            return;
        }
        Set<String> down =
                board.overview().nodes().stream()
                        .filter(Node::down)
                        .map(Node::name)
                        .collect(Collectors.toSet());
        for (Finding finding : diagnosis.findings()) {
            boolean explains =
                    Set.of(Cause.NODE_LOCKED, Cause.NODE_FAILED).contains(finding.cause());
            if (explains || !down.containsAll(finding.nodes())) {
                all.add(
                        new Problem(
                                true,
                                String.join(", ", finding.nodes())
                                        + ": "
                                        + finding.cause().problem(),
                                finding.evidence().getFirst(),
                                finding.command(),
                                finding.nodes()));
            }
        }
    }

    private boolean isStarting(Service service) {
        ServiceCause cause = board.overview().verdict(service).cause();
        return cause == ServiceCause.STARTING || cause == ServiceCause.UPDATING;
    }

    /// Services that lack tasks without an error: nothing to do but wait, so that all of them are one line.
    private void starting(List<Service> services, List<Problem> all) {
        List<Service> starting =
                services.stream().filter(each -> isStarting(each) && each.incomplete()).toList();
        if (!starting.isEmpty()) {
            long running = starting.stream().mapToLong(Service::running).sum();
            long desired = starting.stream().mapToLong(Service::desired).sum();
            all.add(
                    new Problem(
                            false,
                            names(starting.stream().map(Service::name).toList(), "service")
                                    + " still starting",
                            running + " of " + desired + " tasks running",
                            "belt why " + starting.getFirst().name(),
                            starting.stream().map(Service::name).toList()));
        }
    }

    private void service(Service service, List<Problem> all) {
        ServiceVerdict verdict = board.overview().verdict(service);
        if (verdict.cause() != ServiceCause.NONE && !isStarting(service)) {
            String tasks = ": " + service.running() + " of " + service.desired() + " tasks running";
            all.add(
                    new Problem(
                            verdict.isFailing(),
                            service.name() + (service.incomplete() ? tasks : ""),
                            verdict.text(),
                            verdict.cause().remedy(service.name()),
                            List.of(service.name())));
        }
    }
}
