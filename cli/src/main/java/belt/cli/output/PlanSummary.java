package belt.cli.output;

import belt.operations.applications.stack.StackSpec;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The short form of a deployment's plan: the changes first, with values as a Compose file writes them. Structured output, saved plans and
/// `--verbose` use the complete form.
final class PlanSummary {
    /// Waits that the order of the lines already implies.
    private static final Set<String> IMPLIED_WAITS = Set.of("wait.started", "wait.up");

    private static final String RECREATION = "forced restarts: ";
    private static final String IMAGE_LABEL = "deploy.labels: " + StackSpec.IMAGE_LABEL + "=";

    private PlanSummary() {}

    static List<String> lines(List<PlannedChange> plan) {
        var lines = new ArrayList<String>();
        var remarks = new ArrayList<String>();
        var unchanged = new TreeMap<String, Integer>();
        for (PlannedChange each : PlanRanges.combine(plan)) {
            if (each.changes()) {
                lines.add(each.line());
                fields(each.fieldLines()).forEach(field -> lines.add("  " + field));
            } else if (each.action() == PlannedChange.Action.WAIT) {
                if (!lines.isEmpty()
                        && !(each.detail() instanceof Phrase.Template wait
                                && IMPLIED_WAITS.contains(wait.id()))) {
                    lines.add(each.line());
                }
            } else if (each.detail().isEmpty() && each.fields().isEmpty()) {
                unchanged.merge(each.kind(), 1, Integer::sum);
            } else {
                remarks.addAll(each.lines());
            }
        }
        lines.addAll(remarks);
        if (!unchanged.isEmpty()) {
            lines.add(
                    unchanged.entrySet().stream()
                            .map(each ->
                                    each.getValue()
                                            + " "
                                            + each.getKey()
                                            + (each.getValue() == 1 ? "" : "s"))
                            .collect(Collectors.joining(", ", "= unchanged: ", "")));
        }
        return lines;
    }

    /// A value stays long if its short form would hide the difference.
    private static List<String> fields(List<String> complete) {
        boolean newImage = complete.stream().anyMatch(line -> line.startsWith("+ image: "));
        List<String> shortened = complete.stream().map(PlanSummary::shorten).toList();
        var lines = new ArrayList<String>();
        for (int i = 0; i < complete.size(); i++) {
            String line = shortened.get(i);
            if (line.startsWith("+ " + RECREATION)) {
                lines.add("recreate the containers");
            } else if (!line.startsWith("- " + RECREATION)
                    && !(newImage && line.startsWith(IMAGE_LABEL, 2))) {
                String opposite = line.replaceFirst("^.", line.startsWith("+") ? "-" : "+");
                lines.add(
                        shortened.contains(opposite)
                                ? complete.get(i)
                                        .replaceFirst(
                                                "^(. image: .*@sha256:\\p{XDigit}{12}).*", "$1")
                                : line);
            }
        }
        return lines.isEmpty() ? complete : lines;
    }

    private static String shorten(String line) {
        return line.replaceFirst("^(. image: .*:[^/]*)@sha256:.*", "$1")
                .replaceFirst(
                        "^(. ports: )protocol=(\\w+),target=(\\d+),published=(\\d+),mode=ingress$",
                        "$1$4:$3/$2")
                .replaceFirst("^(. ports: .*)/tcp$", "$1")
                .replaceAll(",volume\\.labels=com\\.docker\\.[^,]*", "")
                .replaceFirst(
                        "^(. volumes: )type=(?:volume|bind),source=([^,]+),target=([^,]+)(,read_only=true)?$",
                        "$1$2:$3$4")
                .replaceFirst("^(. volumes: [^,]+),read_only=true$", "$1:ro");
    }
}
