package belt.provider;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;

/// How a provider charges for a machine's lifetime.
///
/// @param unit charged in full once it has begun
/// @param shortest the minimum time charged
/// @param smallest the minimum charge per machine, in dollars
/// @param longestMonth the maximum time charged per calendar month
public record Billing(
        Duration unit, Duration shortest, BigDecimal smallest, Duration longestMonth) {
    private static final Duration UNCAPPED = Duration.ofDays(31);

    /// Every started hour is charged in full.
    public static final Billing HOURLY =
            new Billing(Duration.ofHours(1), Duration.ofHours(1), BigDecimal.ZERO, UNCAPPED);

    /// Charged by the second, at least one minute.
    public static final Billing BY_THE_SECOND =
            new Billing(Duration.ofSeconds(1), Duration.ofMinutes(1), BigDecimal.ZERO, UNCAPPED);

    public Billing withSmallest(BigDecimal amount) {
        return new Billing(unit, shortest, amount, longestMonth);
    }

    public Billing withLongestMonth(Duration time) {
        return new Billing(unit, shortest, smallest, time);
    }

    /// The cost of a machine that existed between two moments.
    ///
    /// @param perHour its hourly price
    public BigDecimal cost(BigDecimal perHour, Instant from, Instant until) {
        Duration charged = charged(from, until);
        long units = charged.plus(unit).minusNanos(1).dividedBy(unit);
        BigDecimal seconds = BigDecimal.valueOf(units).multiply(secondsOf(unit));
        BigDecimal cost =
                perHour.multiply(seconds)
                        .divide(secondsOf(Duration.ofHours(1)), MathContext.DECIMAL64);
        return perHour.signum() == 0 ? cost : cost.max(smallest);
    }

    /// How much of the current billing unit is left, and so already paid for.
    public Duration prepaid(Instant created, Instant now) {
        return unit.minusMillis(
                Math.floorMod(Duration.between(created, now).toMillis(), unit.toMillis()));
    }

    private static BigDecimal secondsOf(Duration time) {
        return BigDecimal.valueOf(time.toSeconds());
    }

    private Duration charged(Instant from, Instant until) {
        Duration sum = Duration.ZERO;
        ZonedDateTime begin = from.atZone(ZoneOffset.UTC);
        while (begin.toInstant().isBefore(until)) {
            ZonedDateTime next = begin.truncatedTo(ChronoUnit.DAYS).withDayOfMonth(1).plusMonths(1);
            Instant end = next.toInstant().isBefore(until) ? next.toInstant() : until;
            sum = sum.plus(shorter(Duration.between(begin, end.atZone(ZoneOffset.UTC))));
            begin = next;
        }
        return sum.compareTo(shortest) < 0 ? shortest : sum;
    }

    private Duration shorter(Duration month) {
        return month.compareTo(longestMonth) < 0 ? month : longestMonth;
    }
}
