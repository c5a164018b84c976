package belt.control.scheduler;

import belt.model.TaskId;
import belt.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;

/// The scheduler's state, which is dropped when the loop is reopened.
record SchedulerState(
        NodeTable table,
        Eligibility.Sets sets,
        Needs needs,
        NodeUsage nodeUsage,
        UnassignedTasks unassignedTasks,
        Assignments assignments,
        Deque<Retry> retries,
        ReasonLog reasonLog,
        Store store) {
    private static final Duration BEFORE_RETRY = Duration.ofMillis(100);

    record Retry(Instant at, TaskId task) {}

    void retryLater(TaskId task, Instant now) {
        retries.add(new Retry(now.plus(BEFORE_RETRY), task));
    }
}
