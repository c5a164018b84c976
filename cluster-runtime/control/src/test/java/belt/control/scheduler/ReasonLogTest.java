package belt.control.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.model.ServiceId;
import belt.model.placement.Filter;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReasonLogTest {
    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    private static final Set<Filter> RESOURCES = Set.of(Filter.RESOURCES);

    private final Eligibility.Sets sets = new Eligibility.Sets(new NodeTable());
    private final ReasonLog log = new ReasonLog();

    private Need need(String service) {
        return new Need(
                new Need.Key(new ServiceId(service), 1),
                Specs.replicated(service, 1),
                false,
                sets,
                new NodeCounts(),
                new Failures(Specs.replicated(service, 1)));
    }

    @Test
    void logsEachReasonOfAServiceOnce() {
        assertThat(log.add(need("web"), RESOURCES, "on 4 nodes", NOW)).isTrue();
        assertThat(log.add(need("web"), RESOURCES, "on 5 nodes", NOW.plusSeconds(1))).isFalse();
        assertThat(log.add(need("web"), Set.of(Filter.READY), "on 1 node", NOW)).isTrue();
        assertThat(log.add(need("db"), RESOURCES, "on 4 nodes", NOW)).isTrue();
    }

    @Test
    void logsAReasonAgainAfterADay() {
        log.add(need("web"), RESOURCES, "on 4 nodes", NOW);

        Instant later = NOW.plus(ReasonLog.REPEAT);

        assertThat(log.add(need("web"), RESOURCES, "", later.minus(Duration.ofSeconds(1))))
                .isFalse();
        assertThat(log.add(need("web"), RESOURCES, "", later)).isTrue();
    }
}
