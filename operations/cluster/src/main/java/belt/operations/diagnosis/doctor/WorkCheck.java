package belt.operations.diagnosis.doctor;

import belt.client.NodeQuery;
import belt.client.WorkReport;
import belt.core.BeltException;
import belt.core.Outcome;
import belt.model.MinimumVersion;
import belt.model.NodeCondition;
import belt.model.health.Impairment;
import belt.operations.access.api.NodeQueries;
import belt.operations.workspace.invocation.Risks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// What nodes report of their conditions, and of a trial container. The nodes are asked themselves, because a manager with a failed disk
/// may be unable to record any condition.
///
/// @param failures of the nodes that gave no report
/// @param waited for the containers that are still pending
record WorkCheck(
        Map<String, WorkReport> reports, Map<String, BeltException> failures, Duration waited) {
    static final WorkCheck NONE = new WorkCheck(Map.of(), Map.of(), Duration.ZERO);

    /// Shorter than the time that the leader grants to a relayed query.
    private static final Duration WINDOW = Duration.ofSeconds(5);

    /// @param timeout for a container
    static WorkCheck run(NodeQueries queries, Set<String> nodes, Duration timeout)
            throws InterruptedException {
        NodeQuery<WorkReport> query =
                NodeQuery.work(new Random().nextInt(Integer.MAX_VALUE), WINDOW);
        var reports = new TreeMap<String, WorkReport>();
        var failures = new TreeMap<String, BeltException>();
        Duration waited = Duration.ZERO;
        for (Set<String> pending = nodes;
                !pending.isEmpty() && waited.compareTo(timeout) < 0;
                waited = waited.plus(WINDOW)) {
            List<Outcome<WorkReport>> outcomes = queries.only(pending).ask(query);
            pending = new HashSet<>();
            for (Outcome<WorkReport> outcome : outcomes) {
                switch (outcome) {
                    case Outcome.Failed<WorkReport>(var node, var problem) -> {
                        reports.remove(node);
                        failures.put(node, problem);
                    }
                    case Outcome.Done<WorkReport>(var node, var report) -> {
                        reports.put(node, report);
                        if (report.pending() && !isExplained(report)) {
                            pending.add(node);
                        }
                    }
                }
            }
        }
        return new WorkCheck(reports, failures, waited);
    }

    /// Whether a condition already says why no container runs.
    private static boolean isExplained(WorkReport report) {
        return report.conditions().stream()
                .map(NodeCondition::kind)
                .anyMatch(kind ->
                        kind == NodeCondition.Kind.STORAGE || kind == NodeCondition.Kind.ENGINE);
    }

    /// @param known a node that is too old for conditions still says whether its engine is dead
    List<Finding> findings(List<Known> known) {
        var all = new ArrayList<Finding>();
        var conditions = new HashMap<String, List<NodeCondition>>();
        reports.forEach((node, report) -> {
            conditions.put(node, report.conditions());
            if ((report.failed() || report.pending()) && !isExplained(report)) {
                all.add(
                        Finding.of(
                                Cause.CONTAINER_FAILS,
                                List.of(node),
                                node + ": " + describe(report)));
            }
        });
        for (Impairment each : Impairment.of(conditions)) {
            all.add(Finding.of(Cause.of(each.kind()), each.nodes(), each.text()));
        }
        for (Known node : known) {
            String version = node.info().version();
            if (isOutdated(failures.get(node.name())) && MinimumVersion.isAbove(version)) {
                all.add(
                        Finding.of(
                                Cause.NODE_OUTDATED,
                                List.of(node.name()),
                                "%s: %s is older than %s"
                                        .formatted(node.name(), version, MinimumVersion.TEXT)));
            }
            if (failures.containsKey(node.name()) && !node.facts().engineProblem().isEmpty()) {
                all.add(
                        Finding.of(
                                Cause.ENGINE_SILENT,
                                List.of(node.name()),
                                node.name() + ": " + node.facts().engineProblem()));
            }
        }
        return all;
    }

    private String describe(WorkReport report) {
        String line = NodeCondition.shorten(report.detail());
        return report.pending()
                ? "the engine is still " + line + " after " + waited.toSeconds() + " s"
                : line;
    }

    /// Whether a finding only says that checks failed on nodes that have named the reason.
    boolean explains(Finding finding) {
        return finding.cause() == Cause.CHECKS_FAIL
                && finding.nodes().stream()
                        .allMatch(node ->
                                reports.containsKey(node)
                                        && !reports.get(node).conditions().isEmpty());
    }

    /// One line for all nodes that are too old.
    List<String> outdated() {
        List<String> old =
                failures.keySet().stream().filter(node -> isOutdated(failures.get(node))).toList();
        return old.isEmpty()
                ? List.of()
                : List.of(
                        "whether containers start on "
                                + Risks.named(old)
                                + ": beltd is too old to test it");
    }

    /// One line for each reason why other nodes gave no report.
    List<String> gaps() {
        var byReason = new TreeMap<String, List<String>>();
        failures.forEach((node, problem) -> {
            if (!isOutdated(problem)) {
                byReason.computeIfAbsent(
                                String.valueOf(problem.getMessage()), _ -> new ArrayList<>())
                        .add(node);
            }
        });
        return byReason.entrySet().stream()
                .map(each ->
                        "whether containers start on "
                                + Risks.named(each.getValue())
                                + ": "
                                + each.getKey())
                .toList();
    }

    /// It lacks the route, or refuses to have it relayed.
    private static boolean isOutdated(@Nullable BeltException problem) {
        return problem instanceof BeltException.NotFound
                || problem instanceof BeltException.InvalidInput;
    }
}
