package belt.model.preview;

import java.util.List;

/// A text of a Compose file with gaps where its variables had no value. Commands are split into words later, so white space, quotes and the
/// form of a health check are ignored.
///
/// @param key the name of an environment variable, or the Compose key of a command or health check
/// @param text with a {@link #GAP} for each such variable
public record Blank(String key, String text) {
    public static final String GAP = "\0";

    /// Whether the gaps are all that distinguishes this text from an earlier one.
    public boolean explains(String before, String after) {
        String old = essence(before);
        List<String> parts = List.of(essence(text).split(GAP, -1));
        if (!String.join("", parts).equals(essence(after))
                || old.equals(essence(after))
                || !old.startsWith(parts.getFirst())) {
            return false;
        }
        int at = 0;
        for (String part : parts.subList(0, parts.size() - 1)) {
            at = old.indexOf(part, at);
            if (at < 0) {
                return false;
            }
            at += part.length();
        }
        return old.substring(at).endsWith(parts.getLast());
    }

    private static String essence(String text) {
        return text.replaceFirst("^CMD(-SHELL)? ", "").replaceAll("[\\s'\"\\\\]", "");
    }

    @Override
    public String toString() {
        return key;
    }
}
