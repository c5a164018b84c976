package belt.agent.usage;

import belt.agent.task.RunningTask;
import belt.model.TaskId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/// What the tasks of each service use on this node, for its metrics. Processor time does not fall when one of the tasks ends.
/// The monitor guards both maps.
public final class UsageTotals {
    private final Supplier<List<RunningTask>> tasks;
    private final TaskMeter meter;
    private Map<TaskId, Long> counted = Map.of();
    private SortedMap<String, CgroupUsage> totals = new TreeMap<>();

    public UsageTotals(Supplier<List<RunningTask>> tasks, TaskMeter meter) {
        this.tasks = tasks;
        this.meter = meter;
    }

    /// By the names of the services that have running tasks here.
    public synchronized SortedMap<String, CgroupUsage> read() {
        var nowCounted = new HashMap<TaskId, Long>();
        var now = new TreeMap<String, CgroupUsage>();
        for (RunningTask task : tasks.get()) {
            long before = counted.getOrDefault(task.id(), 0L);
            nowCounted.put(task.id(), before);
            meter.read(task)
                    .ifPresent(usage -> {
                        CgroupUsage last = totals.get(task.serviceName());
                        CgroupUsage sum =
                                now.getOrDefault(
                                        task.serviceName(),
                                        new CgroupUsage(last == null ? 0 : last.cpuNanos(), 0));
                        nowCounted.put(task.id(), usage.cpuNanos());
                        now.put(
                                task.serviceName(),
                                new CgroupUsage(
                                        sum.cpuNanos() + Math.max(0, usage.cpuNanos() - before),
                                        sum.memoryBytes() + usage.memoryBytes()));
                    });
        }
        counted = nowCounted;
        totals = now;
        return Collections.unmodifiableSortedMap(now);
    }
}
