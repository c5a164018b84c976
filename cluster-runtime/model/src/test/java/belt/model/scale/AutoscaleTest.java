package belt.model.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AutoscaleTest {
    private static final Autoscale.Grant NONE = new Autoscale.Grant(0, 0);

    private static Map<String, String> labels(String pairs) {
        return Stream.of(pairs.split(" "))
                .map(each -> each.split("=", 2))
                .collect(Collectors.toMap(pair -> Autoscale.PREFIX + pair[0], pair -> pair[1]));
    }

    private static Optional<Autoscale> resolve(
            Map<String, String> labels,
            boolean replicated,
            Autoscale.Grant cpus,
            Autoscale.Grant memory) {
        return ScalingPolicy.of(labels).map(policy -> policy.resolve(replicated, cpus, memory));
    }

    @Test
    void aPercentageIsOfTheReservationOrElseTheLimit() {
        assertThat(
                        resolve(
                                labels("max=5 cpus=50% memory=75%"),
                                true,
                                new Autoscale.Grant(400, 1000),
                                new Autoscale.Grant(0, 2000)))
                .contains(
                        new Autoscale(
                                1, 5, 200, 1500, Duration.ofSeconds(30), Duration.ofMinutes(5)));
    }

    @Test
    void amountsNeedNoReferenceAndShrinkingIsNeverQuickerThanGrowing() {
        assertThat(resolve(labels("min=2 max=2 cpus=.25 memory=1M up_after=10m"), true, NONE, NONE))
                .contains(
                        new Autoscale(
                                2,
                                2,
                                250_000_000,
                                1 << 20,
                                Duration.ofMinutes(10),
                                Duration.ofMinutes(10)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    min=5 max=3 cpus=0.5 | min is '5', not a number from 1 to 3, the value of max
                    min=0 max=3 cpus=0.5 | min is '0', not a number from 1 to 3
                    max=99999999999999999999 cpus=0.5 | not a number from 1 to 1000000
                    min=2 cpus=0.5 | max is missing
                    max=3 | cpus or belt.autoscale.memory is missing
                    max=3 cpu=0.5 | unknown label belt.autoscale.cpu;
                    max=3 memory=70% | neither a reservation nor a limit
                    max=3 cpus=95% | more than 90 percent of a task's limit
                    max=3 cpus=70 | write 70% or 70.0
                    max=3 cpus=0 | must be greater than zero
                    max=3 cpus=NaN% | not a percentage
                    max=3 cpus=1e999999999 | neither a percentage nor a number
                    max=3 memory=70 | nor a size of at least 1M
                    max=3 cpus=0.5 up_after=1s | not a duration from 3s to 6h
                    max=3 cpus=0.5 up_after=soon | not a duration from 3s to 6h
                    max=3 cpus=0.5 down_after=10s | not a duration from 30s to 6h
                    """)
    void refusesWhatCannotWork(String pairs, String why) {
        var cpus = new Autoscale.Grant(0, 1_000_000_000);
        assertThatThrownBy(() -> resolve(labels(pairs), true, cpus, NONE))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(why);
    }

    @Test
    void refusesAServiceWithoutReplicas() {
        assertThatThrownBy(() -> resolve(labels("max=3 cpus=1"), false, NONE, NONE))
                .hasMessageContaining("only a replicated service");
    }
}
