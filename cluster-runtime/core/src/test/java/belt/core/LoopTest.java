package belt.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class LoopTest {
    private static final Duration STEP = Duration.ofSeconds(20);

    private final List<Throwable> logged = new ArrayList<>();
    private final Loop loop = new Loop("sweeper", (_, thrown) -> logged.add(thrown));

    private Optional<Loop.Stall> check() {
        return loop.check(STEP, UnaryOperator.identity());
    }

    private Optional<Loop.Stall> repeat(int times, Loop.Round round) throws InterruptedException {
        Optional<Loop.Stall> last = Optional.empty();
        for (int i = 0; i < times; i++) {
            loop.attempt(round);
            last = check();
        }
        return last;
    }

    private static void noThread() {
        throw new OutOfMemoryError("unable to create native thread");
    }

    @Test
    void survivesTheProcessLimitAndIsReportedWhileItLasts() throws Exception {
        assertThat(repeat(2, LoopTest::noThread)).isEmpty();
        Loop.Stall stall = repeat(2, LoopTest::noThread).orElseThrow();

        assertThat(stall.hangs()).isFalse();
        assertThat(stall.text()).contains("sweeper", "native thread");
        assertThat(logged).hasSize(1);
        assertThat(repeat(1, () -> {})).isEmpty();
    }

    @Test
    void troubleFromOutsideIsNoStall() throws Exception {
        assertThat(
                        repeat(
                                10,
                                () -> {
                                    throw new IOException("No space left on device");
                                }))
                .isEmpty();
        assertThat(logged).hasSize(1);
    }

    @Test
    void oneFailureOfAnIdleLoopIsNoStall() throws Exception {
        assertThat(loop.attempt(LoopTest::noThread)).isFalse();
        for (int i = 0; i < 10; i++) {
            assertThat(check()).isEmpty();
        }
    }

    @Test
    void aRoundThatDoesNotEndIsAStallButLaterOnASlowMachine() throws Exception {
        loop.attempt(() -> {
            for (int i = 0; i < 3; i++) {
                assertThat(check()).isEmpty();
            }
            assertThat(loop.check(STEP, usual -> usual.multipliedBy(2))).isEmpty();
            Loop.Stall stall = check().orElseThrow();
            assertThat(stall.hangs()).isTrue();
            assertThat(stall.text()).startsWith("'sweeper' hangs at ");
            assertThat(loop.check(STEP, usual -> usual.multipliedBy(8))).isPresent();
        });
        assertThat(check()).isEmpty();
    }

    @Test
    void anErrorThatLastsEndsTheThread() {
        assertThatThrownBy(() ->
                        loop.attempt(() -> {
                            throw new NoClassDefFoundError("Broom");
                        }))
                .isInstanceOf(NoClassDefFoundError.class);
    }

    @Test
    void aVitalThreadDiesUnlessItWasAskedToStop() {
        Loop.vital(
                        () -> {
                            throw new IllegalStateException(new InterruptedException());
                        })
                .run();

        assertThatThrownBy(
                        Loop.vital(() -> {
                            throw new IllegalStateException("bug");
                        })
                                ::run)
                .isInstanceOf(Loop.Died.class);
    }
}
