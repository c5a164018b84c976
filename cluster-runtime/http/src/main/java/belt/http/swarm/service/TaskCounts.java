package belt.http.swarm.service;

import belt.http.dto.ServiceJson;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.Service;
import belt.model.ServiceMode;
import belt.model.Task;
import belt.model.TaskState;
import belt.store.View;

/// Counts a service's tasks for `status=true`. Tasks whose node or engine is down do not count as running: the `docker`
/// command counts likewise for APIs before 1.41.
public final class TaskCounts {
    private TaskCounts() {}

    public static ServiceJson.Counts of(View view, Service service) {
        if (service.spec().mode() instanceof ServiceMode.Replicated(long replicas)
                && (replicas > view.nodes().size() || service.spec().stopped())) {
            return new ServiceJson.Counts(
                    view.countOf(service.id(), TaskState.RUNNING) - unheard(view, service),
                    service.spec().stopped() ? 0 : replicas,
                    0);
        }
        long running = 0;
        long wanted = 0;
        long completed = 0;
        for (Task task : view.tasksOf(service.id())) {
            if (task.state() == TaskState.RUNNING && isHeard(view, service, task)) {
                running++;
            }
            boolean current = task.jobIteration() == service.jobIteration();
            if (current && !task.desired().after(TaskState.COMPLETE)) {
                wanted++;
            }
            if (current && task.state() == TaskState.COMPLETE) {
                completed++;
            }
        }
        return switch (service.spec().mode()) {
            case ServiceMode.Replicated(long replicas) ->
                    new ServiceJson.Counts(running, replicas, 0);
            case ServiceMode.Global() -> new ServiceJson.Counts(running, wanted, 0);
            case ServiceMode.ReplicatedJob(long concurrent, _) ->
                    new ServiceJson.Counts(running, concurrent, completed); // 0/1 (1/1 completed)
            // the docker command adds up both: 0/0 (4/4 completed)
            case ServiceMode.GlobalJob() ->
                    new ServiceJson.Counts(running, Math.max(0, wanted - completed), completed);
        };
    }

    /// For services with more tasks than there are nodes.
    private static long unheard(View view, Service service) {
        long count = 0;
        for (Node node : view.nodes()) {
            if (node.isSilent(service.spec().task().runtime())
                    && view.countOn(node.id(), TaskState.RUNNING) > 0) {
                for (Task task : view.tasksOn(node.id())) {
                    count +=
                            task.state() == TaskState.RUNNING
                                            && task.serviceId().equals(service.id())
                                    ? 1
                                    : 0;
                }
            }
        }
        return count;
    }

    private static boolean isHeard(View view, Service service, Task task) {
        NodeId id = task.nodeId();
        return id != null
                && view.node(id)
                        .filter(node -> !node.isSilent(service.spec().task().runtime()))
                        .isPresent();
    }
}
