package belt.operations.applications.compose;

import belt.core.BeltException;
import belt.core.ShellWords;
import belt.model.Dialect;
import belt.model.Dialect.Rule;
import belt.operations.workspace.invocation.RequestProblem;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A command that is written as one text. It is split into words as a shell does: blanks separate, quotes and backslashes keep
/// together. But no shell runs it, and each of Docker's tools has its own idea of where it ends.
public final class CommandWords {
    /// What is quoted, what is escaped, or one character.
    private static final Pattern PIECE =
            Pattern.compile("(?s)'[^']*+'|\"(?:[^\"\\\\]++|\\\\.)*+\"|\\\\.|.");

    private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\.");

    private final String text;

    private CommandWords(String text) {
        this.text = text;
    }

    /// @throws BeltException.InvalidInput if a quote is not closed
    static CommandWords of(String text) {
        split(text);
        return new CommandWords(text);
    }

    public static List<String> split(String text) {
        return ShellWords.split(
                text,
                () ->
                        new BeltException.InvalidInput(
                                RequestProblem.BAD_VALUE,
                                "'" + text + "' has an unterminated quote"));
    }

    List<String> as(Dialect dialect) {
        return split(dialect.has(Rule.COMMAND_COMMENTS) ? withoutComments() : asCompose());
    }

    /// For `docker stack deploy` a `#` that begins a word ends the line.
    private String withoutComments() {
        var kept = new StringBuilder();
        boolean begun = false;
        for (Matcher piece = PIECE.matcher(text); piece.find(); ) {
            if (!begun && piece.group().equals("#")) {
                int end = text.indexOf('\n', piece.start());
                piece.region(end < 0 ? text.length() : end, text.length());
            } else {
                begun = !piece.group().isBlank();
                kept.append(piece.group());
            }
        }
        return kept.toString();
    }

    /// `docker compose` ends the command at the first of `; & | < >`, keeps `$(…)` and what stands in backticks together, and knows
    /// `\n` and `\t`.
    private String asCompose() {
        var kept = new StringBuilder();
        String closing = "";
        for (Matcher piece = PIECE.matcher(text); piece.find(); ) {
            String each = piece.group();
            if (closing.isEmpty() && each.matches("[;&|<>]")) {
                return each.equals(">")
                        ? kept.toString().replaceFirst("(^|\\s)[0-9]\\S*\\z", "")
                        : kept.toString();
            }
            if (each.equals(closing)) {
                closing = "";
            } else if (closing.isEmpty() && each.matches("[`(]")) {
                closing = each.equals("(") ? ")" : "`";
            }
            if (each.startsWith("'")) {
                kept.append(each);
            } else {
                kept.append(
                        !closing.isEmpty() && each.matches("[\\s;&|<>]")
                                ? "\\" + each
                                : ESCAPE.matcher(each)
                                        .replaceAll(escape ->
                                                Matcher.quoteReplacement(
                                                        escape.group()
                                                                .replace('n', '\n')
                                                                .replace('t', '\t'))));
            }
        }
        return kept.toString();
    }
}
