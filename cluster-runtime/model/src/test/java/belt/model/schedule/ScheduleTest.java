package belt.model.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class ScheduleTest {
    private static Schedule schedule(String cron, String zone) {
        return Schedule.of(Map.of(Schedule.CRON, cron, Schedule.TIMEZONE, zone)).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    30 3 * * *        | UTC           | 2026-05-04T03:30:00Z | 2026-05-05T03:30:00Z
                    */15 9-17 * * mon | UTC           | 2026-05-04T17:45:00Z | 2026-05-11T09:00:00Z
                    5/20 * * * *      | UTC           | 2026-05-04T10:05:01Z | 2026-05-04T10:25:00Z
                    0 0 * * fri-sun   | UTC           | 2026-05-09T00:00:00Z | 2026-05-10T00:00:00Z
                    0 0 * * 7         | UTC           | 2026-05-04T00:00:00Z | 2026-05-10T00:00:00Z
                    0 0 13 * FRI      | UTC           | 2026-05-08T00:00:00Z | 2026-05-13T00:00:00Z
                    0 0 */2 * fri     | UTC           | 2026-05-04T00:00:00Z | 2026-05-15T00:00:00Z
                    0 0 29 feb *      | UTC           | 2026-05-04T00:00:00Z | 2028-02-29T00:00:00Z
                    @monthly          | Asia/Kolkata  | 2026-05-04T00:00:00Z | 2026-05-31T18:30:00Z
                    30 2 * * *        | Europe/Berlin | 2026-03-28T01:30:00Z | 2026-03-29T01:00:00Z
                    30 2 * * *        | Europe/Berlin | 2026-03-29T01:00:00Z | 2026-03-30T00:30:00Z
                    30 2 * * *        | Europe/Berlin | 2026-10-24T00:30:00Z | 2026-10-25T00:30:00Z
                    30 2 * * *        | Europe/Berlin | 2026-10-25T00:30:00Z | 2026-10-26T01:30:00Z
                    30 * * * *        | Europe/Berlin | 2026-10-25T00:30:00Z | 2026-10-25T01:30:00Z
                    """)
    void findsTheNextRun(String cron, String zone, Instant after, Instant next) {
        assertThat(schedule(cron, zone).after(after)).isEqualTo(next);
    }

    @Test
    void aDailyJobRunsOnceEveryDayInEveryZone() {
        var random = new Random(7);
        for (String zone : new TreeSet<>(ZoneId.getAvailableZoneIds())) {
            Schedule schedule =
                    schedule(random.nextInt(60) + " " + random.nextInt(4) + " * * *", zone);
            Instant at = schedule.after(Instant.parse("2026-01-01T12:00:00Z"));
            for (int day = 0; day < 365; day++) {
                Instant next = schedule.after(at);
                assertThat(next.atZone(schedule.zone()).toLocalDate())
                        .as("%s after %s", zone, at)
                        .isEqualTo(at.atZone(schedule.zone()).toLocalDate().plusDays(1));
                at = next;
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    0 3 * *       | UTC          | expected minute, hour, day, month and weekday
                    0 0 3 * * *   | UTC          | expected minute, hour, day, month and weekday
                    @reboot       | UTC          | or @hourly
                    60 * * * *    | UTC          | whose minute '60' is not between 0 and 59
                    * * * foo *   | UTC          | whose month 'foo' is not between 1 and 12
                    * 5-2 * * *   | UTC          | whose hour '5-2' runs backwards
                    */0 * * * *   | UTC          | needs a step
                    */90 * * * *  | UTC          | needs a step
                    1,,2 * * * *  | UTC          | is not a number, a range or *
                    0 0 30 2 *    | UTC          | a date that never occurs
                    @daily        | Europe/Berln | Europe/Berlin
                    @daily        | UTC+2        | not a time zone
                    """)
    void saysWhatIsWrong(String cron, String zone, String message) {
        assertThatThrownBy(() -> schedule(cron, zone))
                .hasMessageContainingAll("the label belt.schedule", message);
    }
}
