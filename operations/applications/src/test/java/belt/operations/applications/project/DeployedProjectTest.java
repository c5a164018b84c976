package belt.operations.applications.project;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.TaskSummary;
import belt.operations.Summaries;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class DeployedProjectTest {
    private static TaskSummary task(String desired, String state) {
        return Summaries.task("t", 1, Instant.EPOCH, desired, state, Instant.EPOCH, "");
    }

    @Test
    void aCrashedTaskHasNotExitedUntilTheLeaderHasDecidedAgainstARestart() {
        assertThat(DeployedProject.staysExited(task("running", "failed"))).isFalse();
        assertThat(DeployedProject.staysExited(task("shutdown", "failed"))).isTrue();
        assertThat(DeployedProject.staysExited(task("shutdown", "running"))).isFalse();
    }

    @Test
    void aJobsTaskIsRetriedUnlessItHasCompleted() {
        assertThat(DeployedProject.staysExited(task("complete", "failed"))).isFalse();
        assertThat(DeployedProject.staysExited(task("complete", "complete"))).isTrue();
    }
}
