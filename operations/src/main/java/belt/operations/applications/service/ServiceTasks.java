package belt.operations.applications.service;

import belt.client.ClusterClient;
import belt.client.NodeVerdict;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.model.NodeState;
import belt.model.RestartCondition;
import belt.model.ServiceMode;
import belt.model.TaskState;
import belt.model.health.ServiceFacts;
import belt.model.health.ServiceVerdict;
import belt.operations.access.api.NodeIndex;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The tasks of a service at one poll, counted by slot.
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
    static ServiceTasks of(ServiceSummary service, TaskSummary.Sample sample) {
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
    static boolean awaitsNodes(NodeIndex nodes) {
        return nodes.all().stream()
                .anyMatch(node -> node.state() == NodeState.UNKNOWN && !node.waits());
    }

    private Set<String> eligibleHosts(ClusterClient client) {
        return client.services().placement(service).stream()
                .filter(node -> node.obstacles().isEmpty())
                .map(NodeVerdict::hostname)
                .collect(Collectors.toSet());
    }

    /// The verdict from this poll alone.
    public ServiceVerdict verdict(Instant now) {
        // The sample of a large job may contain a failed task but not its successful retry.
        boolean completed =
                service.spec().mode() instanceof ServiceMode.ReplicatedJob job
                        && service.completed() >= job.totalCompletions();
        return completed ? ServiceVerdict.HEALTHY : new ServiceWatch().observe(this, now);
    }

    ServiceFacts.Counts counts() {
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
    long completed() {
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

    /// The slots in which the cluster is starting or replacing a task.
    List<String> slotsUnderWay() {
        return bySlot.values().stream()
                .filter(task -> isWanted(task.desired()) && !task.running())
                .filter(task ->
                        task.state() != TaskState.PENDING || task.status().error().isEmpty())
                .map(TaskName::slotOf)
                .toList();
    }

    boolean isUnhealthy(String slot) {
        TaskSummary task = bySlot.get(slot);
        return task != null && task.status().unhealthy();
    }

    /// Whether the task of every slot is running, or has exited and is not restarted.
    boolean haveAllStarted() {
        long crashed =
                bySlot.values().stream()
                        .filter(task -> task.state() == TaskState.FAILED && task.status().exited())
                        .count();
        return wanted >= 0
                && slotsUnderWay().isEmpty()
                && counts().pending() == 0
                && running() + completed() + crashed >= wanted;
    }

    /// Whether an update is in progress and has not reached every slot.
    boolean hasSlotsToUpdate() {
        ServiceFacts.Counts counts = counts();
        return service.isUpdating() && counts.live() + counts.stranded() + completed() < wanted;
    }

    boolean isComplete() {
        return running() + completed() == wanted;
    }

    /// When the youngest running task started.
    Instant runningSince() {
        return bySlot.values().stream()
                .filter(TaskSummary::running)
                .map(task -> task.status().at())
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    String text() {
        // The slots of a global service lack the nodes that its update has not reached.
        long total = service.spec().global() && service.isUpdating() ? service.desired() : 0;
        return running()
                + " of "
                + Math.max(total, wanted)
                + " tasks running"
                + (completed() == 0 ? "" : ", " + completed() + " completed");
    }
}
