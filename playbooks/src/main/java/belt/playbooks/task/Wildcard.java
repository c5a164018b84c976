package belt.playbooks.task;

import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// Names with `*`, `?` and `[…]`, as Python's `fnmatch` reads them: `*` also stands for slashes and leading dots.
public final class Wildcard {
    private Wildcard() {}

    /// A pattern that matches whole names.
    public static Pattern compile(String wildcard) {
        var regex = new StringBuilder();
        for (int i = 0; i < wildcard.length(); i++) {
            char c = wildcard.charAt(i);
            int close = c == '[' ? wildcard.indexOf(']', i + 2) : -1;
            if (c == '*') {
                regex.append(".*");
            } else if (c == '?') {
                regex.append('.');
            } else if (close > 0) {
                String letters = wildcard.substring(i + 1, close);
                boolean others = letters.startsWith("!");
                regex.append(others ? "[^" : "[")
                        .append(
                                letters.substring(others ? 1 : 0)
                                        .replaceAll("[\\[\\\\^&]", "\\\\$0"))
                        .append(']');
                i = close;
            } else {
                regex.append(Pattern.quote(String.valueOf(c)));
            }
        }
        try {
            return Pattern.compile(regex.toString(), Pattern.DOTALL);
        } catch (PatternSyntaxException _) {
            return Pattern.compile(
                    Pattern.quote(wildcard)); // such as `[b-a]`, which matches nothing else
        }
    }

    static boolean isOne(String text) {
        return text.matches("(?s).*[*?\\[].*");
    }
}
