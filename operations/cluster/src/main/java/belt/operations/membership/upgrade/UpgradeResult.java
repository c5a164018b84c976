package belt.operations.membership.upgrade;

import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.NameRanges;
import belt.core.Outcome;
import belt.core.ShellWords;
import belt.core.Words;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// What became of the nodes of an upgrade. Not thread-safe.
final class UpgradeResult {
    static final String WHAT = "were not upgraded";

    private final List<Outcome<Machine>> attempted = new ArrayList<>();
    private final Map<String, Outcome.Failed<Machine>> skipped = new LinkedHashMap<>();
    private int untouched;

    void add(Outcome<Machine> outcome) {
        attempted.add(outcome);
    }

    void skip(String node, BeltException cause) {
        skipped.putIfAbsent(node, new Outcome.Failed<>(node, cause));
    }

    void stoppedBefore(int nodes) {
        untouched += nodes;
    }

    int untouched() {
        return untouched;
    }

    int failures() {
        return OutcomeSummary.failed(attempted).size();
    }

    /// Saves `@last-failed`, and throws unless all nodes are upgraded.
    ///
    /// @param total the number of selected nodes, including those that were up to date
    void require(ClusterState cluster, long total) {
        attempted.forEach(
                outcome -> skipped.remove(outcome.node())); // it was down, and has returned
        var failures = new ArrayList<Outcome.Failed<Machine>>();
        for (Outcome<Machine> outcome : attempted) {
            if (outcome instanceof Outcome.Failed<Machine> failed) {
                failures.add(failed);
            }
        }
        boolean onlyFailures = skipped.isEmpty() && failures.size() == attempted.size();
        var details =
                new ArrayList<>(
                        failures.stream()
                                .flatMap(each -> each.problem().detail().stream())
                                .limit(1)
                                .toList());
        failures.addAll(skipped.values());
        OutcomeSummary.remember(cluster, failures);
        if (failures.isEmpty()) {
            return;
        }
        if (onlyFailures || total == 1) {
            OutcomeSummary.require(failures, WHAT);
        }
        details.add(
                untouched > 0
                        ? "the upgrade stopped before "
                                + Words.count(untouched, "more node")
                                + "; run it again to continue, or tolerate failures with --max-fail"
                        : "the other nodes are up to date; to retry only these, run the command again with @last-failed");
        throw new BeltException.PartlyFailed(
                        CoreProblem.NODES_FAILED,
                        failures.size() + " of " + total + " nodes " + WHAT,
                        OutcomeSummary.byReason(failures))
                .withDetail(String.join("\n", details))
                .withRemedy(
                        "belt doctor "
                                + ShellWords.quote(
                                        NameRanges.of(
                                                failures.stream().map(Outcome::node).toList())));
    }
}
