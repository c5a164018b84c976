package belt.agent.health;

import static org.assertj.core.api.Assertions.assertThat;

import belt.model.NodeCondition;
import belt.model.NodeCondition.Kind;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class CheckRunnerTest {
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private final NodeConditions conditions = new NodeConditions(InstantSource.system());
    private final Queue<Runnable> hanging = new ArrayDeque<>();
    private CheckRunner runner = runner(Kind.STORAGE);
    private String error = "";
    private boolean hangs;
    private boolean doubted = true;
    private boolean outOfThreads;
    private long successes;
    private int probes;

    private CheckRunner runner(Kind kind) {
        return new CheckRunner(
                new WorkCheck(
                        kind, "writing", INTERVAL, () -> doubted, () -> successes, this::probe),
                conditions,
                this::execute);
    }

    private void execute(Runnable attempt) {
        if (outOfThreads) {
            throw new OutOfMemoryError("unable to create native thread");
        } else if (hangs) {
            hanging.add(attempt);
        } else {
            attempt.run();
        }
    }

    private void probe() throws IOException {
        probes++;
        if (!error.isEmpty()) {
            throw new IOException(error);
        }
    }

    private List<String> after(int seconds) {
        return after(seconds, Duration.ZERO);
    }

    private List<String> after(int ticks, Duration delay) {
        for (int i = 0; i < ticks; i++) {
            runner.tick(delay);
        }
        return conditions.current().stream().map(NodeCondition::cause).toList();
    }

    @Test
    void aLastingFailureIsReportedInOneLineAndClearsByItself() {
        error = "Read-only file system\n" + "dump\n".repeat(100);
        assertThat(after(25)).isEmpty();
        assertThat(after(10)).containsExactly("writing failed: Read-only file system");
        error = "";
        doubted = false;
        assertThat(after(12)).isEmpty();
    }

    @Test
    void aRestCountsTowardTheNextProbeAndEndsWithAFailure() {
        error = "Read-only file system";
        assertThat(runner.isResting()).isTrue();
        runner.rest(INTERVAL);

        assertThat(after(2)).isEmpty();
        assertThat(probes).isOne();
        assertThat(runner.isResting()).isFalse();
    }

    @Test
    void failuresThatPassAreNotReported() {
        for (int i = 0; i < 10; i++) {
            error = "restarting";
            assertThat(after(15)).isEmpty();
            error = "";
            assertThat(after(6)).isEmpty();
        }
    }

    @Test
    void aProbeThatHangsIsAFailureAndGetsNoCompany() {
        hangs = true;
        assertThat(after(30)).containsExactly("writing has not finished in 20 s");
        assertThat(after(600)).hasSize(1);
        assertThat(hanging).hasSize(1);
        hangs = false;
        hanging.remove().run();
        assertThat(after(7)).as("a late success proves nothing").hasSize(1);
        assertThat(after(5)).isEmpty();
    }

    @Test
    void aStarvedOrFrozenProcessWaitsLongerButNotForEver() {
        hangs = true;
        after(10);
        assertThat(after(1, Duration.ofHours(1))).isEmpty();
        assertThat(after(35, Duration.ofMillis(200))).isEmpty();
        assertThat(after(200, Duration.ofSeconds(2))).isEmpty();
        assertThat(after(100, Duration.ofSeconds(2))).hasSize(1);
    }

    @Test
    void ticksThatAreOnTimeBetweenLateOnesCountLittle() {
        hangs = true;
        after(10);
        for (int i = 0; i < 30; i++) {
            assertThat(after(1, Duration.ofMillis(500))).isEmpty();
            assertThat(after(3)).isEmpty();
        }
        assertThat(after(30)).hasSize(1);
    }

    @Test
    void realWorkThatSucceedsOverrulesTheProbe() {
        hangs = true;
        for (int i = 0; i < 10; i++) {
            successes++;
            assertThat(after(15)).isEmpty();
        }
        assertThat(after(10)).hasSize(1);
    }

    @Test
    void nothingIsProbedWithoutADoubt() {
        doubted = false;
        after(100);
        assertThat(probes).isZero();
        doubted = true;
        after(2);
        assertThat(probes).isOne();
    }

    @Test
    void aLackOfThreadsIsBlamedOnStartsOnly() {
        outOfThreads = true;
        assertThat(after(60)).isEmpty();
        runner = runner(Kind.TASK_START);
        assertThat(after(40)).singleElement().asString().contains("limit of processes");
        outOfThreads = false;
        assertThat(after(12)).isEmpty();
    }
}
