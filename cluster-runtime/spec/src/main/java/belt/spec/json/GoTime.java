package belt.spec.json;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Timestamps in Go's format: RFC 3339 in UTC, up to nine fractional digits without trailing zeros.
public final class GoTime {
    private static final String ZERO = "0001-01-01T00:00:00Z";
    private static final long YEAR_10000 = 253_402_300_800L;
    private static final DateTimeFormatter TRIMMED =
            new DateTimeFormatterBuilder()
                    .appendPattern("uuuu-MM-dd'T'HH:mm:ss")
                    .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
                    .appendLiteral('Z')
                    .toFormatter(Locale.ROOT)
                    .withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter FIXED =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.nnnnnnnnn'Z'")
                    .withZone(ZoneOffset.UTC);

    private GoTime() {}

    /// The formatted time; null is Go's zero time.
    public static String text(@Nullable Instant time) {
        if (time == null) {
            return ZERO;
        }
        if (time.getEpochSecond() < 0 || time.getEpochSecond() >= YEAR_10000) {
            return TRIMMED.format(time);
        }
        // lists have thousands of them, and the formatter would take a fifth of their time
        var at = LocalDateTime.ofEpochSecond(time.getEpochSecond(), 0, ZoneOffset.UTC);
        char[] text = "0000-00-00T00:00:00.000000000Z".toCharArray();
        digits(text, 3, at.getYear());
        digits(text, 6, at.getMonthValue());
        digits(text, 9, at.getDayOfMonth());
        digits(text, 12, at.getHour());
        digits(text, 15, at.getMinute());
        digits(text, 18, at.getSecond());
        digits(text, 28, time.getNano());
        int end = time.getNano() == 0 ? 19 : 29;
        while (end > 19 && text[end - 1] == '0') {
            end--;
        }
        text[end] = 'Z';
        return new String(text, 0, end + 1);
    }

    private static void digits(char[] text, int last, int number) {
        for (int at = last, rest = number; rest > 0; at--, rest /= 10) {
            text[at] = (char) ('0' + rest % 10);
        }
    }

    /// Always nine digits, as for log lines.
    public static String fixedWidth(Instant time) {
        return FIXED.format(time);
    }
}
