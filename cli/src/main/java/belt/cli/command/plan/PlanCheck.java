package belt.cli.command.plan;

import belt.cli.command.PlanInputs;
import belt.core.BeltException;
import belt.core.ShellWords;
import belt.operations.access.api.ServiceValues;
import belt.operations.workspace.invocation.Reporter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
                    "service rollback",
                    "network create",
                    "secret create",
                    "config create");

    /// New images, environment values and replica counts, which all releases print alike except for the field's name.
    private static final Pattern NEW_VALUE =
            Pattern.compile(
                    "  \\+ (?:image|environment|deploy\\.replicas"
                            + "|TaskTemplate\\.ContainerSpec\\.(?:Image|Env)"
                            + "|Mode\\.(?:Replicated\\.)?Replicas): (.*)");

    /// @throws BeltException.Conflict if the lines or the inputs differ
    void require(List<String> lines, PlanInputs inputs) {
        if (!hasSameLines(lines)) {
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

    private boolean hasSameLines(List<String> now) {
        if (saved.revision() == SavedPlan.REVISION) {
            return now.equals(saved.lines());
        }
        return headings(now).equals(headings(saved.lines()))
                && newValues(now).equals(newValues(saved.lines()));
    }

    private static List<String> newValues(List<String> lines) {
        return lines.stream()
                .map(NEW_VALUE::matcher)
                .filter(Matcher::matches)
                .map(value -> ServiceValues.assignment(value.group(1)))
                .sorted()
                .toList();
    }

    /// The lines of steps, without their field lines and alignment. Lines about things that are kept are no steps, and their reasons are
    /// worded differently in each release.
    private static List<String> headings(List<String> lines) {
        return lines.stream()
                .filter(line -> !line.startsWith("  ") && !line.startsWith("= "))
                .map(line -> line.strip().replaceAll(" +", " "))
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
                .collect(Collectors.joining("\n"));
    }

    BeltException changedInputs() {
        return outdated(
                "the steps are the same, but a file, variable or image that the plan uses has changed");
    }

    /// For changes that the command could plan only after it had executed the saved steps.
    BeltException exceeded(List<String> lines) {
        return outdated(
                "the saved steps were applied; these additional steps were not executed:\n"
                        + difference(List.of(), lines));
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
