package belt.playbooks.python;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// Regular expressions as Python's `re` reads them. The two languages agree but for the names of groups, the end of the
/// text, braces and brackets that stand for themselves, and references in a replacement.
public final class PythonRegex {
    /// A named group or a reference to it, an escape, a set of characters, a number of repetitions, another brace.
    private static final Pattern ODD =
            Pattern.compile(
                    "\\(\\?P<|\\(\\?P=(\\w+)\\)|\\\\.|\\[(\\^?+]?+(?:\\\\.|[^]\\\\])*+)]|\\{(?:\\d+|\\d*,\\d*)}|\\{",
                    Pattern.DOTALL);

    private static final Pattern IN_SET = Pattern.compile("\\\\.|[\\[&]", Pattern.DOTALL);
    private static final Pattern REFERENCE =
            Pattern.compile("\\\\(?:g<(\\w+)>|([1-9]\\d?)|(.))|([$])", Pattern.DOTALL);

    private PythonRegex() {}

    public static Pattern compile(String pattern) {
        return compile(pattern, false, false);
    }

    /// @throws PatternSyntaxException if it is no regular expression
    public static Pattern compile(String pattern, boolean ignoreCase, boolean multiline) {
        String java =
                ODD.matcher(pattern).replaceAll(found -> Matcher.quoteReplacement(inJava(found)));
        int flags = Pattern.UNIX_LINES | Pattern.UNICODE_CHARACTER_CLASS;
        return Pattern.compile(
                java,
                flags
                        | (ignoreCase ? Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE : 0)
                        | (multiline ? Pattern.MULTILINE : 0));
    }

    private static String inJava(MatchResult found) {
        if (found.group(1) != null) {
            return "\\k<" + found.group(1) + ">";
        }
        if (found.group(2) != null) {
            return "["
                    + IN_SET.matcher(found.group(2))
                            .replaceAll(each -> each.group().length() == 1 ? "\\\\$0" : "$0")
                    + "]";
        }
        return switch (found.group()) {
            case "(?P<" -> "(?<";
            case "\\Z" -> "\\z";
            case "{" -> "\\{";
            default -> found.group().replace("{,", "{0,");
        };
    }

    /// Python's `\1`, `\g<1>` and `\g<name>` as Java's references.
    public static String replacement(String python) {
        return REFERENCE
                .matcher(python)
                .replaceAll(found -> {
                    String name = found.group(1) != null ? found.group(1) : found.group(2);
                    String java =
                            name != null
                                    ? Character.isDigit(name.charAt(0))
                                            ? "$" + name
                                            : "${" + name + "}"
                                    : found.group(4) != null ? "\\$" : escape(found.group(3));
                    return Matcher.quoteReplacement(java);
                });
    }

    private static String escape(String letter) {
        return switch (letter) {
            case "n" -> "\n";
            case "t" -> "\t";
            case "r" -> "\r";
            default -> "\\" + letter;
        };
    }
}
