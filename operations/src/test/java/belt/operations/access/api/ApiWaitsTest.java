package belt.operations.access.api;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.ClientProblem;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.StopRequest;
import belt.operations.applications.compose.SilentEnvironment;
import belt.operations.workspace.invocation.CommandSession;
import belt.operations.workspace.invocation.Connections;
import belt.operations.workspace.invocation.Invocation;
import belt.operations.workspace.invocation.Limits;
import belt.operations.workspace.invocation.Prompt;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.Access;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApiWaitsTest implements Reporter {
    @TempDir private Path folder;
    private final List<String> said = new ArrayList<>();

    private Invocation within(Duration timeout) {
        var nobody =
                (Prompt)
                        Proxy.newProxyInstance(
                                Prompt.class.getClassLoader(),
                                new Class<?>[] {Prompt.class},
                                (_, _, _) -> {
                                    throw new AssertionError("a wait asks nothing");
                                });
        return new CommandSession(
                SilentEnvironment.of(folder, Map.of(), ""),
                this,
                nobody,
                StopRequest.NEVER,
                Access.READ_WRITE,
                new Limits(1, timeout, 1, 0, null),
                new Invocation.Selection(Optional.empty(), List.of()),
                false,
                List.of(),
                new Connections());
    }

    @Test
    void aNodeThatIsNeededIsWaitedForUntilTheTimeoutAndNamed() {
        var waits = new ApiWaits(within(Duration.ofHours(1)));
        assertThat(waits.of("node1", true, () -> true).goesOn())
                .accepts(Duration.ofSeconds(5), Duration.ofSeconds(10), Duration.ofMinutes(59))
                .rejects(Duration.ofHours(1));
        assertThat(waits.of("node2", false, () -> true).goesOn()).rejects(ApiWaits.STANDSTILL);
        assertThat(waits.of("node3", true, () -> false).goesOn()).rejects(Duration.ofSeconds(10));
        assertThat(said)
                .containsExactly("waiting for node1: it is up, but has not answered for 10 s");
    }

    @Test
    void aStateIsWaitedForThroughAnElection() throws Exception {
        var looks = new AtomicInteger();
        assertThat(
                        new Polling(within(Duration.ofMinutes(1)))
                                .until(() -> looks.incrementAndGet() > 1 || electing()))
                .isTrue();
    }

    @Test
    void theTimeoutNamesTheStateAndTheObstacle() {
        var late =
                Assertions.catchThrowableOfType(
                        BeltException.StillRunning.class,
                        () ->
                                new Polling(within(Duration.ZERO))
                                        .require(
                                                "node1 votes",
                                                CoreProblem.DEADLINE,
                                                ApiWaitsTest::electing));
        assertThat(late).hasMessage("waited 0 s until node1 votes");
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
