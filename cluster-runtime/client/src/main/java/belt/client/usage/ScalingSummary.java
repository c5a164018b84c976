package belt.client.usage;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// How a service is scaled by its load.
///
/// @param state why it has its replicas
/// @param last null if it was never scaled
public record ScalingSummary(String state, @Nullable Step last) {
    /// @param at leader's clock
    public record Step(Instant at, long from, long to, String reason) {}
}
