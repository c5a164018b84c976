package belt.model;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Optional;

/// The timestamp at the start of a line of a log, or of a part of one.
///
/// @param length in bytes, including the space that follows it
public record LineTimestamp(Instant time, int length) {
    private static final int MAX_LENGTH = 36;

    /// The length of `2026-01-01T00:00:00.000000000Z`, which is how engines write it.
    private static final int ENGINE_LENGTH = 30;

    public static Optional<LineTimestamp> find(byte[] line) {
        return find(
                new String(
                        line, 0, Math.min(line.length, MAX_LENGTH), StandardCharsets.ISO_8859_1));
    }

    public static Optional<LineTimestamp> find(String line) {
        int space = line.indexOf(' ', 0, Math.min(line.length(), MAX_LENGTH));
        try {
            return space < 0
                    ? Optional.empty()
                    : Optional.of(new LineTimestamp(parse(line.substring(0, space)), space + 1));
        } catch (DateTimeException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    /// The general parser would take most of the time of reading a log.
    private static Instant parse(String text) {
        if (text.length() != ENGINE_LENGTH
                || text.charAt(10) != 'T'
                || text.charAt(19) != '.'
                || !text.endsWith("Z")) {
            return Instant.parse(text);
        }
        return LocalDateTime.of(
                        Integer.parseInt(text, 0, 4, 10),
                        Integer.parseInt(text, 5, 7, 10),
                        Integer.parseInt(text, 8, 10, 10),
                        Integer.parseInt(text, 11, 13, 10),
                        Integer.parseInt(text, 14, 16, 10),
                        Integer.parseInt(text, 17, 19, 10),
                        Integer.parseInt(text, 20, 29, 10))
                .toInstant(ZoneOffset.UTC);
    }
}
