package belt.agent.health;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OverlayProbeTest {
    private static OverlayProbe probe(String... silent) {
        return new OverlayProbe(
                () -> Set.of(silent),
                target -> {
                    throw target.getHostString().startsWith("dead")
                            ? new SocketTimeoutException("Connect timed out")
                            : new ConnectException("Connection refused");
                });
    }

    @Test
    void theFaultIsHereIfTwoMachinesRespondWithoutTheirTasks() {
        assertThatThrownBy(probe("a", "b", "dead")::run).hasMessageStartingWith("a and b respond");
    }

    @Test
    void deadMachinesAndASinglePeerProveNothing() {
        assertThatCode(probe("dead1", "dead2", "a")::run).doesNotThrowAnyException();
        assertThatCode(probe("a")::run).doesNotThrowAnyException();
        assertThatCode(probe()::run).doesNotThrowAnyException();
    }
}
