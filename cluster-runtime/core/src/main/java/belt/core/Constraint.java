package belt.core;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// One placement constraint, `node.labels.zone==a` (swarm-semantics §3.4). Values are compared without regard to case and
/// without patterns.
///
/// @param key as written, without blanks around it
/// @param attribute what the key means
/// @param equal whether the operator is `==`; else `!=`
/// @param value as written, without blanks around it

public record Constraint(String key, Attribute attribute, boolean equal, String value) {
    /// What a constraint asks of a node.
    public enum Attribute {
        /// The value can list alternatives, separated by `|`.
        ID("node.id"),
        HOSTNAME("node.hostname"),
        /// Compared with an address or a range, not by {@link #accepts}.
        IP("node.ip"),
        ROLE("node.role"),
        OS("node.platform.os"),
        ARCH("node.platform.arch"),
        NODE_LABEL("node.labels."),
        ENGINE_LABEL("engine.labels."),
        /// No node meets it, not even with `!=`.
        UNKNOWN("");

        private final String key;

        Attribute(String key) {
            this.key = key;
        }

        private static Attribute of(String written) {
            String lower = written.toLowerCase(Locale.ROOT);
            for (Attribute each : values()) {
                if (each.key.endsWith(".")
                        ? lower.startsWith(each.key) && !lower.equals(each.key)
                        : lower.equals(each.key)) {
                    return each;
                }
            }
            return UNKNOWN;
        }
    }

    private static final Pattern KEY = Pattern.compile("(?i)[a-z_][a-z0-9\\-_.]+");
    private static final Pattern VALUE =
            Pattern.compile("(?i)[a-z0-9:\\-_\\s.*()?+\\[\\]\\\\^$|/]+");

    /// @throws IllegalArgumentException with Swarm's text
    public static Constraint parse(String text) {
        for (String operator : List.of("==", "!=")) {
            int at = text.indexOf(operator);
            if (at >= 0) {
                String key = checked(KEY, "key", text.substring(0, at).strip());
                String value = checked(VALUE, "value", text.substring(at + 2).strip());
                return new Constraint(key, Attribute.of(key), operator.equals("=="), value);
            }
        }
        throw new IllegalArgumentException("constraint expected one operator from ==, !=");
    }

    /// Returns the text of a file or an option unchanged, if it is a constraint.
    ///
    /// @throws IllegalArgumentException with words that follow the text in a message
    public static String check(String text) {
        try {
            parse(text);
            return text;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    text.contains("==") || text.contains("!=")
                            ? "whose " + e.getMessage()
                            : "not of the form node.role==worker or !=",
                    e);
        }
    }

    private static String checked(Pattern pattern, String part, String text) {
        if (!pattern.matcher(text).matches()) {
            throw new IllegalArgumentException(part + " '" + text + "' is invalid");
        }
        return text;
    }

    /// The name of the label that it asks for, if its attribute is one.
    public String label() {
        return key.substring(attribute.key.length());
    }

    /// Whether a node that has this at the attribute meets it.
    public boolean accepts(String actual) {
        if (attribute == Attribute.ID && value.indexOf('|') >= 0) {
            return Stream.of(value.split("\\|")).anyMatch(actual::equalsIgnoreCase) == equal;
        }
        return actual.equalsIgnoreCase(value) == equal;
    }

    /// As it may be written.
    public String text() {
        return key + (equal ? "==" : "!=") + value;
    }
}
