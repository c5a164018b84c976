package belt.spec.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class GoTimeTest {
    @Test
    void fractionsLoseTheirZeros() {
        Instant time = Instant.parse("2026-01-02T03:04:05.120000000Z");
        assertThat(GoTime.text(time)).isEqualTo("2026-01-02T03:04:05.12Z");
        assertThat(GoTime.text(Instant.parse("2026-01-02T03:04:05Z")))
                .isEqualTo("2026-01-02T03:04:05Z");
        assertThat(GoTime.text(null)).isEqualTo("0001-01-01T00:00:00Z");
        assertThat(GoTime.fixedWidth(time)).isEqualTo("2026-01-02T03:04:05.120000000Z");
    }

    @Test
    void everyTimeIsWrittenAsTheJdkDoes() {
        var random = new SplittableRandom(1);
        for (int i = 0; i < 10_000; i++) {
            long step = (long) Math.pow(10, random.nextInt(10));
            Instant time =
                    Instant.ofEpochSecond(
                            random.nextLong(-1_000_000_000L, 253_402_300_800L),
                            random.nextInt(1_000_000_000) / step * step);
            assertThat(GoTime.text(time))
                    .isEqualTo(time.toString().replaceFirst("(\\.\\d*?)0+Z", "$1Z"));
        }
    }
}
