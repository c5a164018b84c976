package belt.cli.command.service;

import belt.cli.command.Call;
import belt.cli.term.Interrupts;
import belt.model.route.ProxyLabels;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.applications.service.RouteState;
import belt.operations.applications.service.RouteStates;
import java.util.Collection;
import java.util.List;

/// Ends a deployment with the URLs of its routes. What is missing is a warning: the cluster keeps trying, and the DNS may come later.
public final class RouteReport {
    private RouteReport() {}

    /// @param services the names of those that were deployed
    public static void show(Call call, Apis apis, Collection<String> services)
            throws InterruptedException {
        if (apis.recentManager().services().list().stream()
                .noneMatch(each -> services.contains(each.name()) && each.spec().hasRoutes())) {
            return;
        }
        List<RouteState> states;
        try (Progress progress = call.progress("route");
                Interrupts.Scope scope =
                        call.interrupts().watching("belt why " + ProxyLabels.SERVICE)) {
            scope.interruptible(true);
            states = RouteStates.await(apis, services, call.io().clock(), progress);
        }
        states.stream()
                .filter(each -> !each.problem().isEmpty())
                .map(each -> each.problem() + " (belt why " + each.service() + ")")
                .distinct()
                .forEach(call.out()::warn);
        for (RouteState each : states) {
            if (each.stage() == RouteState.Stage.SERVED
                    && each.route().redirect().isEmpty()
                    && !call.out().structured()) {
                call.out().line(each.service() + " is served at " + each.route().url());
            } else if (each.stage() == RouteState.Stage.UNTESTED && !call.out().structured()) {
                call.out()
                        .line(
                                each.service()
                                        + " is routed at "
                                        + each.route().url()
                                        + " (not tested)");
            }
        }
    }
}
