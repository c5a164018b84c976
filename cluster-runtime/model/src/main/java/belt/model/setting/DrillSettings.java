package belt.model.setting;

import belt.model.schedule.Cron;
import belt.model.schedule.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;

/// When a volume's backup is restored and tested.
///
/// @param cron in UTC; the drill follows the first backup after each of its times
/// @param timeout how long the container may take to become healthy
public record DrillSettings(String cron, Duration timeout) {
    public static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(10);

    public Instant dueAfter(Instant last) {
        return new Schedule(Cron.parse(cron), ZoneOffset.UTC, Schedule.Overlap.SKIP).after(last);
    }
}
