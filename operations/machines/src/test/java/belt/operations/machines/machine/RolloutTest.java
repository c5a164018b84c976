package belt.operations.machines.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.StopRequest;
import belt.operations.workspace.invocation.FailLimit;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RolloutTest {
    private final List<List<Integer>> waves = new ArrayList<>();

    /// Works on nodes 1 to `count`; those from `bad` on fail.
    private List<Boolean> run(Rollout rollout, int count, int bad) throws InterruptedException {
        List<Integer> nodes = IntStream.rangeClosed(1, count).boxed().toList();
        return rollout.run(
                List.of(nodes),
                some -> {
                    waves.add(List.copyOf(some));
                    return some.stream().map(node -> node < bad).toList();
                },
                good -> !good);
    }

    private static Rollout rollout(int canary, @Nullable String limit, boolean careful) {
        return new Rollout(
                canary,
                3,
                limit == null ? null : FailLimit.parse(limit),
                careful,
                StopRequest.NEVER);
    }

    @Test
    void allGoTogetherUnlessToldOtherwise() throws InterruptedException {
        assertThat(run(rollout(0, null, true), 5, 1)).hasSize(5);
        assertThat(waves).hasSize(1);
    }

    @Test
    void aCanaryThatFailsEndsIt() throws InterruptedException {
        assertThat(run(rollout(2, "100%", false), 9, 2)).containsExactly(true, false);
    }

    @Test
    void noMoreAreBegunOnceTooManyHaveFailed() throws InterruptedException {
        run(rollout(1, "20%", true), 10, 3);
        assertThat(waves).containsExactly(List.of(1), List.of(2, 3, 4), List.of(5, 6, 7));
    }

    @Test
    void aManagerThatFailsEndsItWhateverTheLimit() throws InterruptedException {
        List<Integer> tried =
                rollout(0, "100%", true)
                        .run(
                                List.of(List.of(1, 2), List.of(3), List.of(4)),
                                some -> some,
                                n -> n > 1);
        assertThat(tried).containsExactly(1, 2, 3);
    }

    @Test
    void everyNodeIsWorkedOnOnceAndInOrderAndFailuresStayNearTheLimit()
            throws InterruptedException {
        for (long seed = 0; seed < 300; seed++) {
            var random = new Random(seed);
            int count = 1 + random.nextInt(40);
            int bad = 1 + random.nextInt(count + 1);
            int limit = random.nextInt(10);
            waves.clear();
            int tried =
                    run(rollout(random.nextInt(4), "" + limit, random.nextBoolean()), count, bad)
                            .size();
            assertThat(waves.stream().flatMap(List::stream))
                    .as("seed %d", seed)
                    .containsExactlyElementsOf(IntStream.rangeClosed(1, tried).boxed().toList());
            int failures = Math.max(0, tried - bad + 1);
            assertThat(failures).as("seed %d", seed).isLessThanOrEqualTo(limit + 3);
            assertThat(tried == count || failures > 0).as("seed %d", seed).isTrue();
        }
    }

    @Test
    void aLimitIsANumberOrAPart() {
        assertThat(FailLimit.parse("5%").of(500)).isEqualTo(25);
        assertThat(FailLimit.parse("3").of(500)).isEqualTo(3);
        for (String wrong : List.of("", "-1", "101%", "x", "5.5")) {
            assertThatThrownBy(() -> FailLimit.parse(wrong))
                    .isInstanceOf(BeltException.InvalidInput.class);
        }
    }
}
