package belt.operations.machines.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.StopRequest;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ReconnectTrialTest {
    @Test
    void failsOnlyForANodeThatHasLostItsSession() throws InterruptedException {
        var missing = new HashSet<>(Set.of("1"));
        var trial =
                new ReconnectTrial(
                        () -> Map.of("absent", "1", "back", "2", "lost", "3"),
                        () -> Set.copyOf(missing),
                        StopRequest.NEVER,
                        Duration.ZERO);
        trial.prepare();
        missing.add("3");

        assertThatThrownBy(() -> trial.await("lost", false))
                .isInstanceOf(BeltException.OperationFailed.class)
                .hasMessageContaining("did not reconnect");
        trial.await("absent", false);
        trial.await("back", false);
    }

    @Test
    void failsForANodeThatAnInterruptedUpgradeLeftDisconnected() throws InterruptedException {
        var trial =
                new ReconnectTrial(
                        () -> Map.of("absent", "1"),
                        () -> Set.of("1"),
                        StopRequest.NEVER,
                        Duration.ZERO);
        trial.prepare();

        assertThatThrownBy(() -> trial.await("absent", true))
                .isInstanceOf(BeltException.OperationFailed.class);
    }

    @Test
    void anElectionBeforeTheRestartDoesNotSkipTheTrial() throws InterruptedException {
        var electing = new AtomicBoolean(true);
        var trial =
                new ReconnectTrial(
                        () -> {
                            if (electing.getAndSet(false)) {
                                throw new BeltException.Unreachable(
                                        CoreProblem.DEADLINE, "no leader");
                            }
                            return Map.of("lost", "1");
                        },
                        () -> Set.of("1"),
                        StopRequest.NEVER,
                        Duration.ZERO);
        trial.prepare();

        assertThatThrownBy(() -> trial.await("lost", false))
                .hasMessageContaining("did not reconnect");
    }

    @Test
    void anInterruptedTrialStaysOpenWithoutALeader() throws InterruptedException {
        var trial =
                new ReconnectTrial(
                        () -> {
                            throw new BeltException.Unreachable(CoreProblem.DEADLINE, "no leader");
                        },
                        Set::of,
                        StopRequest.NEVER,
                        Duration.ZERO);
        trial.prepare();

        assertThat(trial.await("worker", true)).isFalse();
        assertThat(trial.await("worker", false)).isTrue();
    }
}
