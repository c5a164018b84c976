package belt.control.restart;

import belt.control.slot.Slot;
import belt.model.RestartPolicy;
import belt.model.Task;
import belt.model.TaskOption;
import belt.model.TaskSpec;
import belt.model.TaskState;
import java.time.Duration;
import java.time.Instant;

/// Evaluates a restart policy (swarm-semantics §1.8). Attempts are counted from the task records of the slot, which the
/// reaper keeps long enough; so a new leader gets the same count.
final class RestartRule {
    private static final Duration STARTUP = Duration.ofMinutes(2);

    private RestartRule() {}

    /// Whether a task that ended, or has to leave its node, is replaced.
    static boolean restarts(TaskSpec spec, Slot slot, Task task) {
        if (task.status().exited()
                && TaskOption.FINAL_EXIT.isSet(spec.container())
                && !isRecovering(slot, task)) {
            return false;
        }
        RestartPolicy policy = spec.restart();
        return switch (policy.conditionOrDefault()) {
            case NONE -> false;
            case ON_FAILURE ->
                    task.state() != TaskState.COMPLETE && attemptsLeft(policy, slot, task);
            case ANY -> attemptsLeft(policy, slot, task);
        };
    }

    /// Whether a task has exited soon after its slot lost a task, for example in a reboot. Its dependencies may still have been starting.
    private static boolean isRecovering(Slot slot, Task task) {
        for (Task each : slot.tasks()) {
            if (each.specVersion() == task.specVersion()
                    && created(each).isBefore(created(task))
                    && !each.status().exited()) {
                return task.status().at().isBefore(created(task).plus(STARTUP));
            }
        }
        return false;
    }

    private static boolean attemptsLeft(RestartPolicy policy, Slot slot, Task task) {
        if (policy.maxAttempts() <= 0) {
            return true;
        }
        Instant since = windowStart(policy, task);
        long restarts = 0;
        Task first = null;
        for (Task each : slot.tasks()) {
            if (each.specVersion() != task.specVersion()
                    || each.jobIteration() != task.jobIteration()) {
                continue;
            }
            if (first == null || created(each).isBefore(created(first))) {
                first = each;
            }
            if (created(each).isAfter(since)) {
                restarts++;
            }
        }
        boolean firstCounted = first != null && created(first).isAfter(since);
        return restarts - (firstCounted ? 1 : 0) < policy.maxAttempts();
    }

    private static Instant windowStart(RestartPolicy policy, Task task) {
        Duration window = policy.window();
        return window == null || window.isZero() ? Instant.MIN : task.status().at().minus(window);
    }

    private static Instant created(Task task) {
        return task.meta().createdAt();
    }
}
