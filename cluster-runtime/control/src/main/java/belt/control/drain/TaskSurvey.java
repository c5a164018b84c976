package belt.control.drain;

import belt.model.Node;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.TaskRuntime;
import belt.model.TaskState;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The tasks as one round of {@link Drains} sees them. It reads each service once. Valid only while the view may be read.
final class TaskSurvey {
    private final View view;
    private final Instant now;
    private final Instant watchedSince;
    private final Map<ServiceId, Optional<SlotSurvey>> services = new HashMap<>();
    private long tasksRead;

    /// @param watchedSince since when this leader has been in charge
    TaskSurvey(View view, Instant now, Instant watchedSince) {
        this.view = view;
        this.now = now;
        this.watchedSince = watchedSince;
    }

    Instant now() {
        return now;
    }

    /// Time before this leader does not count: no task could move, and the nodes have to reconnect.
    boolean hasLasted(Instant start, Duration time) {
        return Duration.between(start.isAfter(watchedSince) ? start : watchedSince, now)
                        .compareTo(time)
                >= 0;
    }

    /// Empty if the service was removed.
    Optional<SlotSurvey> find(ServiceId id) {
        return services.computeIfAbsent(id, _ -> view.service(id).map(this::read));
    }

    private SlotSurvey read(Service service) {
        tasksRead += view.tasksOf(service.id()).size();
        return new SlotSurvey(view, service, this);
    }

    /// Omits the tasks about which the node reports nothing more, because it or its engine is down.
    List<Task> runningOn(Node node) {
        Collection<Task> tasks = view.tasksOn(node.id());
        tasksRead += tasks.size();
        return tasks.stream()
                .filter(task ->
                        task.state() == TaskState.RUNNING && !node.isSilent(runtimeOf(task)))
                .toList();
    }

    private TaskRuntime runtimeOf(Task task) {
        return view.service(task.serviceId())
                .map(service -> service.spec().task().runtime())
                .orElse(TaskRuntime.CONTAINER);
    }

    long tasksRead() {
        return tasksRead;
    }
}
