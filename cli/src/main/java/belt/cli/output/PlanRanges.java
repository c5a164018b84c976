package belt.cli.output;

import belt.core.NameRanges;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;

/// Combines the lines of a plan that say the same about many machines. The result is only for display.
final class PlanRanges {
    /// The kinds whose name is a list of machines.
    private static final Set<String> KINDS = Set.of("machine", "node", "join", "engine", "order");

    private PlanRanges() {}

    /// Only lines within a run of the same action and kind are combined, so the phases keep their order.
    static List<PlannedChange> combine(List<PlannedChange> plan) {
        var combined = new ArrayList<PlannedChange>();
        int start = 0;
        for (int end = 1; end <= plan.size(); end++) {
            PlannedChange first = plan.get(start);
            if (end == plan.size()
                    || plan.get(end).action() != first.action()
                    || !plan.get(end).kind().equals(first.kind())) {
                List<PlannedChange> run = plan.subList(start, end);
                combined.addAll(KINDS.contains(first.kind()) ? combineRun(run) : run);
                start = end;
            }
        }
        return combined;
    }

    private static List<PlannedChange> combineRun(List<PlannedChange> run) {
        var names = new HashMap<List<String>, List<String>>();
        for (PlannedChange change : run) {
            names.computeIfAbsent(change.named("").lines(), _ -> new ArrayList<>())
                    .addAll(List.of(change.name().split(", ", -1)));
        }
        var combined = new ArrayList<PlannedChange>();
        for (PlannedChange change : run) {
            List<String> text = change.named("").lines();
            List<String> alike = names.getOrDefault(text, List.of());
            if (alike.size() > NameRanges.MAX_LISTED) {
                combined.add(change.named(NameRanges.list(alike)));
                names.remove(text);
            } else if (!alike.isEmpty()) {
                combined.add(change);
            }
        }
        return combined;
    }
}
