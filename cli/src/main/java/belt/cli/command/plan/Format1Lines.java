package belt.cli.command.plan;

import belt.cli.term.VisibleText;
import belt.core.BeltException;
import belt.operations.access.api.ServiceValues;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlanContent;
import belt.operations.workspace.plan.PlannedChange;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The printed lines that a plan of format 1 has instead of data. They are compared with the current data in the wording of version 0.3.0,
/// which `format-1.properties` preserves.
final class Format1Lines {
    private static final String NO_MATCH = "(?!)";

    /// New images, environment values and replica counts, which all releases print alike except for the field's name.
    private static final Pattern NEW_VALUE =
            Pattern.compile(
                    "  \\+ (?:image|environment|deploy\\.replicas"
                            + "|TaskTemplate\\.ContainerSpec\\.(?:Image|Env)"
                            + "|Mode\\.(?:Replicated\\.)?Replicas): (.*)");

    private final Properties wording = new Properties();
    private final List<String> lines = new ArrayList<>();
    private final boolean earlyRevision;

    Format1Lines(SavedPlan saved) {
        earlyRevision = saved.revision() != SavedPlan.REVISION;
        try (var in =
                Objects.requireNonNull(
                        Format1Lines.class.getResourceAsStream("format-1.properties"))) {
            wording.load(new InputStreamReader(in, StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new BeltException.Bug("cannot read format-1.properties", e);
        }
        boolean kept = false;
        for (String line : withoutTable(saved.lines())) {
            if (!line.startsWith("  ")) {
                kept = line.startsWith("=") && (earlyRevision || !line.startsWith("= wait "));
            }
            if (!kept) {
                lines.add(line);
            }
        }
    }

    /// Whether the lines describe exactly these steps and terms. Before 0.3.0, fields had other names, so only their new values are compared.
    boolean describe(PlanContent now) {
        var expected = new ArrayList<String>();
        var added = new ArrayList<String>();
        for (PlannedChange step : now.steps()) {
            if (step.changes() || !earlyRevision) {
                expected.add(heading(step));
            }
            for (Phrase field : step.fields()) {
                if (!earlyRevision && !(field instanceof Phrase.Note)) {
                    expected.add("  " + pattern(field));
                } else if (field instanceof Phrase.Template(var id, _, var values)
                        && id.equals("setting.added")) {
                    added.add("  + " + values.getFirst().text() + ": " + values.getLast().text());
                }
            }
        }
        now.terms().forEach(term -> expected.add(pattern(term)));
        return earlyRevision
                ? matches(lines.stream().filter(line -> !line.startsWith("  ")).toList(), expected)
                        && newValues(lines).equals(newValues(added))
                : matches(lines, expected);
    }

    /// A value may span several lines, so the patterns are applied to the whole text.
    private static boolean matches(List<String> lines, List<String> patterns) {
        String text = lines.stream().map(line -> line + "\n").collect(Collectors.joining());
        int at = 0;
        for (String pattern : patterns) {
            Matcher match = Pattern.compile(pattern + "\n").matcher(text).region(at, text.length());
            if (!match.lookingAt()) {
                return false;
            }
            at = match.end();
        }
        return at == text.length();
    }

    private String heading(PlannedChange step) {
        String sign =
                switch (step.action()) {
                    case CREATE -> "+";
                    case REMOVE -> "-";
                    case UPDATE -> "~";
                    case TRY -> "±";
                    case WAIT, KEEP -> "=";
                };
        return literal(sign + " " + step.kind())
                + (step.name().isEmpty() ? "" : " +" + literal(step.name()))
                + (step.detail() instanceof Phrase.Note
                        ? "(?:  .*)?"
                        : "(?: {2,}|(?= *\n)) *" + pattern(step.detail()));
    }

    private String pattern(Phrase phrase) {
        return switch (phrase) {
            case Phrase.Value(var text) -> literal(text);
            case Phrase.Note _ -> ".*";
            case Phrase.Sequence(_, var parts) ->
                    parts.stream()
                            .filter(part -> !(part instanceof Phrase.Note))
                            .map(this::pattern)
                            .collect(Collectors.joining("[,;]? "));
            case Phrase.Template(var id, _, var arguments) ->
                    wording.get(id) instanceof String released
                            ? new Phrase.Template(id, released, arguments)
                                    .fill(Format1Lines::literal, this::pattern)
                            : NO_MATCH;
        };
    }

    /// Headings escaped their line breaks, and field lines lost their trailing white space.
    private static String literal(String text) {
        String body = text.stripTrailing();
        return body.equals(text)
                ? quoted(text)
                : quoted(body) + "(?:" + quoted(text.substring(body.length())) + "|(?=\n))";
    }

    private static String quoted(String text) {
        return Pattern.quote(VisibleText.of(text)).replace("\n", "\\E(?:\n|\\\\n)\\Q");
    }

    private static List<String> newValues(List<String> lines) {
        return lines.stream()
                .flatMap(String::lines)
                .map(NEW_VALUE::matcher)
                .filter(Matcher::matches)
                .map(value -> ServiceValues.assignment(value.group(1)))
                .sorted()
                .toList();
    }

    /// Converts the tables of `node accept`, `gc`, `firewall apply`, `resume`, `rollback` and the importers to lines.
    private static List<String> withoutTable(List<String> lines) {
        if (lines.isEmpty() || !lines.getFirst().matches("[A-Z]+\t.*")) {
            return lines;
        }
        if (lines.getFirst().startsWith("NAME\tADDRESS")) { // its lines only repeat the names
            return lines.stream()
                    .skip(1)
                    .map(row -> row.split("\t", -1))
                    .filter(cells -> cells.length == 5)
                    .map(cells ->
                            "+ manager %s  %s, %s, %s"
                                    .formatted(cells[0], cells[1], cells[2], cells[4]))
                    .toList();
        }
        String header = lines.getFirst().split("\t", 2)[0];
        return lines.stream().skip(1).map(row -> lineOf(header, row)).toList();
    }

    private static String lineOf(String header, String row) {
        Object[] cells = row.split("\t", -1);
        return switch (cells.length < 4 ? "" : header) {
            case "NAME" -> "- machine %s  %s, %s, %s".formatted(cells);
            case "CHANGE" ->
                    row.startsWith("keep") ? "=" : "~ firewall  %s, %s, %s, %s".formatted(cells);
            case "OPERATION" ->
                    row.startsWith("line ") ? "=" : "~ operation " + cells[0] + "  " + cells[3];
            case "WHAT" ->
                    cells[2].equals("to be taken over") ? "+ " + cells[0] + " " + cells[1] : "=";
            default -> row;
        };
    }
}
