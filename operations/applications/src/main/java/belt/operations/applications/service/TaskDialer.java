package belt.operations.applications.service;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.client.link.TcpTunnel;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.model.TaskState;
import belt.operations.access.api.Apis;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/// Opens TCP connections to a service through the API of a task's node. It uses one task until a connection to that fails. The object's
/// monitor guards the choice.
public final class TaskDialer {
    private static final Duration REPLACEMENT_TIMEOUT = Duration.ofSeconds(60);

    /// A task counts as running before its program listens.
    private static final Duration LISTEN_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration RETRY = Duration.ofMillis(250);

    private record Target(String task, ClusterClient node, Deadline starting) {}

    private final Apis apis;
    private final String service;
    private final Optional<TaskName> slot;
    private Target current;

    /// @param slot restricts the choice to one task and its replacements
    /// @throws BeltException.NotFound if no task is running
    public TaskDialer(Apis apis, String service, Optional<TaskName> slot)
            throws InterruptedException {
        this.apis = apis;
        this.service = service;
        this.slot = slot;
        this.current = reach(choose(""), Duration.ZERO);
    }

    /// @throws BeltException if the operator's role or the node's version does not allow connections
    public void check(int port) {
        Target target = current();
        target.node().tasks().checkConnect(target.task(), port);
    }

    /// Waits if the task is being replaced.
    TcpTunnel connect(int port) throws InterruptedException {
        Deadline deadline = Deadline.in(REPLACEMENT_TIMEOUT);
        while (true) {
            Target target = current();
            try {
                return target.node().tasks().connect(target.task(), port);
            } catch (BeltException.OperationFailed e) {
                if (deadline.passed()
                        || (target.starting().passed() && !followReplacement(target))) {
                    throw e;
                }
            } catch (BeltException.Conflict | BeltException.Unreachable e) {
                if (deadline.passed()) {
                    throw e;
                }
                followReplacement(target);
            }
            Deadline.in(RETRY).await(RETRY, () -> !current().equals(target));
        }
    }

    private synchronized Target current() {
        return current;
    }

    /// Switches to another task if the managers no longer want this one to run.
    ///
    /// @return false if it is still the task to use
    private synchronized boolean followReplacement(Target failed) throws InterruptedException {
        if (!current.equals(failed)) {
            return true;
        }
        try {
            TaskSummary task = choose(failed.task());
            if (task.id().equals(failed.task())) {
                return false;
            }
            current = reach(task, LISTEN_TIMEOUT);
        } catch (BeltException.NotFound | BeltException.Unreachable _) {
            // There is no replacement or no leader yet; the caller tries again.
        }
        return true;
    }

    private TaskSummary choose(String preferred) throws InterruptedException {
        ClusterClient manager = apis.manager().client();
        ServiceSummary found = manager.services().require(service);
        return slot
                .map(name -> name.tasks(manager, found))
                .orElseGet(() -> manager.tasks().sample(found, Map.of()).tasks())
                .stream()
                .filter(task ->
                        task.running()
                                && !task.stranded()
                                && task.desired().before(TaskState.SHUTDOWN))
                .min(
                        Comparator.comparing((TaskSummary task) -> !task.id().equals(preferred))
                                .thenComparingLong(TaskSummary::slot))
                .orElseThrow(() ->
                        new BeltException.NotFound(
                                        ServiceProblem.DOES_NOT_RUN,
                                        service
                                                + slot.map(name -> "." + name.slot()).orElse("")
                                                + " has no running task")
                                .withRemedy("belt service ps " + service));
    }

    private Target reach(TaskSummary task, Duration listenTimeout) throws InterruptedException {
        NodeSummary node = apis.manager().client().nodes().require(task.nodeId());
        return new Target(task.id(), apis.ofNode(node), Deadline.in(listenTimeout));
    }
}
