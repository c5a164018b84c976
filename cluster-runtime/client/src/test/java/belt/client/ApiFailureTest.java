package belt.client;

import static org.assertj.core.api.Assertions.assertThat;

import belt.core.BeltException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ApiFailureTest {
    @Test
    void aMissingRouteAsksForAnUpgrade() {
        BeltException problem =
                ApiFailure.of(
                        404,
                        "{\"message\":\"page not found\"}".getBytes(StandardCharsets.UTF_8),
                        "node1");

        assertThat(problem)
                .hasMessage("node1 does not support this request: upgrade the cluster first");
        assertThat(problem.remedy()).contains("belt upgrade");
    }

    private static ClientProblem problem(int status, String text) {
        byte[] body = "{\"message\":\"%s\"}".formatted(text).getBytes(StandardCharsets.UTF_8);
        BeltException problem = ApiFailure.of(status, body, "node1");
        assertThat(problem)
                .hasMessageEndingWith(text.replaceFirst(".* desc = ", ""))
                .hasMessageNotContaining("rpc error");
        return (ClientProblem) problem.code();
    }

    @Test
    void aPausedContainerIsNotReportedAsANameConflict() {
        byte[] body =
                "Container 1a is paused, unpause the container before exec"
                        .getBytes(StandardCharsets.UTF_8);

        assertThat(ApiFailure.of(409, body, "node1").remedy()).contains("belt volume ls");
    }

    @Test
    void otherConflictsKeepTheirReleasedCode() {
        ClientProblem problem = problem(409, "remove data: volume is in use");

        assertThat(problem.id()).isEqualTo("api.exists-already");
        assertThat(problem.fix()).startsWith("Resolve the conflict");
    }

    /// 503 means that a node is not a manager or that there is no leader; older nodes report the latter with 500.
    @Test
    void aMissingLeaderIsToldFromAWorker() {
        String silent = "rpc error: code = Unavailable desc = the leader at 10.0.0.1 is silent";
        assertThat(problem(503, silent)).isEqualTo(ClientProblem.NO_LEADER);
        assertThat(problem(500, silent)).isEqualTo(ClientProblem.NO_LEADER);
        assertThat(problem(500, "The swarm does not have a leader."))
                .isEqualTo(ClientProblem.NO_LEADER);
        assertThat(
                        problem(
                                500,
                                "manager a is no longer the leader; the outcome of the change is unknown"))
                .isEqualTo(ClientProblem.NO_LEADER);
        assertThat(problem(503, "This node is not a swarm manager."))
                .isEqualTo(ClientProblem.UNAVAILABLE);
        assertThat(problem(500, "disk full")).isEqualTo(ClientProblem.FAILED);
    }

    /// Retrying helps after a version conflict, but never if a name is taken.
    @Test
    void aTakenNameIsToldFromALostRace() {
        String lost = "rpc error: code = Unknown desc = update out of sequence";
        assertThat(problem(500, lost)).isEqualTo(ClientProblem.CONFLICT);
        assertThat(problem(409, lost)).isEqualTo(ClientProblem.CONFLICT);
        assertThat(problem(409, "service web already exists")).isEqualTo(ClientProblem.EXISTS);
    }
}
