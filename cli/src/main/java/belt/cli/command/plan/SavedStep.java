package belt.cli.command.plan;

import belt.core.Words;
import belt.operations.applications.stack.snapshot.SnapshotPlanner;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlanContent;
import belt.operations.workspace.plan.PlannedChange;
import java.util.List;
import java.util.stream.Stream;

/// A step or a term of a saved plan.
///
/// @param data what is compared: strings in nested lists
/// @param lines how it was worded, for the message about an outdated plan
record SavedStep(Object data, List<String> lines) {
    static List<SavedStep> of(PlanContent content) {
        return Stream.concat(
                        content.steps().stream().map(SavedStep::of),
                        content.terms().stream()
                                .map(term -> new SavedStep(term.data(), List.of(term.text()))))
                .toList();
    }

    boolean isSnapshot() {
        return data instanceof List<?> parts && parts.indexOf(SnapshotPlanner.KIND) == 1;
    }

    private static SavedStep of(PlannedChange change) {
        return new SavedStep(
                List.of(
                        Words.lower(change.action()),
                        change.kind(),
                        change.name(),
                        change.detail().data(),
                        Phrase.value(change.fields()).data()),
                change.lines());
    }
}
