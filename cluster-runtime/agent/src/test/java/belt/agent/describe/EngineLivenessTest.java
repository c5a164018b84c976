package belt.agent.describe;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.BeltException;
import belt.engine.ContainerProcesses;
import belt.engine.EngineProblem;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class EngineLivenessTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private boolean runs = true;
    private Duration now = Duration.ZERO;
    private final ContainerProcesses containers = new ContainerProcesses();
    private final EngineLiveness heartbeat =
            new EngineLiveness(this::ping, containers, () -> now.toNanos());

    private void ping() {
        if (!runs) {
            throw new BeltException.Unreachable(EngineProblem.UNREACHABLE, "it does not answer");
        }
    }

    private String askAfter(int seconds) throws InterruptedException {
        now = now.plusSeconds(seconds);
        return heartbeat.ask(TIMEOUT);
    }

    @Test
    void aRestartIsNoDeath() throws InterruptedException {
        assertThat(askAfter(0)).isEmpty();
        runs = false;
        assertThat(askAfter(5)).isEmpty();
        assertThat(heartbeat.answers()).isFalse();
        assertThat(askAfter(14)).isEmpty();
        runs = true;
        assertThat(askAfter(5)).isEmpty();
        assertThat(heartbeat.answers()).isTrue();
        runs = false;
        assertThat(askAfter(5)).as("the time counts anew").isEmpty();
    }

    @Test
    void countsAsDeadAfterTheTimeOfANodeThatIsDownUntilItAnswers() throws InterruptedException {
        runs = false;
        assertThat(askAfter(0)).isEmpty();
        assertThat(askAfter(10)).isEmpty();
        assertThat(askAfter(5)).isEqualTo("it does not answer");
        assertThat(askAfter(5)).isEqualTo("it does not answer");
        runs = true;
        assertThat(askAfter(5)).isEmpty();
    }

    @Test
    void twoPingsFarApartAreNoDeath() throws InterruptedException {
        runs = false;
        assertThat(askAfter(0)).isEmpty();
        assertThat(askAfter(40)).isEmpty();
        assertThat(askAfter(5)).isEqualTo("it does not answer");
    }

    @Test
    void aSilentEngineIsDeadOnlyOnceAContainerHasEnded() throws Exception {
        Process earlier = new ProcessBuilder("cat").start();
        Process web = new ProcessBuilder("cat").start();
        try {
            containers.note("earlier", earlier.pid());
            containers.note("web", web.pid());
            containers.note("db", ProcessHandle.current().pid());
            earlier.destroyForcibly().waitFor();
            assertThat(askAfter(0)).isEmpty();
            runs = false;
            for (int ping = 0; ping < 5; ping++) {
                assertThat(askAfter(60)).isEmpty();
            }
        } finally {
            web.destroyForcibly().waitFor();
        }
        assertThat(askAfter(5)).isEqualTo("it does not answer");
    }
}
