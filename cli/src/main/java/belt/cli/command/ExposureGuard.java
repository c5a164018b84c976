package belt.cli.command;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.model.Dialect;
import belt.model.ServiceSpec;
import belt.operations.applications.stack.RollbackChecks;
import belt.operations.applications.stack.RouteExposure;
import belt.operations.applications.stack.StackPlan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Asks before `belt undo`, `belt op cancel` or a removal makes a service reachable by more clients.
public final class ExposureGuard {
    private ExposureGuard() {}

    /// @param plans in the order of execution
    /// @param services at least the services that they remove
    public static void confirmRemoval(
            Call call, ClusterClient client, List<StackPlan> plans, List<ServiceSummary> services) {
        if (services.stream()
                .map(ServiceSummary::spec)
                .anyMatch(RouteExposure::hasProtectedRoute)) {
            var all =
                    new StackPlan(
                            "", plans.stream().flatMap(plan -> plan.steps().stream()).toList());
            RouteExposure.confirm(
                    all.openedRoutes(List.of(), client.services()::list), call.risks());
        }
    }

    /// As in `belt service rollback`, a reopened port needs consent only in a Compose project.
    ///
    /// @param current null if the service is recreated
    /// @param restored null if the service is removed
    public static void confirm(
            Call call,
            ClusterClient client,
            @Nullable ServiceSpec current,
            @Nullable ServiceSpec restored) {
        if (current != null && restored != null) {
            RollbackChecks.checkPorts(
                    current,
                    restored,
                    current.dialect() == Dialect.COMPOSE
                            ? call.risks()::accept
                            : (text, _) -> call.out().warn(text));
        }
        RollbackChecks.checkRoutes(
                client,
                current == null ? List.of() : List.of(current),
                restored == null ? List.of() : List.of(restored),
                call.risks()::accept);
    }
}
