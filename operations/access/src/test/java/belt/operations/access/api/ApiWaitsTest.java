package belt.operations.access.api;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.ClientProblem;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.StopRequest;
import belt.operations.workspace.invocation.Reporter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;

class ApiWaitsTest implements Reporter {

    private final List<String> said = new ArrayList<>();

    @Test
    void theTimeoutStartsAgainWithEachAdvance() throws InterruptedException {
        var polls = new AtomicLong();
        var polling =
                new Polling(Duration.ofMillis(300), this, StopRequest.NEVER)
                        .whileAdvancing(polls::get);
        assertThat(polling.until(() -> polls.incrementAndGet() == 15)).isTrue();
        assertThat(polling.until(() -> false)).isFalse();
    }

    @Test
    void aNodeThatIsNeededIsWaitedForUntilTheTimeoutAndNamed() {
        var waits = new ApiWaits(Duration.ofHours(1), this, StopRequest.NEVER);
        assertThat(waits.of("node1", true, () -> true).goesOn())
                .accepts(Duration.ofSeconds(5), Duration.ofSeconds(10), Duration.ofMinutes(59))
                .rejects(Duration.ofHours(1));
        assertThat(waits.of("node2", false, () -> true).goesOn()).rejects(ApiWaits.STANDSTILL);
        assertThat(waits.of("node3", true, () -> false).goesOn()).rejects(Duration.ofSeconds(10));
        assertThat(said)
                .containsExactly(
                        "waiting for node1: the node is up but has not responded for 10 s");
    }

    @Test
    void aStateIsWaitedForThroughAnElection() throws Exception {
        var looks = new AtomicInteger();
        assertThat(
                        new Polling(Duration.ofMinutes(1), this, StopRequest.NEVER)
                                .until(() -> looks.incrementAndGet() > 1 || electing()))
                .isTrue();
    }

    @Test
    void theTimeoutNamesTheStateAndTheObstacle() {
        var late =
                Assertions.catchThrowableOfType(
                        BeltException.StillRunning.class,
                        () ->
                                new Polling(Duration.ZERO, this, StopRequest.NEVER)
                                        .require(
                                                "node1 votes",
                                                CoreProblem.DEADLINE,
                                                ApiWaitsTest::electing));
        assertThat(late).hasMessage("timed out after 0 s waiting until node1 votes");
        assertThat(late.detail()).contains("no leader");
    }

    private static boolean electing() {
        throw new BeltException.Unreachable(ClientProblem.NO_LEADER, "no leader");
    }

    @Override
    public void say(String text) {
        said.add(text);
    }

    @Override
    public void warn(String text) {
        said.add(text);
    }

    @Override
    public void warnOnce(String text) {
        said.add(text);
    }

    @Override
    public void detail(String text) {}
}
