package belt.control.slot;

import belt.model.EndpointMode;
import belt.model.EndpointSpec;
import belt.model.Node;
import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.placement.Constraints;
import belt.store.View;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Whether a task matches its service's current spec (swarm-semantics §2.4). Labels, the number of replicas and the
/// update settings do not matter; the placement matters only where the task's node no longer meets it.
public enum DirtyCheck {
    /// The same task in every respect.
    SAME,
    /// Only the placement differs.
    OTHER_PLACEMENT,
    /// The task must be replaced.
    STALE;

    private static final EndpointSpec NO_ENDPOINT = new EndpointSpec(EndpointMode.VIP, List.of());

    /// Compares the spec from which a task was created with the current one.
    public static DirtyCheck of(ServiceSpec made, ServiceSpec present) {
        if (!endpoint(made).equals(endpoint(present))
                || present.runState().isRestartOf(made.runState())) {
            return STALE;
        }
        if (made.task().equals(present.task())) {
            return SAME;
        }
        return made.task().withPlacement(present.task().placement()).equals(present.task())
                ? OTHER_PLACEMENT
                : STALE;
    }

    /// Whether the task had ended when the operator asked to start its service.
    static boolean awaitsStart(Service service, ServiceSpec made, Task task) {
        return task.state().terminal()
                && task.meta().version() < service.specVersion()
                && service.spec().runState().isStartOf(made.runState());
    }

    /// Whether the task is up to date, for the task filter `_up-to-date`.
    public static boolean upToDate(View view, Service service, Task task) {
        if (task.specVersion() == service.specVersion()) {
            return true;
        }
        Node node = task.nodeId() == null ? null : view.node(task.nodeId()).orElse(null);
        return view.spec(service.id(), task.specVersion())
                .filter(made -> !awaitsStart(service, made, task))
                .map(made -> of(made, service.spec()).fits(service.spec(), node))
                .orElse(false);
    }

    /// Whether a task with this result may stay on its node.
    ///
    /// @param node the task's; null if it has none yet
    public boolean fits(ServiceSpec present, @Nullable Node node) {
        return switch (this) {
            case SAME -> true;
            case STALE -> false;
            case OTHER_PLACEMENT -> node != null && meets(present, node);
        };
    }

    private static boolean meets(ServiceSpec present, Node node) {
        return Constraints.allMatch(
                Constraints.parseStored(present.task().placement().constraints()), node);
    }

    private static EndpointSpec endpoint(ServiceSpec spec) {
        EndpointSpec said = spec.endpoint();
        return said == null ? NO_ENDPOINT : said;
    }
}
