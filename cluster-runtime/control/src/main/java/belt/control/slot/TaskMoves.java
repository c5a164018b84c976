package belt.control.slot;

import belt.model.NodeId;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.TaskId;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// The tasks that an operator wants on other nodes. They count as outdated, so the updater replaces them by their service's rules. Soft
/// state, for any thread: a new leader or a new spec ends a move.
public final class TaskMoves {
    /// @param targets by slot
    private record Wanted(long specVersion, Set<TaskId> tasks, Map<Long, NodeId> targets) {}

    private final Map<ServiceId, Wanted> services = new ConcurrentHashMap<>();

    /// @param tasks with the node that each is to go to
    public void put(Service service, Map<Task, NodeId> tasks) {
        var targets = new HashMap<Long, NodeId>();
        tasks.forEach((task, node) -> targets.put(task.slot(), node));
        services.put(
                service.id(),
                new Wanted(
                        service.specVersion(),
                        tasks.keySet().stream().map(Task::id).collect(Collectors.toSet()),
                        targets));
    }

    /// By slot, the nodes that new tasks of a spec are meant for.
    public Map<Long, NodeId> targets(ServiceId service, long specVersion) {
        Wanted wanted = services.get(service);
        return wanted == null || wanted.specVersion() != specVersion ? Map.of() : wanted.targets();
    }

    public void remove(ServiceId service) {
        services.remove(service);
    }

    public boolean has(Service service) {
        return !of(service).isEmpty();
    }

    boolean has(Service service, Task task) {
        return of(service).contains(task.id());
    }

    private Set<TaskId> of(Service service) {
        Wanted wanted = services.get(service.id());
        return wanted == null || wanted.specVersion() != service.specVersion()
                ? Set.of()
                : wanted.tasks();
    }
}
