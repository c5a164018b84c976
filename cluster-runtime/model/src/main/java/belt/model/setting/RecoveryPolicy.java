package belt.model.setting;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/// Permits restoring a volume on another node without an operator. The policy belongs to the volume's backup job.
///
/// @param maxAge the age of the oldest snapshot that may be restored
/// @param after how long the volume's node must have been down
public record RecoveryPolicy(Duration maxAge, Duration after) {
    public static final Duration DEFAULT_AFTER = Duration.ofMinutes(1);

    private static final String MAX_AGE = "belt.backup.recover.max-age";
    private static final String AFTER = "belt.backup.recover.after";

    public Map<String, String> labels() {
        return Map.of(MAX_AGE, maxAge.toString(), AFTER, after.toString());
    }

    /// The inverse of {@link #labels}; throws if a duration is malformed.
    public static Optional<RecoveryPolicy> of(Map<String, String> labels) {
        return Optional.ofNullable(labels.get(MAX_AGE))
                .map(age ->
                        new RecoveryPolicy(
                                Duration.parse(age),
                                Duration.parse(
                                        labels.getOrDefault(AFTER, DEFAULT_AFTER.toString()))));
    }
}
