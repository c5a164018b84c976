package belt.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.Deadline;
import belt.model.DiskOrder;
import belt.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SlowOrdersTest {
    private final SlowOrders orders = new SlowOrders();

    private static DiskOrder order(String id) {
        return new DiskOrder(
                id,
                new NodeId("node"),
                DiskOrder.Kind.RESTAGE,
                "data",
                null,
                "copy",
                List.of(),
                false,
                "");
    }

    private boolean finish(String id, SlowOrders.Work work) throws InterruptedException {
        return Deadline.in(Duration.ofSeconds(30))
                .await(Duration.ofMillis(10), () -> orders.advance(order(id), work));
    }

    @Test
    void theOrdersOfAVolumeRunOnceAndInTurn() throws InterruptedException {
        var starts = new AtomicInteger();
        var released = new CountDownLatch(1);
        SlowOrders.Work work =
                () -> {
                    starts.incrementAndGet();
                    released.await();
                };
        assertThat(orders.advance(order("1"), work)).isFalse();
        assertThat(orders.advance(order("2"), work)).isFalse();
        assertThat(orders.isBusy("data")).isTrue();
        released.countDown();

        assertThat(finish("1", work)).isTrue();
        assertThat(starts).hasValue(1);
        assertThat(finish("2", work)).isTrue();
        assertThat(starts).hasValue(2);
    }

    @Test
    void workThatHasFailedCanBeRepeated() throws InterruptedException {
        assertThatThrownBy(() ->
                        finish(
                                "1",
                                () -> {
                                    throw VolumeStorage.conflict("the disk is full");
                                }))
                .hasMessage("the disk is full");
        assertThat(finish("1", () -> {})).isTrue();
    }
}
