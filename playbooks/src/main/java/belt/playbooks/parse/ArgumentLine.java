package belt.playbooks.parse;

import belt.core.BeltException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A module's arguments in one line, `src=a dest="b c"`, or a command with options among its words. A template counts as
/// one character: blanks, quotes and `=` in it mean nothing here.
final class ArgumentLine {
    private static final Pattern TEMPLATE =
            Pattern.compile("\\{\\{.*?}}|\\{%.*?%}", Pattern.DOTALL);

    /// What Ansible takes out of a command's text, wherever it stands.
    private static final Pattern OPTION =
            Pattern.compile(
                    "(?<!\\S)(creates|removes|chdir|executable|warn|stdin|stdin_add_newline|strip_empty_ends)"
                            + "=(\"[^\"]*\"|'[^']*'|\\S+)");

    private static final Pattern ESCAPE =
            Pattern.compile(
                    "\\\\([\\\\'\"abfnrtv]|x\\p{XDigit}{2}|u\\p{XDigit}{4}|U00(?:0\\p{XDigit}|10)\\p{XDigit}{4})");

    /// The first of the characters that stand for templates: of those that Unicode leaves to programs.
    private static final char FIRST = '\uE000';

    private final List<String> templates = new ArrayList<>();
    private final String masked;

    ArgumentLine(String text) {
        var line = new StringBuilder();
        Matcher template = TEMPLATE.matcher(text);
        while (template.find()) {
            template.appendReplacement(line, Character.toString((char) (FIRST + templates.size())));
            templates.add(template.group());
        }
        template.appendTail(line);
        masked = line.toString();
    }

    private String unmasked(String text) {
        String whole = text;
        for (int i = 0; i < templates.size(); i++) {
            whole = whole.replace(Character.toString((char) (FIRST + i)), templates.get(i));
        }
        return whole;
    }

    /// The words with their quotes; {@link #value} takes those away.
    ///
    /// @param notClosed the failure if a quote is not closed
    List<String> words(Supplier<BeltException> notClosed) {
        var words = new ArrayList<String>();
        char quote = 0;
        int from = 0;
        for (int i = 0; i < masked.length(); i++) {
            char c = masked.charAt(i);
            if (quote == 0 && (c == ' ' || c == '\n')) {
                words.add(masked.substring(from, i));
                from = i + 1;
            } else if ((c == '"' || c == '\'') && (i == 0 || masked.charAt(i - 1) != '\\')) {
                quote = quote == 0 ? c : quote == c ? 0 : quote;
            }
        }
        if (quote != 0) {
            throw notClosed.get();
        }
        words.add(masked.substring(from));
        return words.stream()
                .filter(word -> !word.isBlank() && !word.equals("\\"))
                .map(this::unmasked)
                .toList();
    }

    /// What stands after a `=`, as Ansible reads it: Python's escapes count, in templates too, and quotes around all of it go.
    static String value(String written) {
        String text =
                ESCAPE.matcher(written)
                        .replaceAll(escape -> Matcher.quoteReplacement(decoded(escape.group(1))))
                        .strip();
        int last = text.length() - 1;
        boolean quoted =
                last > 0
                        && "'\"".indexOf(text.charAt(0)) >= 0
                        && text.charAt(last) == text.charAt(0)
                        && text.charAt(last - 1) != '\\';
        return quoted ? text.substring(1, last) : text;
    }

    private static String decoded(String escape) {
        if (escape.length() > 1) {
            return Character.toString(Integer.parseInt(escape.substring(1), 16));
        }
        int letter = "abfnrtv".indexOf(escape);
        return letter < 0 ? escape : "\007\b\f\n\r\t\013".substring(letter, letter + 1);
    }

    /// @param text what remains to be run
    record Command(String text, Map<String, String> options) {}

    Command command() {
        var options = new LinkedHashMap<String, String>();
        var rest = new StringBuilder();
        int from = 0;
        Matcher option = OPTION.matcher(masked);
        while (option.find()) {
            if (!inQuotes(option.start())) {
                rest.append(masked, from, option.start());
                from = option.end();
                options.put(option.group(1), value(unmasked(option.group(2))));
            }
        }
        rest.append(masked.substring(from));
        return options.isEmpty()
                ? new Command(unmasked(masked), options)
                : new Command(unmasked(rest.toString()).strip(), options);
    }

    private boolean inQuotes(int end) {
        char quote = 0;
        for (int i = 0; i < end; i++) {
            char c = masked.charAt(i);
            if (quote != 0) {
                quote = c == quote ? 0 : quote;
            } else if (c == '\'' || c == '"') {
                quote = c;
            }
        }
        return quote != 0;
    }
}
