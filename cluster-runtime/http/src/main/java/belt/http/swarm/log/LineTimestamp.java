package belt.http.swarm.log;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/// The timestamp at the start of a chunk of log output.
///
/// @param length in bytes, including the space that follows it
record LineTimestamp(Instant time, int length) {
    private static final int MAX_LENGTH = 36;

    static Optional<LineTimestamp> find(byte[] chunk) {
        String start =
                new String(
                        chunk, 0, Math.min(chunk.length, MAX_LENGTH), StandardCharsets.ISO_8859_1);
        int space = start.indexOf(' ');
        try {
            return space < 0
                    ? Optional.empty()
                    : Optional.of(
                            new LineTimestamp(Instant.parse(start.substring(0, space)), space + 1));
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }
}
