package belt.operations.workspace.plan;

import java.util.List;

/// Everything that a command plans.
///
/// @param terms conditions of the whole plan, such as its cost
public record PlanContent(List<PlannedChange> changes, List<Phrase> terms) {
    public static final PlanContent EMPTY = new PlanContent(List.of(), List.of());

    public PlanContent {
        changes = List.copyOf(changes);
        terms = List.copyOf(terms);
    }

    /// The changes without the things that are kept.
    public List<PlannedChange> steps() {
        return changes.stream().filter(each -> each.action() != PlannedChange.Action.KEEP).toList();
    }
}
