package belt.model;

import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/// The service label that says to how many of the service's tasks each node sends connections, at least: a number, or
/// `all`.
public final class SubsetLabel {
    public static final String NAME = "belt.subset";
    public static final int ALL = Integer.MAX_VALUE;

    private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,8}");

    private SubsetLabel() {}

    /// Empty without the label, or if its value is neither.
    public static OptionalInt find(Map<String, String> labels) {
        String text = labels.get(NAME);
        if (text == null) {
            return OptionalInt.empty();
        }
        if (text.equals("all")) {
            return OptionalInt.of(ALL);
        }
        return NUMBER.matcher(text).matches()
                ? OptionalInt.of(Integer.parseInt(text))
                : OptionalInt.empty();
    }
}
