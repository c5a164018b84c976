package belt.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CollectionScheduleTest {
    private static final long HEAP = 200 << 20;
    private static final Duration COLLECTION = Duration.ofSeconds(2);

    private final CollectionSchedule schedule = new CollectionSchedule();

    private void work(int seconds) {
        for (int i = 0; i < seconds; i++) {
            assertThat(schedule.isDueAfter(Duration.ofSeconds(1), HEAP)).isFalse();
        }
    }

    private long collectionsWhileIdle(int intervals, long heapBytes) {
        return IntStream.range(0, intervals)
                .filter(_ -> schedule.isDueAfter(Duration.ZERO, heapBytes))
                .peek(_ -> schedule.collected(COLLECTION, heapBytes))
                .count();
    }

    @Test
    void collectsOnceAfterTheStartAndAfterEachDeployment() {
        assertThat(collectionsWhileIdle(1_000, HEAP)).isEqualTo(1);
        work(10);
        assertThat(collectionsWhileIdle(CollectionSchedule.IDLE_INTERVALS - 1, HEAP)).isZero();
        assertThat(collectionsWhileIdle(1_000, HEAP)).isEqualTo(1);
    }

    @Test
    void ignoresWorkThatCostsLessThanACollectionUnlessTheHeapHasGrown() {
        collectionsWhileIdle(10, HEAP);
        for (int i = 0; i < 5; i++) {
            work(1);
            assertThat(collectionsWhileIdle(10, HEAP)).isZero();
        }
        work(1);
        assertThat(collectionsWhileIdle(10, 2 * HEAP)).isEqualTo(1);
    }

    @Test
    void collectsAfterLightWorkOnceTheProcessHasBeenIdleForMinutes() {
        collectionsWhileIdle(10, HEAP);
        work(1);

        assertThat(collectionsWhileIdle(100, HEAP)).isZero();
        assertThat(collectionsWhileIdle(1_000, HEAP)).isEqualTo(1);
    }

    @Test
    void collectsASmallHeapEveryFiveMinutes() {
        assertThat(collectionsWhileIdle(300, 16 << 20)).isEqualTo(3);
    }
}
