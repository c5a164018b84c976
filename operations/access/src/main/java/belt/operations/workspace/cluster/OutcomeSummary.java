package belt.operations.workspace.cluster;

import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.Outcome;
import belt.operations.workspace.state.ClusterState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Summarises the outcomes of many nodes.
public final class OutcomeSummary {
    private OutcomeSummary() {}

    /// The values of those that succeeded.
    public static <T> List<T> values(List<Outcome<T>> outcomes) {
        var values = new ArrayList<T>();
        for (Outcome<T> outcome : outcomes) {
            if (outcome instanceof Outcome.Done<T>(_, var value)) {
                values.add(value);
            }
        }
        return List.copyOf(values);
    }

    /// Keeps the names of those that failed as `@last-failed`.
    public static void remember(ClusterState cluster, List<? extends Outcome<?>> outcomes) {
        cluster.lastFailed(List.copyOf(failed(outcomes)));
    }

    /// The names of those that failed, in their order.
    public static Set<String> failed(List<? extends Outcome<?>> outcomes) {
        return outcomes.stream()
                .filter(each -> each instanceof Outcome.Failed<?>)
                .map(Outcome::node)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /// Fails if any failed: with the failure itself if it is the only node, else with all of them grouped by reason.
    ///
    /// @param what what was tried, `were not made`
    public static void require(List<? extends Outcome<?>> outcomes, String what) {
        var failed = new ArrayList<Outcome.Failed<?>>();
        for (Outcome<?> outcome : outcomes) {
            if (outcome instanceof Outcome.Failed<?> failure) {
                failed.add(failure);
            }
        }
        if (failed.isEmpty()) {
            return;
        }
        boolean sameReason = failed.stream().map(f -> f.problem().code()).distinct().count() == 1;
        if (failed.size() == outcomes.size() && (failed.size() == 1 || sameReason)) {
            throw failed.getFirst().problem();
        }

        throw new BeltException.PartlyFailed(
                CoreProblem.NODES_FAILED,
                failed.size() + " of " + outcomes.size() + " nodes " + what,
                byReason(failed));
    }

    /// The names of the nodes that failed, by {@link #reason}.
    public static Map<String, List<String>> byReason(List<? extends Outcome<?>> outcomes) {
        var byReason = new LinkedHashMap<String, List<String>>();
        for (Outcome<?> outcome : outcomes) {
            if (outcome instanceof Outcome.Failed<?> failed) {
                byReason.computeIfAbsent(reason(failed), _ -> new ArrayList<>()).add(failed.node());
            }
        }
        return byReason;
    }

    /// A failure's message without the node that it begins with, maybe with its address in brackets, or without the
    /// address that stands for it, so that the same one on many nodes is one reason.
    public static String reason(Outcome.Failed<?> failed) {
        return String.valueOf(failed.problem().getMessage())
                .replaceFirst(
                        "^" + Pattern.quote(failed.node()) + "(: | \\([^ )]+@[^ )]+\\):? | )", "")
                .replaceFirst("^(\\d+(\\.\\d+){3}|\\[[0-9a-fA-F:]+]):(\\d+): ", "port $3: ");
    }
}
