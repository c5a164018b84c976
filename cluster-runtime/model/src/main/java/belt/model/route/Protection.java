package belt.model.route;

import java.net.InetAddress;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Who may use a route. A request must meet both conditions.
///
/// @param basicAuth the secret with a {@link PasswordFile}; empty if no password is required
/// @param allow the client addresses and ranges; empty if all are allowed
public record Protection(String basicAuth, List<String> allow) {
    public static final Protection NONE = new Protection("", List.of());

    private static final String OCTET = "(?:0|[1-9][0-9]{0,2})";

    /// Java also accepts longer groups with leading zeros, with which HAProxy does not start.
    private static final String GROUP = "[0-9a-fA-F]{0,4}";

    private static final Pattern RANGE =
            Pattern.compile(
                    "((?:%1$s\\.){3}%1$s|(?:%2$s:){2,8}%2$s)(?:/(%1$s))?".formatted(OCTET, GROUP));

    public Protection {
        allow = allow.stream().map(Protection::range).toList();
    }

    /// @throws IllegalArgumentException if the name is empty, which must not make the route public
    public static String secretName(String text) {
        if (text.isBlank()) {
            throw new IllegalArgumentException("not the name of a secret");
        }
        return text;
    }

    /// Parses one or more ranges that are separated by commas.
    ///
    /// @throws IllegalArgumentException as {@link Route#host(String)}
    public static List<String> ranges(String text) {
        return Stream.of(text.split(",", -1)).map(String::strip).map(Protection::range).toList();
    }

    private static String range(String text) {
        Matcher parts = RANGE.matcher(text);
        if (!parts.matches() || !isValid(parts)) {
            throw new IllegalArgumentException("not an IP address or range, as in 192.0.2.0/24");
        }
        return text;
    }

    private static boolean isValid(Matcher range) {
        try {
            int bits = InetAddress.ofLiteral(range.group(1)).getAddress().length * Byte.SIZE;
            return range.group(2) == null || Integer.parseInt(range.group(2)) <= bits;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
