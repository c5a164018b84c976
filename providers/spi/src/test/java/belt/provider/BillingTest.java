package belt.provider;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class BillingTest {
    private static final BigDecimal PRICE = new BigDecimal("0.36");
    private static final Instant NEW_YEAR = Instant.parse("2026-01-01T00:00:00Z");

    private static void costs(Billing billing, Duration time, String amount) {
        assertThat(billing.cost(PRICE, NEW_YEAR, NEW_YEAR.plus(time))).isEqualByComparingTo(amount);
    }

    @Test
    void anHourBegunCountsInFull() {
        costs(Billing.HOURLY, Duration.ofSeconds(5), "0.36");
        costs(Billing.HOURLY, Duration.ofHours(1), "0.36");
        costs(Billing.HOURLY, Duration.ofMinutes(61), "0.72");
    }

    @Test
    void secondsCountFromTheFirstMinuteOn() {
        costs(Billing.BY_THE_SECOND, Duration.ZERO, "0.006");
        costs(Billing.BY_THE_SECOND, Duration.ofSeconds(59), "0.006");
        costs(Billing.BY_THE_SECOND, Duration.ofMillis(60_001), "0.0061");
        costs(Billing.BY_THE_SECOND, Duration.ofMinutes(90), "0.54");
    }

    @Test
    void aMachineMayHaveASmallestPrice() {
        Billing billing = Billing.BY_THE_SECOND.withSmallest(new BigDecimal("0.01"));
        costs(billing, Duration.ofSeconds(70), "0.01");
        costs(billing, Duration.ofMinutes(10), "0.06");
        assertThat(billing.cost(BigDecimal.ZERO, NEW_YEAR, NEW_YEAR.plusSeconds(9)))
                .isEqualByComparingTo("0");
    }

    @Test
    void eachCalendarMonthIsCappedByItself() {
        Billing billing = Billing.BY_THE_SECOND.withLongestMonth(Duration.ofDays(28));
        costs(billing, Duration.ofDays(31), "241.92"); // 672 hours
        costs(billing, Duration.ofDays(31).plusHours(10), "245.52"); // plus ten hours of February
        Instant mid = Instant.parse("2026-01-20T00:00:00Z");
        assertThat(billing.cost(PRICE, mid, mid.plus(Duration.ofDays(28))))
                .isEqualByComparingTo("241.92"); // no month reaches the cap
    }

    @Test
    void theRestOfAStartedHourIsPrepaid() {
        Instant now = NEW_YEAR.plus(Duration.ofMinutes(75));
        assertThat(Billing.HOURLY.prepaid(NEW_YEAR, now)).hasMinutes(45);
        assertThat(Billing.BY_THE_SECOND.prepaid(NEW_YEAR, now)).hasSeconds(1);
    }
}
