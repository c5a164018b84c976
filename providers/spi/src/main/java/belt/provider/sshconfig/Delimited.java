package belt.provider.sshconfig;

import java.util.Optional;

/// The first word of a text, as ssh reads a keyword or a criterion of `Match`: it ends at a blank, at `=`, or with the
/// second of two double quotes.
///
/// @param word without quotes
/// @param rest what follows the blanks and the one `=` after it
record Delimited(String word, String rest) {
    private static final String BLANKS = " \t\r";

    /// @return empty if a quote is not closed
    static Optional<Delimited> of(String text) {
        int end = 0;
        while (end < text.length() && (BLANKS + "=\"").indexOf(text.charAt(end)) < 0) {
            end++;
        }
        String word = text.substring(0, end);
        if (text.startsWith("\"", end)) {
            int close = text.indexOf('"', end + 1);
            return close < 0
                    ? Optional.empty()
                    : Optional.of(
                            new Delimited(
                                    word + text.substring(end + 1, close),
                                    text.substring(pastBlanks(text, close + 1))));
        }
        int next = pastBlanks(text, end);
        if (text.startsWith("=", next)) {
            next = pastBlanks(text, next + 1);
        }
        return Optional.of(new Delimited(word, text.substring(next)));
    }

    private static int pastBlanks(String text, int from) {
        int at = from;
        while (at < text.length() && BLANKS.indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        return at;
    }
}
