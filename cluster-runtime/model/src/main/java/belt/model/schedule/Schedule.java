package belt.model.schedule;

import belt.core.Nearest;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.zone.ZoneOffsetTransition;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// When a job runs, as the labels of its service say.
///
/// @param zone in which the times are meant
/// @param overlap what happens if the last run has not ended
public record Schedule(Cron cron, ZoneId zone, Overlap overlap) {
    public static final String CRON = "belt.schedule";
    public static final String TIMEZONE = "belt.schedule.timezone";
    public static final String OVERLAP = "belt.schedule.overlap";

    /// How long after its scheduled time a run is expected to have succeeded.
    public static final Duration GRACE = Duration.ofHours(1);

    public enum Overlap {
        /// The new run is left out.
        SKIP,
        /// The new run begins when the last one has ended.
        WAIT,
        /// The last run is stopped.
        REPLACE;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /// @throws IllegalArgumentException naming the words
        public static Overlap parse(String text) {
            return Stream.of(values())
                    .filter(each -> each.word().equals(text))
                    .findFirst()
                    .orElseThrow(
                            () -> new IllegalArgumentException("expected skip, wait or replace"));
        }
    }

    /// Empty if the labels have no schedule.
    ///
    /// @throws IllegalArgumentException naming the label that is wrong
    public static Optional<Schedule> of(Map<String, String> labels) {
        if (!labels.containsKey(CRON)) {
            return Optional.empty();
        }
        return Optional.of(
                new Schedule(
                        read(labels, CRON, "", Cron::parse),
                        read(labels, TIMEZONE, "UTC", Schedule::zone),
                        read(labels, OVERLAP, "skip", Overlap::parse)));
    }

    private static <T> T read(
            Map<String, String> labels,
            String label,
            String otherwise,
            Function<String, T> parser) {
        String text = labels.getOrDefault(label, otherwise);
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the label " + label + " is '" + text + "', " + e.getMessage(), e);
        }
    }

    /// @throws IllegalArgumentException unless it is the name of a time zone
    public static ZoneId zone(String name) {
        // not ZoneId.of alone: its UTC+2 is the opposite of what TZ=UTC+2 means
        Set<String> zones = ZoneId.getAvailableZoneIds();
        if (!zones.contains(name)) {
            String hint = Nearest.hint(name, zones);
            throw new IllegalArgumentException(
                    "not a time zone" + (hint.isEmpty() ? ", such as Europe/Berlin" : "; " + hint));
        }
        return ZoneId.of(name);
    }

    /// The first run after a moment. When the clocks change it does as cron does: a fixed time that is skipped runs at the change, one that
    /// comes twice runs the first time, and intervals follow the clock.
    public Instant after(Instant moment) {
        Instant from = moment;
        while (true) {
            ZoneOffset offset = zone.getRules().getOffset(from.plusNanos(1));
            LocalDateTime local = cron.after(LocalDateTime.ofInstant(from, offset));
            Instant run = local.toInstant(offset);
            ZoneOffsetTransition change = zone.getRules().nextTransition(from.plusNanos(1));
            if (change == null || run.isBefore(change.getInstant())) {
                if (!cron.fixedTime() || local.atZone(zone).toInstant().equals(run)) {
                    return run;
                }
                from = run;
            } else if (cron.fixedTime() && local.isBefore(change.getDateTimeAfter())) {
                return change.getInstant();
            } else {
                from = change.getInstant().minusNanos(1);
            }
        }
    }

    /// `next run at 2027-02-01 04:00 Asia/Tokyo`.
    public String nextRun(Instant moment) {
        return "next run at "
                + DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm VV", Locale.ROOT)
                        .format(after(moment).atZone(zone));
    }
}
