package belt.cli.command.plan;

import belt.cli.command.PlanInputs;
import belt.cli.term.VisibleText;
import belt.core.BeltException;
import belt.core.ShellWords;
import belt.operations.workspace.plan.PlanContent;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares what a command would do now with a saved plan.
///
/// @param file the saved plan's name, as the operator wrote it
record PlanCheck(SavedPlan saved, String file) {
    private static final int SHOWN = 10;

    /// @throws BeltException.Conflict if the plan has only its printed lines, which cannot be compared
    void requireSteps() {
        if (saved.format() < SavedPlan.FORMAT) {
            throw outdated(
                    "the plan for '"
                            + saved.command()
                            + "' in "
                            + file
                            + " is outdated: it was saved by a release whose plans cannot be verified",
                    saved.lines().stream()
                            .map(line -> VisibleText.of("saved: " + line))
                            .collect(Collectors.joining("\n")));
        }
    }

    /// @throws BeltException.Conflict if the steps or the inputs differ
    void require(PlanContent now, PlanInputs inputs) {
        // A snapshot may be added, for example because a volume has got its first data, but not
        // dropped.
        boolean promised = saved.steps().stream().anyMatch(SavedStep::isSnapshot);
        List<SavedStep> steps =
                SavedStep.of(now).stream().filter(step -> promised || !step.isSnapshot()).toList();
        if (!data(steps).equals(data(saved.steps()))) {
            String difference =
                    difference(
                            linesOnlyIn(saved.steps(), steps), linesOnlyIn(steps, saved.steps()));
            throw outdated(
                    difference.isEmpty()
                            ? "the order or the details of the steps have changed"
                            : difference);
        }
        inputs.addSteps(now);
        if (!inputs.match(saved.inputs())) {
            throw changedInputs();
        }
    }

    private static List<Object> data(List<SavedStep> steps) {
        return steps.stream().map(SavedStep::data).toList();
    }

    private static List<String> linesOnlyIn(List<SavedStep> steps, List<SavedStep> others) {
        Set<Object> known = Set.copyOf(data(others));
        return steps.stream()
                .filter(step -> !known.contains(step.data()))
                .flatMap(step -> step.lines().stream())
                .toList();
    }

    private static String difference(List<String> then, List<String> now) {
        var more = new ArrayList<>(now);
        then.forEach(more::remove);
        var fewer = new ArrayList<>(then);
        now.forEach(fewer::remove);
        return Stream.concat(
                        more.stream().limit(SHOWN).map(line -> "now:  " + line),
                        fewer.stream().limit(SHOWN).map(line -> "then: " + line))
                .map(VisibleText::of)
                .collect(Collectors.joining("\n"));
    }

    BeltException changedInputs() {
        return outdated(
                "the steps are the same, but a file, variable, image or object that the plan uses has changed");
    }

    /// For changes that the command could plan only after it had executed the saved steps.
    BeltException exceeded(PlanContent further) {
        return outdated(
                "the saved steps were applied; these additional steps were not executed:\n"
                        + difference(List.of(), PlannedChange.lines(further.steps())));
    }

    private BeltException outdated(String detail) {
        return outdated(
                "the plan for '" + saved.command() + "' has changed since it was saved to " + file,
                detail);
    }

    private BeltException outdated(String message, String detail) {
        return new BeltException.Conflict(PlanProblem.OUTDATED, message)
                .withDetail(detail)
                .withRemedy("belt plan --save " + file + " " + ShellWords.join(saved.words()));
    }
}
