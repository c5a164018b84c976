package belt.control.wait;

import static org.assertj.core.api.Assertions.assertThat;

import belt.control.Specs;
import belt.control.SteppedCluster;
import belt.model.Availability;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.deploy.Expectation;
import belt.model.deploy.Report;
import belt.model.deploy.TimeLimit;
import belt.model.state.GroupPolicy;
import belt.model.state.GroupStatus;
import belt.store.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WaitTest {
    private final SteppedCluster cluster = new SteppedCluster();
    private final NodeId node = cluster.join(Specs.node("node1")).id();
    private int seconds;

    WaitTest() {
        cluster.lead();
    }

    private Wait begin(Expectation.Goal goal, boolean changed) {
        return new Wait(
                cluster.store,
                cluster.clock,
                List.of(new Expectation("web", goal, changed)),
                new TimeLimit(Duration.ofMinutes(5), true),
                new Lines());
    }

    /// @return the failure's message; empty after a success
    private String finish(Wait wait) {
        for (seconds = 0; ; seconds++) {
            Report report = wait.report();
            if (report.hasEnded()) {
                return report.failure() == null
                        ? ""
                        : report.failure().message() + " / " + report.failure().detail();
            }
            cluster.pass(Duration.ofSeconds(1));
        }
    }

    private ServiceId create(String image) {
        return cluster.create(Specs.withImage(Specs.replicated("web", 1), image));
    }

    @Test
    void newTasksAreMonitoredOnce() {
        ServiceId web = create("web:1");
        assertThat(finish(begin(Expectation.Goal.CONVERGED, true))).isEmpty();
        assertThat(seconds).isEqualTo(6);

        assertThat(finish(begin(Expectation.Goal.CONVERGED, false))).isEmpty();
        assertThat(seconds).isZero();

        cluster.update(web, Specs.withImage(cluster.service(web).spec(), "web:2"));
        assertThat(finish(begin(Expectation.Goal.CONVERGED, true))).isEmpty();
        assertThat(seconds).isBetween(5, 7);
    }

    @Test
    void threeFailuresEndTheWait() {
        cluster.missingImages.add("web:1");
        create("web:1");

        assertThat(finish(begin(Expectation.Goal.CONVERGED, true)))
                .isEqualTo(
                        "web is not running: it keeps being rejected: No such image: web:1 / 3 attempts on node1");
    }

    @Test
    void whatFailedBeforeDoesNotCount() {
        cluster.missingImages.add("web:1");
        create("web:1");
        cluster.pass(Duration.ofSeconds(31));
        Wait wait = begin(Expectation.Goal.UP, true);
        assertThat(wait.isOver()).isFalse();

        cluster.missingImages.clear();

        assertThat(finish(wait)).isEmpty();
    }

    @Test
    void differentErrorsAreWaitedForLonger() {
        ServiceId web = create("web:1");
        Wait wait = begin(Expectation.Goal.HEALTHY, true);
        cluster.alive.clear();
        int failures = 0;
        while (!wait.report().hasEnded()) {
            cluster.pass(Duration.ofSeconds(6));
            Task task =
                    cluster.tasks(web).stream()
                            .filter(each -> !each.state().terminal())
                            .findFirst()
                            .orElseThrow();
            cluster.propose(
                    new Action.ReportTasks(
                            List.of(
                                    new Action.TaskReport(
                                            task.number(),
                                            TaskState.FAILED,
                                            cluster.clock.instant(),
                                            "",
                                            "error " + ++failures,
                                            null,
                                            List.of()))));
            cluster.settle();
        }

        assertThat(failures).isEqualTo(10);
    }

    @Test
    void aTaskThatFindsNoNodeIsWaitedForAWhile() {
        cluster.availability(node, Availability.DRAIN);
        create("web:1");

        assertThat(finish(begin(Expectation.Goal.CONVERGED, true)))
                .startsWith("web is not running: it cannot start: no suitable node");
        assertThat(seconds).isBetween(10, 12);
    }

    @Test
    void theTimeForWhichTheUpdaterWatchedIsNotWaitedAgain() {
        Duration monitor = Duration.ofSeconds(5);
        Instant running = Instant.parse("2026-01-01T00:00:00Z");

        assertThat(ServiceWait.unwatched(monitor, running, running.plusSeconds(60))).isZero();
        assertThat(ServiceWait.unwatched(monitor, running, running.plusSeconds(2))).hasSeconds(3);
        // A task that was restarted afterward has not been watched at all.
        assertThat(ServiceWait.unwatched(monitor, running, running.minusSeconds(9)))
                .isEqualTo(monitor);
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
            GroupPolicy.Controller controller, boolean reported, int after, boolean waits) {
        var policy =
                new GroupPolicy(List.of(), controller, "none", 5, Duration.ZERO, Duration.ZERO);
        Instant since = Instant.parse("2026-01-01T00:00:00Z");
        GroupStatus status = reported ? GroupStatus.NONE.at(since) : GroupStatus.NONE;

        assertThat(ServiceWait.autoscalerMayReact(policy, status, since, since.plusSeconds(after)))
                .isEqualTo(waits);
    }
}
