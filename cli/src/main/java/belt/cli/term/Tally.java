package belt.cli.term;

import belt.core.NameRanges;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// How many are finished of those that a stage expects.
///
/// @param finished done or failed since the stage began
/// @param expected 0 outside a stage
/// @param begun when the stage began
record Tally(int finished, int expected, Instant begun) {
    static final Tally NONE = new Tally(0, 0, Instant.EPOCH);

    private static final int BAR_WIDTH = 20;

    /// Fewer results say too little about the rate.
    private static final int MIN_SAMPLES = 10;

    static Tally of(int expected, Instant now) {
        return new Tally(0, expected, now);
    }

    Tally andOne() {
        return new Tally(finished + 1, expected, begun);
    }

    /// `3 of 5`; nothing where a single one is expected, or more came than that.
    Optional<String> text() {
        return expected > 1 && finished <= expected
                ? Optional.of(finished + " of " + expected)
                : Optional.empty();
    }

    /// Whether a stage is in progress that has too many nodes for a line each.
    boolean isLarge() {
        return expected > NameRanges.MAX_LISTED && finished < expected;
    }

    /// `[#####---------------] 750 of 3000, about 6m left`, at the average rate so far; empty outside a stage.
    Optional<String> bar(Instant now) {
        return text().map(count -> {
            int filled = BAR_WIDTH * finished / expected;
            long seconds =
                    finished < MIN_SAMPLES
                            ? 0
                            : Duration.between(begun, now).toSeconds()
                                    * (expected - finished)
                                    / finished;
            String left = seconds > 60 ? Math.round(seconds / 60.0) + "m" : seconds + "s";
            return "["
                    + "#".repeat(filled)
                    + "-".repeat(BAR_WIDTH - filled)
                    + "] "
                    + count
                    + (seconds > 0 ? ", about " + left + " left" : "");
        });
    }
}
