package belt.control.wait;

import belt.control.scheduler.PlacementReport;
import belt.control.slot.DirtyCheck;
import belt.model.Availability;
import belt.model.Membership;
import belt.model.NodeFit;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.RestartCondition;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.UpdateStatus;
import belt.model.health.ServiceFacts;
import belt.store.View;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The tasks of a service at one moment, counted by slot. Valid only as long as its view.
final class ServiceTasks {
    private final View view;
    private final Service service;
    private final Instant now;
    private final List<Task> all;
    private final Map<String, Task> bySlot = new HashMap<>();
    private final long wanted;

    /// @param anySpec whether the tasks that an update has not replaced count too
    ServiceTasks(View view, Service service, boolean anySpec, Instant now) {
        this.view = view;
        this.service = service;
        this.now = now;
        this.all =
                service.spec().job()
                        ? JobRun.of(view, service).open()
                        : view.tasksOf(service.id()).stream()
                                .filter(task -> anySpec || DirtyCheck.upToDate(view, service, task))
                                .toList();
        all.forEach(task -> bySlot.merge(slotOf(task), task, ServiceTasks::current));
        this.wanted = service.spec().global() ? globalSlots() : service.spec().replicas();
    }

    static String slotOf(Task task) {
        return task.slotName("");
    }

    /// The task that is meant to run; the newer one if both or neither are.
    private static Task current(Task a, Task b) {
        if (a.desired().terminal() != b.desired().terminal()) {
            return a.desired().terminal() ? b : a;
        }
        return a.meta().createdAt().isAfter(b.meta().createdAt()) ? a : b;
    }

    Service service() {
        return service;
    }

    /// For a job, only those of the slots that its current run has not completed.
    List<Task> all() {
        return all;
    }

    /// The current task of each slot.
    Map<String, Task> bySlot() {
        return bySlot;
    }

    /// The number of slots; -1 while a global service has no task yet.
    long wanted() {
        return wanted;
    }

    private long globalSlots() {
        if (bySlot.isEmpty()) {
            return isUpdating() || awaitsNodes() || !eligibleNodes().isEmpty() ? -1 : 0;
        }
        long slots = completed() + count(state -> state != TaskState.COMPLETE);
        List<Task> failed =
                bySlot.values().stream()
                        .filter(task -> task.desired() == TaskState.SHUTDOWN)
                        .filter(task ->
                                task.state() == TaskState.FAILED
                                        || task.state() == TaskState.REJECTED)
                        .toList();
        Set<NodeId> eligible = failed.isEmpty() ? Set.of() : eligibleNodes();
        return slots
                + failed.stream()
                        .filter(task -> task.nodeId() != null && eligible.contains(task.nodeId()))
                        .count();
    }

    private Set<NodeId> eligibleNodes() {
        return PlacementReport.of(view, service, now).stream()
                .filter(fit -> fit.obstacles().isEmpty())
                .map(NodeFit::node)
                .collect(Collectors.toSet());
    }

    /// A new leader places no tasks on nodes that have not connected to it yet.
    boolean awaitsNodes() {
        return view.nodes().stream()
                .anyMatch(node ->
                        node.status().state() == NodeState.UNKNOWN
                                && node.membership() != Membership.PENDING);
    }

    /// Whether a node could run another task if it were not down.
    boolean fitsDownNode() {
        return PlacementReport.of(view, service, now).stream()
                .filter(fit -> fit.obstacles().size() == 1)
                .flatMap(fit -> view.node(fit.node()).stream())
                .anyMatch(node ->
                        node.status().state() == NodeState.DOWN
                                && node.spec().availability() == Availability.ACTIVE);
    }

    boolean isStranded(Task task) {
        return view.isStranded(task);
    }

    boolean hasUpdateState(UpdateStatus.State... states) {
        UpdateStatus status = service.updateStatus();
        return status != null && List.of(states).contains(status.state());
    }

    boolean isUpdating() {
        return hasUpdateState(UpdateStatus.State.UPDATING, UpdateStatus.State.ROLLBACK_STARTED);
    }

    ServiceFacts.Counts counts() {
        return new ServiceFacts.Counts(
                count(state -> state.before(TaskState.ASSIGNED)),
                count(state -> state.after(TaskState.PENDING) && state.before(TaskState.RUNNING)),
                running(),
                bySlot.values().stream().filter(this::isStranded).count());
    }

    private static boolean isWanted(Task task) {
        return !task.desired().after(TaskState.COMPLETE);
    }

    private long count(Predicate<TaskState> state) {
        return bySlot.values().stream()
                .filter(task -> isWanted(task) && state.test(task.state()) && !isStranded(task))
                .count();
    }

    long running() {
        return count(state -> state == TaskState.RUNNING);
    }

    /// The slots whose task has exited with code 0 and does not need a restart.
    long completed() {
        return service.spec().task().restart().conditionOrDefault() == RestartCondition.ANY
                ? 0
                : bySlot.values().stream()
                        .filter(task ->
                                task.state() == TaskState.COMPLETE
                                        && task.desired() != TaskState.REMOVE)
                        .count();
    }

    /// The tasks that the cluster is starting.
    List<Task> underWay() {
        return bySlot.values().stream()
                .filter(task -> isWanted(task) && task.state() != TaskState.RUNNING)
                .filter(task ->
                        task.state() != TaskState.PENDING || task.status().error().isEmpty())
                .toList();
    }

    boolean hasStarted() {
        return all.stream()
                .anyMatch(task ->
                        switch (task.state()) {
                            case STARTING, RUNNING, COMPLETE, FAILED -> !isStranded(task);
                            default -> false;
                        });
    }

    /// Whether the task of every slot is running or has exited. An update with settings of its own has to finish, because it may still be
    /// rolled back.
    boolean isUp() {
        ServiceSpec spec = service.spec();
        if (spec.job() || (isUpdating() && (spec.update() != null || spec.global()))) {
            return false;
        }
        if (!spec.global()) {
            return all.stream()
                            .filter(task ->
                                    task.status().exited()
                                            || (task.state() == TaskState.RUNNING
                                                    && !isStranded(task)
                                                    && !task.desired().terminal()))
                            .map(Task::slot)
                            .distinct()
                            .count()
                    >= spec.replicas();
        }
        long crashed =
                bySlot.values().stream()
                        .filter(task -> task.state() == TaskState.FAILED && task.status().exited())
                        .count();
        return !hasUpdateState(UpdateStatus.State.PAUSED, UpdateStatus.State.ROLLBACK_PAUSED)
                && wanted >= 0
                && underWay().isEmpty()
                && counts().pending() == 0
                && running() + completed() + crashed >= wanted;
    }

    /// Whether an update is in progress and has not reached every slot.
    boolean hasSlotsToUpdate() {
        ServiceFacts.Counts counts = counts();
        return isUpdating() && counts.live() + counts.stranded() + completed() < wanted;
    }

    boolean isComplete() {
        return running() + completed() == wanted;
    }

    /// When the youngest running task started.
    Instant runningSince() {
        return bySlot.values().stream()
                .filter(task -> task.state() == TaskState.RUNNING)
                .map(task -> task.status().at())
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    String text() {
        // The slots of a global service lack the nodes that its update has not reached.
        long total =
                service.spec().global() && isUpdating()
                        ? view.tasksOf(service.id()).stream()
                                .filter(ServiceTasks::isWanted)
                                .map(ServiceTasks::slotOf)
                                .distinct()
                                .count()
                        : 0;
        return running()
                + " of "
                + Math.max(total, wanted)
                + " tasks running"
                + (completed() == 0 ? "" : ", " + completed() + " completed");
    }
}
