package belt.model.schedule;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The five fields of a line of crontab(5), as sets of numbers. It knows wall-clock times only; {@link Schedule} knows zones.
public final class Cron {
    private record Field(String name, int first, int last, List<String> words) {}

    private static final List<Field> FIELDS =
            List.of(
                    new Field("minute", 0, 59, List.of()),
                    new Field("hour", 0, 23, List.of()),
                    new Field("day", 1, 31, List.of()),
                    new Field(
                            "month",
                            1,
                            12,
                            List.of("jan feb mar apr may jun jul aug sep oct nov dec".split(" "))),
                    new Field("weekday", 0, 7, List.of("sun mon tue wed thu fri sat".split(" "))));

    private static final Map<String, String> SHORT_FORMS =
            Map.of(
                    "@hourly", "0 * * * *",
                    "@daily", "0 0 * * *",
                    "@midnight", "0 0 * * *",
                    "@weekly", "0 0 * * 0",
                    "@monthly", "0 0 1 * *",
                    "@yearly", "0 0 1 1 *",
                    "@annually", "0 0 1 1 *");

    private static final Pattern RANGE =
            Pattern.compile("(?:\\*|(\\w{1,3})(?:-(\\w{1,3}))?)(?:/([0-9]{1,2}))?");

    /// February 29 falls on each weekday within this time.
    private static final int MAX_YEARS = 41;

    private final BitSet minutes;
    private final BitSet hours;
    private final BitSet days;
    private final BitSet months;
    private final BitSet weekdays;

    /// If neither day nor weekday begins with `*`, one of them is enough.
    private final boolean eitherDay;

    private final boolean fixedTime;

    private final String text;

    private Cron(String text, String[] fields) {
        this.text = text;
        minutes = numbers(FIELDS.get(0), fields[0]);
        hours = numbers(FIELDS.get(1), fields[1]);
        days = numbers(FIELDS.get(2), fields[2]);
        months = numbers(FIELDS.get(3), fields[3]);
        weekdays = numbers(FIELDS.get(4), fields[4]);
        weekdays.set(0, weekdays.get(0) || weekdays.get(7));
        eitherDay = !fields[2].startsWith("*") && !fields[4].startsWith("*");
        fixedTime = !fields[0].startsWith("*") && !fields[1].startsWith("*");
    }

    /// @throws IllegalArgumentException saying what is wrong, also if the day never comes
    public static Cron parse(String text) {
        String line = text.strip().toLowerCase(Locale.ROOT);
        String[] fields = SHORT_FORMS.getOrDefault(line, line).split("\\s+", -1);
        if (fields.length != FIELDS.size()) {
            throw new IllegalArgumentException(
                    "expected minute, hour, day, month and weekday, such as '30 3 * * *', or @hourly, @daily,"
                            + " @weekly, @monthly or @yearly");
        }
        var cron = new Cron(text, fields);
        if (cron.findAfter(LocalDateTime.of(2000, 1, 1, 0, 0)).isEmpty()) {
            throw new IllegalArgumentException("a date that never occurs");
        }
        return cron;
    }

    /// The expression as it was written.
    public String text() {
        return text;
    }

    private static BitSet numbers(Field field, String text) {
        var numbers = new BitSet();
        for (String part : text.split(",", -1)) {
            Matcher range = RANGE.matcher(part);
            if (!range.matches()) {
                throw wrong(field, part, "is not a number, a range or *");
            }
            String step = range.group(3);
            int from = range.group(1) == null ? field.first() : number(field, range.group(1));
            int to =
                    range.group(2) != null
                            ? number(field, range.group(2))
                            : range.group(1) == null || step != null ? field.last() : from;
            if (to == 0 && from > 0 && field.name().equals("weekday")) {
                to = 7; // fri-sun
            }
            if (to < from) {
                throw wrong(field, part, "runs backwards");
            }
            int by = step == null ? 1 : Integer.parseInt(step);
            if (by < 1 || by > field.last() + 1) {
                throw wrong(field, part, "needs a step from 1 to " + field.last());
            }
            for (int number = from; number <= to; number += by) {
                numbers.set(number);
            }
        }
        return numbers;
    }

    private static int number(Field field, String word) {
        int number =
                word.matches("[0-9]+")
                        ? Integer.parseInt(word)
                        : field.first() + field.words().indexOf(word);
        if (number < field.first() || number > field.last()) {
            throw wrong(field, word, "is not between " + field.first() + " and " + field.last());
        }
        return number;
    }

    private static IllegalArgumentException wrong(Field field, String text, String why) {
        return new IllegalArgumentException("whose " + field.name() + " '" + text + "' " + why);
    }

    /// Whether it names times of the day, such as 2:30, and not an interval.
    boolean fixedTime() {
        return fixedTime;
    }

    /// The first matching minute after a time.
    LocalDateTime after(LocalDateTime time) {
        return findAfter(time).orElseThrow();
    }

    private Optional<LocalDateTime> findAfter(LocalDateTime time) {
        LocalDateTime at = time.truncatedTo(ChronoUnit.MINUTES).plusMinutes(1);
        while (at.getYear() <= time.getYear() + MAX_YEARS) {
            if (!isDay(at.toLocalDate())) {
                at = at.toLocalDate().plusDays(1).atStartOfDay();
            } else if (!hours.get(at.getHour()) || minutes.nextSetBit(at.getMinute()) < 0) {
                at = at.truncatedTo(ChronoUnit.HOURS).plusHours(1);
            } else {
                return Optional.of(at.withMinute(minutes.nextSetBit(at.getMinute())));
            }
        }
        return Optional.empty();
    }

    private boolean isDay(LocalDate date) {
        boolean day = days.get(date.getDayOfMonth());
        boolean weekday = weekdays.get(date.getDayOfWeek().getValue() % 7);
        return months.get(date.getMonthValue()) && (eitherDay ? day || weekday : day && weekday);
    }
}
