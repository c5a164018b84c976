package belt.operations.applications.stack;

import belt.client.ServiceSummary;
import belt.model.ServiceSpec;
import belt.model.exposure.Entrances;
import belt.model.exposure.RouteComparison;
import belt.model.route.Route;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.invocation.Risks;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;

/// Applies {@link RouteComparison} to the steps of a plan, and asks for consent.
public final class RouteExposure {
    private RouteExposure() {}

    /// The addresses that a less protected route newly serves after one of the steps, because their own route is missing.
    ///
    /// A route is missing before its service is created, while it moves to another service, and after it is removed.
    ///
    /// @param defined the services of the files, including those that the steps leave for a later command
    /// @param expected further routes that belong with these services
    static List<String> openedBy(
            StackPlan plan,
            Collection<ServiceSpec> defined,
            List<Route> expected,
            List<ServiceSpec> cluster) {
        if (expected.isEmpty()
                && Stream.concat(plan.services(), Stream.concat(defined.stream(), cluster.stream()))
                        .noneMatch(RouteExposure::hasProtectedRoute)) {
            return List.of();
        }
        var services = new HashMap<String, ServiceSpec>();
        cluster.forEach(spec -> services.put(spec.name(), spec));
        List<Route> first = RouteComparison.routes(cluster.stream());
        var states = new LinkedHashSet<List<Route>>();
        for (StackStep step : plan.steps()) {
            step.deployed().ifPresent(spec -> services.put(spec.name(), spec));
            if (step instanceof ServiceStep.RemoveService removal) {
                services.remove(removal.name());
            }
            states.add(RouteComparison.routes(services.values().stream()));
        }
        List<String> deployed = StackPlan.deployed(plan.steps());
        defined.stream()
                .filter(spec -> !deployed.contains(spec.name()))
                .forEach(spec -> services.put(spec.name(), spec));
        // A rollback checks its result with opened().
        List<Route> former = plan.isRollback() ? List.of() : first;
        return RouteComparison.openedDuring(
                states,
                first,
                RouteComparison.routes(services.values().stream()),
                Stream.concat(former.stream(), expected.stream()).toList());
    }

    /// Orders services so that a protected route outlasts the routes that would receive its requests.
    public static Comparator<ServiceSummary> removalOrder() {
        return Comparator.comparing(ServiceSummary::spec, RouteComparison.REMOVAL_ORDER);
    }

    public static boolean hasProtectedRoute(ServiceSpec service) {
        return service.routes().stream().anyMatch(Route::isProtected);
    }

    /// Asks for consent to the result of {@link StackPlan#openedRoutes}.
    public static void confirm(List<String> opened, Risks risks) {
        if (!opened.isEmpty()) {
            risks.acceptByName(
                    "a less protected route will serve %s while no service has the protected route"
                            .formatted(Risks.named(opened)),
                    Risk.EXPOSE);
        }
    }

    /// Asks for consent to the result of {@link Entrances#opened}.
    public static void confirmEntrances(List<String> opened, Risks risks) {
        if (!opened.isEmpty()) {
            risks.acceptByName(
                    "this gives more clients access to " + Risks.named(opened), Risk.EXPOSE);
        }
    }
}
