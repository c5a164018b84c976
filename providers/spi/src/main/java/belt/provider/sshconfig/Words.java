package belt.provider.sshconfig;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Splits a line of ssh_config: `KEYWORD ARGUMENT…` or `KEYWORD=ARGUMENT…`. Arguments with blanks are quoted, and the
/// list ends at an argument that starts with `#`.
final class Words {
    private Words() {}

    /// The keyword as written, and the rest of the line.
    ///
    /// @return empty for what ssh passes over: blank lines, comments, a keyword with an open quote
    static Optional<Delimited> keyword(String line) {
        int end = line.indexOf('\0') < 0 ? line.length() : line.indexOf('\0');
        while (end > 0 && " \t\r\f".indexOf(line.charAt(end - 1)) >= 0) {
            end--;
        }
        return Delimited.of(line.substring(0, end))
                .flatMap(first ->
                        first.word().isEmpty() ? Delimited.of(first.rest()) : Optional.of(first))
                .filter(first -> !first.word().isEmpty() && !first.word().startsWith("#"));
    }

    /// @return empty if a quote is not closed
    static Optional<List<String>> arguments(String text) {
        var words = new ArrayList<String>();
        int at = pastBlanks(text, 0);
        while (at < text.length() && text.charAt(at) != '#') {
            var word = new StringBuilder();
            char quote = 0;
            for (; at < text.length() && (quote != 0 || !isBlank(text.charAt(at))); at++) {
                char c = text.charAt(at);
                char next = at + 1 < text.length() ? text.charAt(at + 1) : 0;
                if (c == '\\'
                        && (next == '"'
                                || next == '\''
                                || next == '\\'
                                || next == ' ' && quote == 0)) {
                    word.append(next);
                    at++;
                } else if (quote == 0 && (c == '"' || c == '\'')) {
                    quote = c;
                } else if (c == quote) {
                    quote = 0;
                } else {
                    word.append(c);
                }
            }
            if (quote != 0) {
                return Optional.empty();
            }
            words.add(word.toString());
            at = pastBlanks(text, at);
        }
        return Optional.of(words);
    }

    private static int pastBlanks(String text, int from) {
        int at = from;
        while (at < text.length() && isBlank(text.charAt(at))) {
            at++;
        }
        return at;
    }

    private static boolean isBlank(char c) {
        return c == ' ' || c == '\t';
    }
}
