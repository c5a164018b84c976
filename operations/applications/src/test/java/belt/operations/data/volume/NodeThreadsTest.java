package belt.operations.data.volume;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NodeThreadsTest {
    @Test
    void workThatHangsIsNotRepeatedAndDelaysNoOtherNode() throws InterruptedException {
        var other = new CountDownLatch(1);
        var interrupted = new CountDownLatch(1);
        Runnable hanging =
                () -> {
                    try {
                        new CountDownLatch(1).await();
                    } catch (InterruptedException _) {
                        interrupted.countDown();
                    }
                };
        try (var threads = new NodeThreads()) {
            assertThat(threads.start("db1", hanging)).isTrue();
            assertThat(threads.start("db1", hanging)).isFalse();
            assertThat(threads.start("db2", other::countDown)).isTrue();
            assertThat(other.await(1, TimeUnit.MINUTES)).isTrue();
        }
        assertThat(interrupted.await(1, TimeUnit.MINUTES)).isTrue();
    }
}
