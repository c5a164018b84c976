package belt.operations.applications.stack;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// When a deployment asks the registry for a service's image: Compose's `pull_policy` and `--pull`.
public sealed interface PullPolicy {
    enum Fixed implements PullPolicy {
        ALWAYS,
        MISSING,
        NEVER
    }

    record Periodic(Duration interval) implements PullPolicy {}

    /// @param refreshAfter the value of `pull_refresh_after`, or empty
    /// @return empty if the values are invalid
    static Optional<PullPolicy> parse(String text, String refreshAfter) {
        return switch (text) {
            case "always" -> Optional.of(Fixed.ALWAYS);
            case "", "missing", "if_not_present" -> Optional.of(Fixed.MISSING);
            case "never", "build" -> Optional.of(Fixed.NEVER);
            case "daily" -> every("1d");
            case "weekly" -> every("1w");
            case "refresh" ->
                    refreshAfter.isEmpty() ? Optional.of(Fixed.MISSING) : every(refreshAfter);
            default ->
                    text.startsWith("every_")
                            ? every(text.substring("every_".length()))
                            : Optional.empty();
        };
    }

    private static Optional<PullPolicy> every(String text) {
        if (!text.matches("([0-9]{1,9}[wdhms]){1,5}")) {
            return Optional.empty();
        }
        Duration interval = Duration.ZERO;
        Matcher part = Pattern.compile("([0-9]+)(.)").matcher(text);
        while (part.find()) {
            long count = Long.parseLong(part.group(1));
            interval =
                    switch (part.group(2)) {
                        case "w" -> interval.plusDays(7 * count);
                        case "d" -> interval.plusDays(count);
                        case "h" -> interval.plusHours(count);
                        case "m" -> interval.plusMinutes(count);
                        default -> interval.plusSeconds(count);
                    };
        }
        // The end of a longer interval could not be stored.
        return Optional.of(interval.toDays() > 36_500 ? Fixed.MISSING : new Periodic(interval));
    }
}
