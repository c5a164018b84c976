package belt.control.wait;

import belt.model.Service;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskSpec;
import belt.model.TaskState;
import belt.model.health.ServiceCause;
import belt.model.health.ServiceFacts;
import belt.model.health.ServiceVerdict;
import belt.model.health.SlotFailures;
import belt.model.health.TaskHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Follows the verdict on one service from the moment at which a wait begins. It remembers ended tasks, because the reaper removes them.
/// Not thread-safe.
final class ServiceWatch {
    /// How long a cause other than a loop may take to clear. A node may be joining, for example.
    private static final Duration BLOCKED_TIMEOUT = Duration.ofSeconds(10);

    /// How many failures of one slot are waited for if their errors differ.
    private static final int MAX_FAILURES = 10;

    /// The ids of tasks, containers and endpoints, which make equal errors look different.
    private static final Pattern ID = Pattern.compile("\\b([0-9a-f]{12,64}|[0-9a-z]{25})\\b");

    private static final Comparator<Task> OLDEST_FIRST =
            Comparator.comparing(task -> task.meta().createdAt());

    private final Map<TaskId, Task> ended = new HashMap<>();

    /// The tasks that had ended before the first look. The change that is waited for may have fixed their cause.
    private final Set<TaskId> endedBefore = new HashSet<>();

    private @Nullable TaskSpec spec;
    private @Nullable Instant blockedSince;

    ServiceVerdict observe(ServiceTasks current, Instant now) {
        Service service = current.service();
        boolean first = !service.spec().task().equals(spec);
        spec = service.spec().task();
        ended.values()
                .removeIf(
                        task -> first || !current.bySlot().containsKey(ServiceTasks.slotOf(task)));
        for (Task task : current.all()) {
            if (hasEnded(task) && ended.put(task.id(), task) == null && first) {
                endedBefore.add(task.id());
            }
        }
        Set<String> failing =
                ended.values().stream().map(ServiceTasks::slotOf).collect(Collectors.toSet());
        var history = new TaskHistory();
        Stream.concat(
                        ended.values().stream(),
                        current.all().stream()
                                .filter(task -> !hasEnded(task))
                                .filter(task ->
                                        task.state() != TaskState.RUNNING
                                                || failing.contains(ServiceTasks.slotOf(task))))
                .filter(task -> task.desired() != TaskState.REMOVE)
                .sorted(OLDEST_FIRST)
                .forEach(task -> history.add(service.spec(), task));
        ServiceFacts.Counts counts = current.counts();
        return new ServiceFacts(
                        service.spec(),
                        service.jobIteration(),
                        service.updateStatus(),
                        current.wanted() < 0 ? 1 : current.wanted() - current.completed(),
                        counts,
                        current.bySlot().values().stream()
                                .anyMatch(task ->
                                        task.state() == TaskState.SHUTDOWN
                                                || (task.desired() == TaskState.SHUTDOWN
                                                        && !hasEnded(task))),
                        history.pendingReason(counts.pending()),
                        history.failures(service.spec(), now, _ -> false),
                        history.unhealthy())
                .verdict(now);
    }

    /// The finding for which the wait should end: it has lasted, and no other task is still on its way.
    ///
    /// @param verdict the result of {@link #observe} for the same tasks
    Optional<ServiceVerdict.Finding> findLasting(
            ServiceTasks current, ServiceVerdict verdict, Instant now) {
        Map<String, List<Task>> failures =
                ended.values().stream()
                        .filter(task -> !endedBefore.contains(task.id()))
                        .sorted(OLDEST_FIRST.reversed())
                        .collect(Collectors.groupingBy(ServiceTasks::slotOf));
        List<Task> underWay = current.underWay();
        boolean blocked =
                underWay.stream()
                        .allMatch(task ->
                                task.status().unhealthy()
                                        || isStuck(
                                                failures.getOrDefault(
                                                        ServiceTasks.slotOf(task), List.of())));
        Optional<ServiceVerdict.Finding> obstacle =
                verdict.find(
                        cause -> verdict.isFailing() && !cause.isLoop() && !cause.isPausedUpdate());
        if (!blocked || obstacle.isEmpty()) {
            blockedSince = null;
        } else if (blockedSince == null) {
            blockedSince = now;
        } else if (!now.isBefore(blockedSince.plus(BLOCKED_TIMEOUT))) {
            return obstacle;
        }
        return blocked && !underWay.isEmpty()
                ? verdict.find(ServiceCause::isLoop)
                : Optional.empty();
    }

    /// The failed tasks to report with a finding, oldest first.
    List<Task> attempts(ServiceVerdict.Finding finding) {
        SlotFailures slot = finding.failures();
        return slot == null
                ? List.of()
                : ended.values().stream()
                        .filter(task ->
                                task.id().equals(slot.last().id())
                                        || (task.state() == slot.last().state()
                                                && !endedBefore.contains(task.id())))
                        .sorted(OLDEST_FIRST)
                        .toList();
    }

    /// A different error can be progress, as when the image has arrived but the database is still starting.
    private static boolean isStuck(List<Task> newestFirst) {
        long errors =
                newestFirst.stream()
                        .limit(ServiceFacts.LOOP_FAILURES)
                        .map(task -> ID.matcher(task.status().error()).replaceAll(""))
                        .distinct()
                        .count();
        return newestFirst.size() >= (errors == 1 ? ServiceFacts.LOOP_FAILURES : MAX_FAILURES);
    }

    private static boolean hasEnded(Task task) {
        return TaskHistory.ENDED.contains(task.state());
    }
}
