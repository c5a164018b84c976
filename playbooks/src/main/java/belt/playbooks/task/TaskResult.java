package belt.playbooks.task;

import belt.playbooks.task.TaskEvent.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The result of one run of a module.
///
/// @param lines for the operator
/// @param values as `register` stores them
public record TaskResult(
        Outcome outcome, List<String> lines, Map<String, @Nullable Object> values) {
    private static final List<Outcome> ORDER =
            List.of(Outcome.SKIPPED, Outcome.OK, Outcome.IGNORED, Outcome.CHANGED, Outcome.FAILED);

    /// @param more values beside `changed`, `failed` and `skipped`
    public static TaskResult of(
            Outcome outcome, List<String> lines, Map<String, @Nullable Object> more) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("changed", outcome == Outcome.CHANGED);
        // playbooks ask whether these are defined
        if (outcome == Outcome.SKIPPED) {
            values.put("skipped", true);
        } else {
            values.put("failed", outcome == Outcome.FAILED);
        }
        values.putAll(more);
        return new TaskResult(outcome, lines, values);
    }

    public static TaskResult ok() {
        return of(Outcome.OK, List.of(), Map.of());
    }

    public static TaskResult skipped(String why) {
        return of(Outcome.SKIPPED, List.of(why), Map.of());
    }

    public static TaskResult failed(List<String> lines) {
        return of(Outcome.FAILED, lines, Map.of("msg", String.join("\n", lines)));
    }

    /// The result of a loop: it failed if one item did, and changed something if one item did.
    public static TaskResult sum(List<TaskResult> results) {
        Outcome sum = Outcome.SKIPPED;
        for (TaskResult each : results) {
            sum = ORDER.indexOf(each.outcome()) > ORDER.indexOf(sum) ? each.outcome() : sum;
        }
        List<String> lines =
                results.stream()
                        .filter(each -> each.outcome() == Outcome.FAILED)
                        .findFirst()
                        .map(TaskResult::lines)
                        .orElse(List.of());
        TaskResult whole =
                of(
                        sum,
                        lines,
                        Map.of("results", results.stream().map(TaskResult::values).toList()));
        whole.values().put("skipped", sum == Outcome.SKIPPED);
        whole.values().put("failed", results.stream().anyMatch(each -> each.is("failed")));
        whole.values()
                .put(
                        "msg",
                        whole.is("failed") ? "One or more items failed" : "All items completed");
        whole.values().put("changed", results.stream().anyMatch(each -> each.is("changed")));
        return whole;
    }

    private boolean is(String flag) {
        return Boolean.TRUE.equals(values.get(flag));
    }

    /// The same values with another verdict. A failure does not tell whether something was changed before it.
    public TaskResult as(Outcome other) {
        Map<String, @Nullable Object> changed = new LinkedHashMap<>(values);
        if (other == Outcome.CHANGED || other == Outcome.OK) {
            changed.put("changed", other == Outcome.CHANGED);
        }
        changed.put("failed", other == Outcome.FAILED || other == Outcome.IGNORED);
        return new TaskResult(other, other == Outcome.OK ? List.of() : lines, changed);
    }
}
