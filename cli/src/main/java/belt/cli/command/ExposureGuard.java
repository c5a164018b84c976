package belt.cli.command;

import belt.client.ClusterClient;
import belt.client.HistoryEntry;
import belt.client.ServiceSummary;
import belt.model.Edit;
import belt.model.ServiceSpec;
import belt.model.exposure.Entrances;
import belt.model.route.Route;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.deploy.PortsInUse;
import belt.operations.applications.stack.MetadataAccess;
import belt.operations.applications.stack.RouteExposure;
import belt.operations.applications.stack.ServiceStep;
import belt.operations.applications.stack.StackPlan;
import java.util.List;
import java.util.stream.Stream;

/// Asks before a command for single services, `belt undo` or a removal makes a service reachable by more clients.
public final class ExposureGuard {
    private ExposureGuard() {}

    /// @param current empty if the service is created
    public static void confirmChange(Call call, List<ServiceSpec> current, ServiceSpec wanted)
            throws InterruptedException {
        RouteExposure.confirmEntrances(
                MetadataAccess.opened(call.apis(), List.of(wanted), List.of()), call.risks());
        if (wanted.hasRoutes() || current.stream().anyMatch(Entrances::concerns)) {
            List<ServiceSpec> cluster =
                    call.apis().manager().client().services().list().stream()
                            .map(ServiceSummary::spec)
                            .toList();
            RouteExposure.confirmEntrances(
                    Entrances.of(cluster, List.of(wanted), List.of()).opened(), call.risks());
        }
    }

    /// Refuses ports that are in use, and asks about those that a cloud's firewall has open for another service.
    public static void confirmPorts(Call call, ClusterClient client, ServiceSpec wanted)
            throws InterruptedException {
        PortsInUse.check(client, List.of(wanted), List.of());
        new ApplicationsWiring(call.invocation())
                .confirmInheritedPorts(List.of(wanted), call.risks());
    }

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
