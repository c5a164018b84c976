package belt.cli.command.plan;

import belt.cli.command.PlanInputs;
import belt.cli.term.VisibleText;
import belt.core.BeltException;
import belt.core.ShellWords;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.plan.PlanContent;
import belt.operations.workspace.plan.PlannedChange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares what a command would do now with a saved plan.
///
/// @param file the saved plan's name, as the operator wrote it
/// @param command the name of its command
record PlanCheck(SavedPlan saved, String command, String file, Reporter out) {
    private static final int SHOWN = 10;

    /// The commands whose digest covers specs, which older releases encoded differently.
    private static final Set<String> WITH_SPECS =
            Set.of(
                    "up",
                    "stack deploy",
                    "service create",
                    "service update",
                    "network create",
                    "secret create",
                    "config create");

    /// @param lines the plan as it is printed now
    /// @throws BeltException.Conflict if the steps or the inputs differ
    void require(PlanContent now, List<String> lines, PlanInputs inputs) {
        if (saved.format() == 1) {
            requireFormat1(now, lines, inputs);
            return;
        }
        List<SavedStep> steps = SavedStep.of(now);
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

    private void requireFormat1(PlanContent now, List<String> lines, PlanInputs inputs) {
        // The lines may be in any output format that the command's own options select.
        if (!lines.equals(saved.lines()) && !new Format1Lines(saved).describe(now)) {
            throw outdated(difference(saved.lines(), lines));
        }
        if (saved.inputs().isEmpty()) {
            if (!inputs.isEmpty()) {
                out.warn(
                        file
                                + " was saved by an older version of belt: only its steps are compared, not its input files");
            }
        } else if (!inputs.match(saved.inputs())) {
            requireUnmodified(inputs);
        }
    }

    /// Another release's digest of specs cannot be computed again, so file times stand in for it.
    private void requireUnmodified(PlanInputs inputs) {
        if (saved.revision() == SavedPlan.REVISION || !WITH_SPECS.contains(command)) {
            throw changedInputs();
        }
        Optional<Path> modified = inputs.findModifiedAfterPlan();
        if (modified.isPresent()) {
            throw outdated(modified.get() + " was modified after the plan was saved");
        }
        out.warn(
                file
                        + " was saved by another version of belt: its steps and the modification times of its YAML files are compared, but not variables or secrets");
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
        return new BeltException.Conflict(
                        PlanProblem.OUTDATED,
                        "the plan for '"
                                + saved.command()
                                + "' has changed since it was saved to "
                                + file)
                .withDetail(detail)
                .withRemedy("belt plan --save " + file + " " + ShellWords.join(saved.words()));
    }
}
