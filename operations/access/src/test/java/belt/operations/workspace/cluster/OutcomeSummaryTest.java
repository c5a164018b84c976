package belt.operations.workspace.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.Outcome;
import belt.provision.ssh.connect.SshProblem;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OutcomeSummaryTest {
    private static Outcome<String> failed(String node, String message) {
        return new Outcome.Failed<>(
                node, new BeltException.Unreachable(SshProblem.NO_ANSWER, message));
    }

    @Test
    void tellsTheSameFailureOfManyNodesOnce() {
        List<Outcome<String>> outcomes =
                List.of(
                        new Outcome.Done<>("w1", "fine"),
                        failed("w2", "w2 (root@192.0.2.2:22) does not answer: Connection refused"),
                        failed("w3", "w3 (root@192.0.2.3:22) does not answer: Connection refused"),
                        failed("w4", "w4 (root@192.0.2.4:22): the connection broke"),
                        failed("w5", "w5: the connection broke"),
                        failed("w6", "192.0.2.6:2376: connection refused"),
                        failed("w7", "[2001:db8::7]:2376: connection refused"));

        var problem =
                catchThrowableOfType(
                        BeltException.PartlyFailed.class,
                        () -> OutcomeSummary.require(outcomes, "are not ready"));

        assertThat(problem).hasMessage("6 of 7 nodes are not ready");
        assertThat(problem.code()).isEqualTo(CoreProblem.NODES_FAILED);
        assertThat(problem.nodesByReason())
                .isEqualTo(
                        Map.of(
                                "does not answer: Connection refused",
                                List.of("w2", "w3"),
                                "the connection broke",
                                List.of("w4", "w5"),
                                "port 2376: connection refused",
                                List.of("w6", "w7")));
    }
}
