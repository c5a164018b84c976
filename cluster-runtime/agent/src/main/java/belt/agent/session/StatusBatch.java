package belt.agent.session;

import belt.api.TaskMessage.TaskUpdate;
import belt.model.TaskId;
import belt.model.TaskStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Statuses waiting to be sent together: the latest of each task. Not thread-safe.
final class StatusBatch {
    private final Map<TaskId, TaskStatus> pending = new LinkedHashMap<>();
    private boolean planned;

    void put(TaskId task, TaskStatus status) {
        pending.put(task, status);
    }

    boolean isEmpty() {
        return pending.isEmpty();
    }

    /// Marks the batch as scheduled; false if it was already.
    boolean plan() {
        boolean first = !planned;
        planned = true;
        return first;
    }

    /// Clears the mark, whether something is sent or not.
    void unplan() {
        planned = false;
    }

    /// Removes and returns the waiting statuses.
    List<TaskUpdate> take() {
        var batch = new ArrayList<TaskUpdate>(pending.size());
        pending.forEach((id, status) -> batch.add(new TaskUpdate(id, status)));
        pending.clear();
        return batch;
    }

    void clear() {
        pending.clear();
    }
}
