package belt.operations.membership.rolling;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import belt.core.BeltException;
import belt.core.StopRequest;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReconnectTrialTest {
    @Test
    void failsOnlyForANodeThatHasLostItsSession() throws InterruptedException {
        var missing = new HashSet<>(Set.of("1"));
        var trial = new ReconnectTrial(() -> Set.copyOf(missing), StopRequest.NEVER, Duration.ZERO);
        trial.expect(Map.of("absent", "1", "back", "2", "lost", "3"));
        missing.add("3");

        assertThatThrownBy(() -> trial.await("lost", false))
                .isInstanceOf(BeltException.OperationFailed.class)
                .hasMessageContaining("did not reconnect");
        trial.await("absent", false);
        trial.await("back", false);
    }

    @Test
    void failsForANodeThatAnInterruptedUpgradeLeftDisconnected() throws InterruptedException {
        var trial = new ReconnectTrial(() -> Set.of("1"), StopRequest.NEVER, Duration.ZERO);
        trial.expect(Map.of("absent", "1"));

        assertThatThrownBy(() -> trial.await("absent", true))
                .isInstanceOf(BeltException.OperationFailed.class);
    }
}
