package belt.operations.workspace.cluster;

import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.Outcome;
import belt.core.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The machines that a change of keys did not reach, each with its first reason. Not thread-safe.
public final class MissedMachines {
    private final Map<String, String> reasons = new LinkedHashMap<>();

    public void add(String name, String reason) {
        reasons.putIfAbsent(name, reason);
    }

    public void add(String name, BeltException problem) {
        add(name, OutcomeSummary.reason(new Outcome.Failed<>(name, problem)));
    }

    public void addAll(BeltException.PartlyFailed failure) {
        failure.nodesByReason()
                .forEach((reason, names) -> names.forEach(name -> add(name, reason)));
    }

    public boolean contains(String name) {
        return reasons.containsKey(name);
    }

    public Set<String> names() {
        return new LinkedHashSet<>(reasons.keySet());
    }

    /// @param message is followed by the number of machines
    /// @throws BeltException.PartlyFailed if there are any, grouped by reason
    public void requireNone(String message) {
        var byReason = new LinkedHashMap<String, List<String>>();
        reasons.forEach((name, reason) ->
                byReason.computeIfAbsent(reason, _ -> new ArrayList<>()).add(name));
        if (!reasons.isEmpty()) {
            throw new BeltException.PartlyFailed(
                    CoreProblem.NODES_FAILED,
                    message + " " + Words.count(reasons.size(), "machine"),
                    byReason);
        }
    }
}
