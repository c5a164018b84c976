package belt.cli.command;

import belt.client.ClusterClient;
import belt.client.HistoryEntry;
import belt.client.ServiceSummary;
import belt.model.Edit;
import belt.model.ServiceSpec;
import belt.model.route.Route;
import belt.operations.applications.stack.RouteExposure;
import belt.operations.applications.stack.ServiceStep;
import belt.operations.applications.stack.StackPlan;
import java.util.List;
import java.util.stream.Stream;

/// Asks before a removal, or `belt undo` after one, lets a less protected route serve the addresses of a protected one.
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
                    all.openedRoutes(List.of(), List.of(), client.services()::list), call.risks());
        }
    }

    /// Asks if a restored route would receive the requests of a protected route that was removed after it.
    ///
    /// @param later the changes since the service last had this spec
    public static void confirmRestoredRoutes(
            Call call, ClusterClient client, ServiceSpec restored, Stream<HistoryEntry> later) {
        List<Route> expected =
                later.flatMap(entry ->
                                entry.edit() instanceof Edit.OfService edit
                                        ? Stream.ofNullable(edit.before())
                                        : Stream.<ServiceSpec>empty())
                        .filter(spec -> !spec.name().equals(restored.name()))
                        .flatMap(spec -> spec.routes().stream())
                        .filter(Route::isProtected)
                        .toList();
        if (restored.hasRoutes() && !expected.isEmpty()) {
            var plan = new StackPlan("", List.of(new ServiceStep.CreateService(restored)));
            RouteExposure.confirm(
                    plan.openedRoutes(List.of(), expected, client.services()::list), call.risks());
        }
    }
}
