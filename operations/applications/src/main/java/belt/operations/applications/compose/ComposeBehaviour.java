package belt.operations.applications.compose;

import belt.core.json.JsonObject;
import belt.model.Dialect.Rule;
import belt.model.RestartCondition;
import belt.model.ServiceSpec;
import belt.model.TaskOption;
import belt.operations.applications.stack.AnonymousVolumes;
import java.util.List;
import java.util.stream.Stream;

/// Makes the tasks of a service behave like containers of Docker Compose.
///
/// @param key the service's name in the file
record ComposeBehaviour(Namespace names, String key, JsonObject service) {
    /// Returns the spec unchanged for a stack.
    ServiceSpec applyTo(ServiceSpec converted) {
        if (!names.compose().dialect().has(Rule.CONTAINER_LIFECYCLE)) {
            return converted;
        }
        ServiceSpec spec = TaskOption.KEEP_UNHEALTHY.addTo(withRestart(converted));
        if (!startsWhenHealthy(spec)) {
            spec = TaskOption.START_UNCHECKED.addTo(spec);
        }
        spec = TaskOption.LITERAL_ENV.addTo(spec);
        if (service.has("entrypoint") && spec.container().command().isEmpty()) {
            // the engine's way to clear the image's entrypoint
            spec = spec.changeContainer(container -> container.command(List.of("")));
        }
        return AnonymousVolumes.nameListed(spec);
    }

    private ServiceSpec withRestart(ServiceSpec spec) {
        if (spec.job()) {
            return service.text("restart").equals("no") && !service.has("deploy", "restart_policy")
                    ? withCondition(spec, RestartCondition.NONE)
                    : spec;
        }
        boolean never =
                service.has("deploy", "restart_policy")
                        ? spec.task().restart().isNever()
                        : Values.text(service, "restart", "no").equals("no");
        // with the condition `none`, a drain or a reboot would stop the service for good
        return TaskOption.RESUME.addTo(
                never
                        ? TaskOption.FINAL_EXIT.addTo(
                                withCondition(spec, RestartCondition.ON_FAILURE))
                        : spec);
    }

    private static ServiceSpec withCondition(ServiceSpec spec, RestartCondition condition) {
        return spec.changeTask(task -> task.withRestart(task.restart().withCondition(condition)));
    }

    /// Whether another service, a rolling update or a route relies on the first health check.
    private boolean startsWhenHealthy(ServiceSpec spec) {
        return spec.update() != null
                || spec.hasRoutes()
                || Stream.concat(
                                names.compose().section("services").values().stream(),
                                names.compose().inactive().values().stream())
                        .anyMatch(other ->
                                other.text(DependsOn.KEY, key, "condition")
                                        .equals("service_healthy"));
    }
}
