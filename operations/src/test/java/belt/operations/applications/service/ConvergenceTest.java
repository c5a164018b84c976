package belt.operations.applications.service;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.TaskSummary;
import belt.model.ServiceSpec;
import belt.model.TaskState;
import belt.model.state.GroupPolicy;
import belt.model.state.GroupStatus;
import belt.operations.Summaries;
import belt.operations.applications.compose.ComposeFiles;
import belt.operations.applications.compose.ProjectConverter;
import belt.operations.applications.compose.ProjectReader;
import belt.operations.applications.compose.SilentEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConvergenceTest {
    @Test
    void theTimeForWhichTheLeaderWatchedAnUpdateIsNotWaitedAgain() {
        Duration monitor = Duration.ofSeconds(5);
        Instant running = Instant.parse("2026-01-01T00:00:00Z");
        assertThat(Convergence.unwatched(monitor, running, running.plusSeconds(5))).isZero();
        assertThat(Convergence.unwatched(monitor, running, running.plusSeconds(60))).isZero();
        assertThat(Convergence.unwatched(monitor, running, running.plusSeconds(2))).hasSeconds(3);
        // A task that was restarted afterward has not been watched at all.
        assertThat(Convergence.unwatched(monitor, running, running.minusSeconds(9)))
                .isEqualTo(monitor);
    }

    @ParameterizedTest
    @CsvSource({
        "'', 6000",
        "'deploy: {restart_policy: {condition: none}}', 6000",
        "'restart: always', 5999"
    })
    void anExitedTaskOfALargeServiceCountsOnlyIfItIsNotReplaced(
            String restart, long started, @TempDir Path folder) throws IOException {
        Files.writeString(
                folder.resolve("compose.yaml"),
                "name: shop\nservices:\n  web:\n    image: hello\n    " + restart + "\n");
        var environment = SilentEnvironment.of(folder, Map.of(), "");
        var files = ComposeFiles.require(ComposeFiles.Request.in(folder), environment);
        var compose = new ProjectReader(files, environment).read(List.of());
        ServiceSpec spec =
                List.copyOf(
                                ProjectConverter.convert("shop", compose, environment)
                                        .services()
                                        .values())
                        .getFirst();
        TaskSummary exited =
                Summaries.task("task", 1, Instant.EPOCH, "shutdown", "complete", Instant.EPOCH, "");
        var running = new TaskSummary.Omitted(TaskState.RUNNING, TaskState.RUNNING, 5_999);
        var sample = new TaskSummary.Sample(List.of(exited), List.of(running));

        assertThat(Convergence.startedSlots(spec, sample)).isEqualTo(started);
    }

    @ParameterizedTest
    @CsvSource({
        "FOREGROUND, false, 0, false",
        "FOREGROUND, true, 35, true",
        "FOREGROUND, true, 60, false",
        "SERVICE, false, 35, true",
        "SERVICE, false, 60, false"
    })
    void pendingTasksWaitForAnAutoscalerThatIsStartingOrPausing(
            GroupPolicy.Controller controller, boolean reported, int seconds, boolean waits) {
        var policy =
                new GroupPolicy(List.of(), controller, "none", 5, Duration.ZERO, Duration.ZERO);
        Instant since = Instant.parse("2026-01-01T00:00:00Z");
        GroupStatus status = reported ? GroupStatus.NONE.at(since) : GroupStatus.NONE;

        assertThat(
                        Convergence.autoscalerMayReact(
                                policy, status, since, since.plusSeconds(seconds)))
                .isEqualTo(waits);
    }
}
