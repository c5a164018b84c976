package belt.control.wait;

import belt.core.NaturalOrder;
import belt.core.Words;
import belt.model.NodeCondition;
import belt.model.Service;
import belt.model.Task;
import belt.model.TaskState;
import belt.model.UpdateStatus;
import belt.model.deploy.Failure;
import belt.model.health.Impairment;
import belt.model.health.ServiceCause;
import belt.model.health.ServiceVerdict;
import belt.store.View;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/// Words why a service does not run, and which nodes have to do with it.
record StallReport(View view, Service service) {
    private static final int MAX_NODES = 6;

    /// Most tasks start sooner, and their nodes are not worth a word.
    private static final Duration MIN_SLOW_START = Duration.ofSeconds(5);

    /// @param attempts the tasks that failed, oldest first
    Failed notRunning(ServiceVerdict.Finding finding, List<Task> attempts) {
        String name = service.spec().name();
        List<Impairment> obstacles = obstacles(attempts);
        var failure =
                new Failure(
                                Failure.Kind.DOES_NOT_RUN,
                                name + " is not running: " + finding.text("it"))
                        .withRemedy(
                                obstacles.isEmpty()
                                        ? finding.cause().remedy(name)
                                        : obstacles.getFirst().command());
        return new Failed(
                attempts.isEmpty()
                        ? failure
                        : failure.withDetail(count(attempts) + lines(obstacles))
                                .withTask(attempts.getLast().id().value()));
    }

    Failed paused(ServiceCause cause) {
        UpdateStatus update = Objects.requireNonNull(service.updateStatus());
        String name = service.spec().name();
        return new Failed(
                new Failure(
                                Failure.Kind.UPDATE_PAUSED,
                                "the %s of %s is paused: %s"
                                        .formatted(
                                                update.isRollback() ? "rollback" : "update",
                                                name,
                                                update.message()))
                        .withDetail(
                                switch (cause) {
                                    case IMAGE_UNAVAILABLE ->
                                            "the old tasks keep running; correct the image or the login, and deploy again";
                                    case VOLUME_IN_USE ->
                                            "the old tasks keep running; stop that container, and deploy again";
                                    default -> lastFailure();
                                })
                        .withRemedy(
                                update.isRotation()
                                        ? "belt secret set -p " + service.spec().project() + " NAME"
                                        : cause.remedy(name)));
    }

    Failed rolledBack() {
        String name = service.spec().name();
        return new Failed(
                new Failure(Failure.Kind.DOES_NOT_RUN, "the update of " + name + " was rolled back")
                        .withDetail(
                                Objects.requireNonNull(service.updateStatus())
                                        .findObstacle()
                                        .orElseGet(this::lastFailure))
                        .withRemedy("belt why " + name));
    }

    /// Names the node of the task that has waited longest. The text does not change while it waits, and is empty unless the task is slow or its node
    /// has a condition.
    String slowNode(Collection<Task> tasks, Instant now) {
        return tasks.stream()
                .filter(StallReport::waits)
                .min(Comparator.comparing(task -> task.status().at()))
                .filter(task ->
                        task.status().at().plus(MIN_SLOW_START).isBefore(now)
                                || !obstacles(List.of(task)).isEmpty())
                .map(task ->
                        "; a task is "
                                + Words.lower(task.state())
                                + " on "
                                + hostname(task).orElse("")
                                + obstacles(List.of(task)).stream()
                                        .findFirst()
                                        .map(each -> ", which " + each.condition().text())
                                        .orElse(""))
                .orElse("");
    }

    /// `No such image: web:2 (1 attempt on node3)`; empty if no task has failed.
    private String lastFailure() {
        return view.tasksOf(service.id()).stream()
                .filter(task ->
                        task.state() != TaskState.RUNNING && !task.status().error().isEmpty())
                .max(Comparator.comparing(task -> task.meta().createdAt()))
                .map(task ->
                        task.status().briefError()
                                + " ("
                                + count(List.of(task))
                                + ")"
                                + lines(obstacles(List.of(task))))
                .orElse("");
    }

    private static String lines(List<Impairment> obstacles) {
        return obstacles.stream().map(each -> "\n" + each.text()).collect(Collectors.joining());
    }

    private String count(List<Task> attempts) {
        List<String> nodes =
                attempts.stream()
                        .flatMap(task -> hostname(task).stream())
                        .distinct()
                        .sorted(NaturalOrder.INSTANCE)
                        .toList();
        String some = String.join(", ", nodes.subList(0, Math.min(MAX_NODES, nodes.size())));
        String more =
                nodes.size() > MAX_NODES ? " and " + (nodes.size() - MAX_NODES) + " more" : "";
        return Words.count(attempts.size(), "attempt")
                + (nodes.isEmpty() ? "" : " on " + some + more);
    }

    private Optional<String> hostname(Task task) {
        return Optional.ofNullable(task.nodeId())
                .map(id ->
                        view.node(id)
                                .map(node -> node.description().hostname())
                                .orElse(id.value()));
    }

    private static boolean waits(Task task) {
        return (task.desired() == TaskState.RUNNING || task.desired() == TaskState.COMPLETE)
                && task.state().after(TaskState.PENDING)
                && task.state().before(TaskState.RUNNING);
    }

    /// The conditions of the nodes on which tasks wait or have failed to start.
    private List<Impairment> obstacles(List<Task> tasks) {
        var conditions = new HashMap<String, List<NodeCondition>>();
        tasks.stream()
                .filter(task -> waits(task) || task.status().neverStarted())
                .flatMap(task -> Optional.ofNullable(task.nodeId()).flatMap(view::node).stream())
                .forEach(node -> conditions.put(node.description().hostname(), node.conditions()));
        return Impairment.of(conditions).stream()
                .filter(each -> each.kind() != NodeCondition.Kind.RAFT_LOG)
                .toList();
    }
}
