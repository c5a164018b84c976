package belt.control.health;

import belt.model.Node;
import belt.model.NodeId;
import belt.model.RestartCondition;
import belt.model.Service;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.placement.Constraints;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What has happened to the tasks of one service, in bounded memory. Not thread-safe.
final class TaskHistory {
    private static final int MAX_SLOTS = 1_000;
    private static final int LOOP_FAILURES = 3;

    /// A task that runs this long ends a series of failures.
    private static final Duration STABLE = Duration.ofMinutes(10);

    /// The consecutive failures in one slot.
    record Failures(Task last, int count, Instant firstAt, Duration longestGap) {
        Instant lastAt() {
            return last.meta().updatedAt();
        }

        /// A few quick failures are normal while an application waits for its database.
        boolean persist() {
            return count >= LOOP_FAILURES && !lastAt().isBefore(firstAt.plus(Condition.NORMAL));
        }

        String error() {
            return last.status().error().isEmpty() ? "the process exited" : last.status().error();
        }

        private Failures then(Failures next) {
            return new Failures(
                    next.last,
                    count + 1,
                    firstAt,
                    Collections.max(
                            List.of(longestGap, Duration.between(lastAt(), next.lastAt()))));
        }
    }

    private final Map<String, Failures> failures = new LinkedHashMap<>();

    /// The slots whose last task exited with code 0 and is not restarted.
    private final BitSet finished = new BitSet();

    /// For a global service, the failed tasks that have not been replaced.
    private final Map<NodeId, Task> unreplaced = new HashMap<>();

    private long starts;
    private @Nullable Instant completedAt;
    private long completedRun;
    private String pendingReason = "";

    /// Records that a task has entered its state.
    void add(Service service, Task task) {
        boolean job = service.spec().job();
        boolean succeeded =
                task.state() == TaskState.COMPLETE
                        && (job
                                || service.spec().task().restart().conditionOrDefault()
                                        != RestartCondition.ANY);
        if (service.spec().replicated() && task.slot() <= service.spec().replicas()) {
            finished.set(Math.toIntExact(task.slot()), succeeded);
        }
        NodeId node = task.nodeId();
        if (service.spec().global() && node != null) {
            if (task.state() == TaskState.FAILED || task.state() == TaskState.REJECTED) {
                unreplaced.put(node, task);
            } else {
                unreplaced.remove(node);
            }
        }
        if (succeeded || isPlannedExit(task)) {
            completedAt = task.status().at();
            failures.remove(slot(service, task));
            if (task.jobIteration() > completedRun) {
                completedRun = task.jobIteration();
                failures.values().removeIf(each -> each.last().jobIteration() < completedRun);
            }
            return;
        }
        switch (task.state()) {
            case RUNNING -> starts++;
            case PENDING ->
                    pendingReason =
                            task.status().error().isEmpty() ? pendingReason : task.status().error();
            case COMPLETE, FAILED, REJECTED -> {
                String slot = slot(service, task);
                if (failures.size() < MAX_SLOTS || failures.containsKey(slot)) {
                    failures.merge(
                            slot,
                            new Failures(task, 1, task.meta().updatedAt(), Duration.ZERO),
                            (old, next) ->
                                    job || next.lastAt().isBefore(old.lastAt().plus(STABLE))
                                            ? old.then(next)
                                            : next);
                }
            }
            default -> {}
        }
    }

    /// Queue workers and periodic tasks exit with code 0 in order to be restarted.
    private static boolean isPlannedExit(Task task) {
        return task.state() == TaskState.COMPLETE
                && !task.meta()
                        .updatedAt()
                        .isBefore(task.meta().createdAt().plus(Condition.NORMAL));
    }

    /// The number of eligible nodes on which the task of a global service has failed and has no replacement.
    long unreplaced(View view, Service service) {
        unreplaced
                .entrySet()
                .removeIf(each ->
                        view.node(each.getKey()).isEmpty()
                                || !isCurrent(view, service, each.getValue()));
        var constraints = Constraints.parseStored(service.spec().constraints());
        return unreplaced.keySet().stream()
                .flatMap(id -> view.node(id).stream())
                .filter(Node::usable)
                .filter(node -> Constraints.allMatch(constraints, node))
                .count();
    }

    private static String slot(Service service, Task task) {
        return service.spec().mode().isPerNode()
                ? String.valueOf(task.nodeId())
                : Long.toString(task.slot());
    }

    /// A slot that keeps failing with the current task spec. The loop is over when the next failure is well overdue.
    Optional<Failures> findCrashLoop(View view, Service service, Instant now) {
        failures.values()
                .removeIf(each ->
                        now.isAfter(each.lastAt().plus(STABLE))
                                || !isCurrent(view, service, each.last()));
        return failures.values().stream()
                .filter(Failures::persist)
                .filter(each ->
                        now.isBefore(
                                each.lastAt()
                                        .plus(Condition.NORMAL)
                                        .plus(each.longestGap().multipliedBy(2))))
                .findFirst();
    }

    private static boolean isCurrent(View view, Service service, Task task) {
        return task.specVersion() == service.specVersion()
                || view.spec(service.id(), task.specVersion())
                        .filter(spec -> spec.task().equals(service.spec().task()))
                        .isPresent();
    }

    /// The failures of a job that no success has followed.
    Collection<Failures> failures() {
        return failures.values();
    }

    long finished(long replicas) {
        return finished.get(0, (int) Math.min(replicas + 1, finished.length())).cardinality();
    }

    long starts() {
        return starts;
    }

    Optional<Instant> completedAt() {
        return Optional.ofNullable(completedAt);
    }

    String pendingReason() {
        return pendingReason.isEmpty() ? "no suitable node" : pendingReason;
    }
}
