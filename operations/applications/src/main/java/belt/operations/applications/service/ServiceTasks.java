package belt.operations.applications.service;

import belt.client.ClusterClient;
import belt.client.NodeVerdict;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.model.Meta;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.RestartCondition;
import belt.model.ServiceId;
import belt.model.ServiceMode;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.model.health.ServiceFacts;
import belt.model.health.ServiceVerdict;
import belt.model.health.TaskHistory;
import belt.operations.access.api.NodeIndex;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The tasks of a service as `belt why` reads them, counted by slot.
///
/// @param bySlot the current task of each slot
/// @param wanted the number of slots; -1 while the leader has not evaluated the nodes for a global service
public record ServiceTasks(
        ServiceSummary service,
        TaskSummary.Sample sample,
        Map<String, TaskSummary> bySlot,
        long wanted) {
    /// @param sample the tasks that match the service's current spec
    public static ServiceTasks of(
            ClusterClient client,
            NodeIndex nodes,
            ServiceSummary service,
            TaskSummary.Sample sample) {
        ServiceTasks tasks = of(service, sample);
        return service.spec().global()
                ? new ServiceTasks(service, sample, tasks.bySlot, tasks.globalSlots(client, nodes))
                : tasks;
    }

    /// @param sample the tasks of a single slot
    public static ServiceTasks ofSlot(ServiceSummary service, TaskSummary.Sample sample) {
        return new ServiceTasks(service, sample, of(service, sample).bySlot, 1);
    }

    /// For a service that is not global.
    private static ServiceTasks of(ServiceSummary service, TaskSummary.Sample sample) {
        var bySlot = new HashMap<String, TaskSummary>();
        sample.tasks()
                .forEach(task -> bySlot.merge(TaskName.slotOf(task), task, ServiceTasks::current));
        return new ServiceTasks(service, sample, bySlot, service.desired());
    }

    /// The task that is meant to run; the newer one if both or neither are.
    private static TaskSummary current(TaskSummary a, TaskSummary b) {
        if (a.desired().terminal() != b.desired().terminal()) {
            return a.desired().terminal() ? b : a;
        }
        return a.createdAt().isAfter(b.createdAt()) ? a : b;
    }

    private static boolean isWanted(TaskState desired) {
        return !desired.after(TaskState.COMPLETE);
    }

    private long globalSlots(ClusterClient client, NodeIndex nodes) {
        if (bySlot.isEmpty()) {
            return service.isUpdating() || awaitsNodes(nodes) || !eligibleHosts(client).isEmpty()
                    ? -1
                    : 0;
        }
        long slots = completed() + count(state -> state != TaskState.COMPLETE);
        List<String> failedOn =
                bySlot.values().stream()
                        .filter(task -> task.desired() == TaskState.SHUTDOWN)
                        .filter(task ->
                                task.state() == TaskState.FAILED
                                        || task.state() == TaskState.REJECTED)
                        .map(TaskSummary::nodeId)
                        .toList();
        // The replacement of a failed task may be among the omitted tasks.
        if (failedOn.isEmpty() || !sample.omitted().isEmpty()) {
            return slots;
        }
        nodes.read(failedOn);
        Set<String> eligible = eligibleHosts(client);
        return slots
                + failedOn.stream()
                        .flatMap(id -> nodes.find(id).stream())
                        .filter(node -> eligible.contains(node.hostname()))
                        .count();
    }

    /// A new leader places no tasks on nodes that have not connected to it yet.
    private static boolean awaitsNodes(NodeIndex nodes) {
        return nodes.all().stream()
                .anyMatch(node -> node.state() == NodeState.UNKNOWN && !node.waits());
    }

    private Set<String> eligibleHosts(ClusterClient client) {
        return client.services().placement(service).stream()
                .filter(node -> node.obstacles().isEmpty())
                .map(NodeVerdict::hostname)
                .collect(Collectors.toSet());
    }

    /// The verdict from these tasks alone.
    public ServiceVerdict verdict(Instant now) {
        // The sample of a large job may contain a failed task but not its successful retry.
        boolean completed =
                service.spec().mode() instanceof ServiceMode.ReplicatedJob job
                        && service.completed() >= job.totalCompletions();
        return completed ? ServiceVerdict.HEALTHY : facts(now).verdict(now);
    }

    private ServiceFacts facts(Instant now) {
        var history = new TaskHistory();
        sample.tasks().stream()
                .filter(task -> task.desired() != TaskState.REMOVE)
                .sorted(Comparator.comparing(TaskSummary::createdAt))
                .forEach(task -> history.add(service.spec(), toTask(task)));
        ServiceFacts.Counts counts = counts();
        return new ServiceFacts(
                service.spec(),
                service.jobIteration(),
                service.updateStatus().orElse(null),
                wanted < 0 ? 1 : wanted - completed(),
                counts,
                bySlot.values().stream()
                        .anyMatch(task ->
                                task.state() == TaskState.SHUTDOWN
                                        || (task.desired() == TaskState.SHUTDOWN
                                                && !TaskHistory.ENDED.contains(task.state()))),
                history.pendingReason(counts.pending()),
                history.failures(service.spec(), now, _ -> false),
                history.unhealthy());
    }

    private static Task toTask(TaskSummary task) {
        return new Task(
                new TaskId(task.id()),
                0,
                new Meta(0, task.createdAt(), task.status().at()),
                new ServiceId(task.serviceId()),
                0,
                task.slot(),
                task.nodeId().isEmpty() ? null : new NodeId(task.nodeId()),
                task.status(),
                task.desired(),
                task.jobIteration());
    }

    private ServiceFacts.Counts counts() {
        return new ServiceFacts.Counts(
                count(state -> state.before(TaskState.ASSIGNED)),
                count(state -> state.after(TaskState.PENDING) && state.before(TaskState.RUNNING)),
                running(),
                bySlot.values().stream().filter(TaskSummary::stranded).count());
    }

    private long count(Predicate<TaskState> state) {
        return bySlot.values().stream()
                        .filter(task ->
                                isWanted(task.desired())
                                        && !task.stranded()
                                        && state.test(task.state()))
                        .count()
                + sample.omitted().stream()
                        .filter(each -> isWanted(each.desired()) && state.test(each.state()))
                        .mapToLong(TaskSummary.Omitted::count)
                        .sum();
    }

    private long running() {
        return count(state -> state == TaskState.RUNNING);
    }

    /// The slots whose task has exited with code 0 and does not need a restart.
    private long completed() {
        if (service.spec().task().restart().conditionOrDefault() == RestartCondition.ANY) {
            return 0;
        }
        return sample.omitted(TaskState.COMPLETE, TaskState.SHUTDOWN)
                + bySlot.values().stream()
                        .filter(task ->
                                task.state() == TaskState.COMPLETE
                                        && task.desired() != TaskState.REMOVE)
                        .count();
    }
}
