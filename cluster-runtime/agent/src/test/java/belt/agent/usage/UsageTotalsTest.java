package belt.agent.usage;

import static org.assertj.core.api.Assertions.assertThat;

import belt.agent.task.RunningTask;
import belt.agent.testing.Specs;
import belt.model.ContainerStatus;
import belt.model.ServiceId;
import belt.model.TaskId;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UsageTotalsTest {
    private final Map<RunningTask, CgroupUsage> tasks = new HashMap<>();
    private final UsageTotals totals =
            new UsageTotals(
                    () -> List.copyOf(tasks.keySet()),
                    task -> Optional.ofNullable(tasks.get(task)));

    private static RunningTask task(String id) {
        return new RunningTask(
                new TaskId(id),
                new ServiceId("s1"),
                Specs.service(),
                new ContainerStatus(id, 1, 0),
                Instant.EPOCH);
    }

    @Test
    void processorTimeDoesNotFallWhenATaskEnds() {
        tasks.put(task("a"), new CgroupUsage(100, 10));
        tasks.put(task("b"), new CgroupUsage(50, 20));
        assertThat(totals.read()).containsExactly(Map.entry("web", new CgroupUsage(150, 30)));
        tasks.remove(task("a"));
        tasks.put(task("b"), new CgroupUsage(55, 20));
        assertThat(totals.read()).containsExactly(Map.entry("web", new CgroupUsage(155, 20)));
        tasks.clear();
        assertThat(totals.read()).isEmpty();
    }
}
