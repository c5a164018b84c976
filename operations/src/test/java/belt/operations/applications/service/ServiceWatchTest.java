package belt.operations.applications.service;

import static org.assertj.core.api.Assertions.assertThat;

import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.core.json.JsonObject;
import belt.model.ServiceSpec;
import belt.model.TaskStatus;
import belt.model.health.ServiceCause;
import belt.model.health.ServiceVerdict;
import belt.operations.Summaries;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceWatchTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final ServiceWatch watch = new ServiceWatch();
    private final List<TaskSummary> tasks = new ArrayList<>();
    private int second;
    private ServiceVerdict verdict = ServiceVerdict.HEALTHY;

    private void task(int slot, String state, String desired, String error) {
        tasks.add(
                Summaries.task(
                        "task" + tasks.size(),
                        slot,
                        START.plusSeconds(tasks.size()),
                        desired,
                        state,
                        START.plusSeconds(tasks.size()),
                        error));
    }

    private String look() {
        second++;
        long replicas = tasks.stream().map(TaskSummary::slot).distinct().count();
        var service =
                new ServiceSummary(
                        "s",
                        1,
                        "s",
                        "replicated",
                        "hello",
                        0,
                        replicas,
                        List.of(),
                        ServiceSpec.ofImage("s", "hello"),
                        JsonObject.empty());
        var current = ServiceTasks.of(service, new TaskSummary.Sample(tasks, List.of()));
        Instant now = START.plusSeconds(second);
        verdict = watch.observe(current, now);
        return watch.findLasting(current, verdict, now)
                .map(finding -> finding.text("it") + " (" + watch.attempts(finding).size() + ")")
                .orElse("");
    }

    @Test
    void threeFailuresInARowAreEnough() {
        task(1, "preparing", "running", "");
        assertThat(look()).isEmpty();
        String error = "container 0123456789abcd%d: port is already allocated";
        task(1, "failed", "shutdown", error.formatted(1));
        task(1, "failed", "shutdown", error.formatted(2));
        task(1, "ready", "ready", "");
        assertThat(look()).isEmpty();
        task(1, "failed", "shutdown", error.formatted(3));
        task(1, "ready", "ready", "");
        assertThat(look()).isEqualTo("it keeps restarting: " + error.formatted(3) + " (3)");
    }

    @Test
    void anotherSlotThatIsStartingIsWaitedFor() {
        assertThat(look()).isEmpty();
        crash(3);
        task(1, "ready", "ready", "");
        task(2, "preparing", "running", "");
        assertThat(look()).isEmpty();
        tasks.removeLast();
        task(2, "running", "running", "");
        assertThat(look()).isEqualTo("it keeps restarting: a (3)");
    }

    @Test
    void aDifferentErrorIsWaitedFor() {
        look();
        task(1, "rejected", "shutdown", "registry timeout");
        crash(2);
        task(1, "ready", "ready", "");
        assertThat(look()).isEmpty();
        tasks.removeLast();
        crash(1);
        task(1, "ready", "ready", "");
        assertThat(look()).isEqualTo("it keeps restarting: a (3)");
    }

    @Test
    void errorsThatKeepChangingEndTheWaitToo() {
        look();
        for (int i = 1; i <= 10; i++) {
            task(1, "failed", "ready", "error " + i);
            assertThat(look()).isEqualTo(i < 10 ? "" : "it keeps restarting: error 10 (10)");
        }
    }

    private void crash(int times) {
        for (int i = 0; i < times; i++) {
            task(1, "failed", "shutdown", "a");
        }
    }

    @Test
    void aLoopEndsOnlyWhenTheNextFailureIsOverdue() {
        crash(3);
        task(1, "running", "running", "");
        second = 5;
        look();
        assertThat(verdict.cause()).isEqualTo(ServiceCause.CRASH_LOOP);
        look();
        assertThat(verdict.cause()).isEqualTo(ServiceCause.RESTARTED);
        second += 30;
        look();
        assertThat(verdict).isEqualTo(ServiceVerdict.HEALTHY);
    }

    @Test
    void aLoopIsFoundDespiteRemovedTasksAndAWrongClock() {
        second = 3_600;
        look();
        for (int i = 1; i <= 3; i++) {
            Instant at = START.plusSeconds(i);
            tasks.clear();
            tasks.add(Summaries.task("task" + i, 1, at, "ready", "rejected", at, "no image"));
            assertThat(look()).isEqualTo(i < 3 ? "" : "it keeps being rejected: no image (3)");
        }
    }

    @Test
    void whatFailedBeforeDoesNotCount() {
        for (int i = 0; i < 5; i++) {
            task(1, "rejected", "shutdown", "No such image: hello");
        }
        task(1, "ready", "ready", "");
        assertThat(look()).isEmpty();
        assertThat(look()).isEmpty();
    }

    @Test
    void aTaskThatFindsNoNodeIsWaitedForAWhile() {
        task(1, "pending", "running", "no suitable node (scheduling constraints not satisfied)");
        for (int i = 0; i < 10; i++) {
            assertThat(look()).isEmpty();
        }
        assertThat(look()).startsWith("it cannot start: no suitable node");
    }

    @Test
    void aTaskOnADownNodeIsWaitedForAWhile() {
        task(1, "running", "running", TaskStatus.NODE_DOWN);
        for (int i = 0; i < 10; i++) {
            assertThat(look()).isEmpty();
        }
        assertThat(look()).isEqualTo("its node is down (0)");
    }

    @Test
    void aTaskThatIsNotStartedAgainIsTheEnd() {
        task(1, "running", "running", "");
        assertThat(look()).isEmpty();
        tasks.clear();
        task(1, "complete", "shutdown", "");
        for (int i = 0; i < 10; i++) {
            assertThat(look()).isEmpty();
        }
        assertThat(look())
                .isEqualTo("its restart policy allows no further attempt: the process exited (1)");
    }
}
