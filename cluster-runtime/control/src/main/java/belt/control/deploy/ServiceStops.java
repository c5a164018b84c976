package belt.control.deploy;

import belt.model.Dialect;
import belt.model.NodeState;
import belt.model.Service;
import belt.model.ServiceSpec;
import java.util.Optional;

/// Stops services for a step of a deployment, and notes which of them start again after a failure.
record ServiceStops(ObjectWrites objects, StateWriter writer) {
    /// A service that had ended by itself is not started again.
    void stop(Service service) {
        ServiceSpec spec = service.spec();
        boolean staysEnded =
                spec.schedule().isEmpty()
                        && (spec.job() || spec.dialect().has(Dialect.Rule.CONTAINER_LIFECYCLE))
                        && isIdle(service);
        objects.change(
                writer.storing(
                        staysEnded ? writer.state() : writer.state().withStopped(spec.name())),
                service,
                each -> each.withRunState(each.runState().stop(null)));
    }

    /// Ignores tasks on nodes that are down.
    boolean isIdle(Service service) {
        return objects.store()
                .read(view ->
                        view.tasksOf(service.id()).stream()
                                .allMatch(task ->
                                        task.state().terminal()
                                                || Optional.ofNullable(task.nodeId())
                                                        .flatMap(view::node)
                                                        .filter(node ->
                                                                node.status().state()
                                                                        == NodeState.DOWN)
                                                        .isPresent()));
    }
}
