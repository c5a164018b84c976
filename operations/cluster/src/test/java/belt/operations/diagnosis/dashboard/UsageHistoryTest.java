package belt.operations.diagnosis.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.ClusterLoad;
import belt.operations.diagnosis.dashboard.UsageHistory.Kind;
import belt.operations.diagnosis.dashboard.UsageHistory.Point;
import belt.operations.diagnosis.dashboard.UsageHistory.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class UsageHistoryTest {
    private static final OptionalLong NONE = OptionalLong.empty();

    private final UsageHistory history = new UsageHistory();

    private static ClusterLoad.Node node(String id, OptionalLong amount) {
        return new ClusterLoad.Node(id, 100, 100, amount, amount, amount, amount);
    }

    @Test
    void whatWasNotMeasuredIsNotZero() {
        history.add(
                new ClusterLoad(
                        List.of(node("a", OptionalLong.of(7)), node("b", NONE)),
                        List.of(
                                new ClusterLoad.Service(
                                        "db", 0, NONE, NONE, List.of("rows", "logs")),
                                new ClusterLoad.Service("dump", 0, NONE, NONE, List.of("rows"))),
                        List.of(
                                new ClusterLoad.Volume(
                                        "rows", OptionalLong.of(5), Duration.ZERO, false, NONE))),
                Instant.EPOCH);

        assertThat(history.of(Subject.CLUSTER)).containsExactly(new Point(Instant.EPOCH, 7, 7, 7));
        assertThat(history.of(new Subject(Kind.SERVICE, "db")))
                .containsExactly(new Point(Instant.EPOCH, -1, -1, -1));
        assertThat(history.of(new Subject(Kind.SERVICE, "dump")))
                .containsExactly(new Point(Instant.EPOCH, -1, -1, 5));
    }

    @Test
    void itKeepsOneHourOfWhatStillExists() {
        for (int minute = 0; minute <= 90; minute++) {
            String id = minute < 80 ? "old" : "new";
            history.add(
                    new ClusterLoad(List.of(node(id, NONE)), List.of(), List.of()),
                    Instant.ofEpochSecond(60L * minute));
        }

        assertThat(history.of(Subject.CLUSTER)).hasSize(61);
        assertThat(history.of(new Subject(Kind.NODE, "old"))).isEmpty();
        assertThat(history.of(new Subject(Kind.NODE, "new"))).hasSize(11);
    }
}
