package belt.cli.command.service;

import belt.cli.command.Call;
import belt.cli.term.Interrupts;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.model.route.ProxyLabels;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.applications.service.ProjectMaintenance;
import belt.operations.applications.service.RouteState;
import belt.operations.applications.service.RouteStates;
import belt.operations.applications.service.ServiceProblem;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Ends a deployment with the URLs of its routes.
public final class RouteReport {
    private RouteReport() {}

    /// @param services the names of those that were deployed
    /// @param fails selects the routes that fail the command; the other problems are warnings
    /// @throws BeltException.OperationFailed if there is such a route
    public static void show(
            Call call, Apis apis, Collection<String> services, Predicate<RouteState> fails)
            throws InterruptedException {
        Map<String, String> projects =
                apis.recentManager().services().list().stream()
                        .filter(each -> services.contains(each.name()) && each.spec().hasRoutes())
                        .collect(
                                Collectors.toMap(
                                        ServiceSummary::name, each -> each.spec().project()));
        if (projects.isEmpty()) {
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
                .filter(each -> !each.problem().isEmpty() && !fails.test(each))
                .map(each -> each.problem() + " (belt why " + each.service() + ")")
                .distinct()
                .forEach(call.out()::warn);
        var maintenance = new TreeMap<String, ProjectMaintenance>();
        for (String project : Set.copyOf(projects.values())) {
            maintenance.put(project, ProjectMaintenance.of(apis.recentManager(), project));
        }
        for (RouteState each : call.out().structured() ? List.<RouteState>of() : states) {
            ProjectMaintenance own = maintenance.get(projects.getOrDefault(each.service(), ""));
            describe(each, own != null && own.state().closes(each.route()))
                    .ifPresent(call.out()::line);
        }
        maintenance
                .values()
                .forEach(
                        each -> MaintenanceNotice.find(call, each).ifPresent(call.out()::warnOnce));
        List<RouteState> down = states.stream().filter(fails).toList();
        if (!down.isEmpty()) {
            throw new BeltException.OperationFailed(
                            ServiceProblem.NOT_SERVED,
                            down.stream()
                                    .map(RouteState::problem)
                                    .distinct()
                                    .collect(Collectors.joining("; ")))
                    .withDetail("the services remain deployed")
                    .withRemedy("belt why " + down.getFirst().service());
        }
    }

    private static Optional<String> describe(RouteState state, boolean inMaintenance) {
        boolean untested = state.stage() == RouteState.Stage.UNTESTED;
        if (!untested
                && (state.stage() != RouteState.Stage.SERVED
                        || !state.route().redirect().isEmpty())) {
            return Optional.empty();
        }
        String verb =
                inMaintenance
                        ? " is in maintenance at "
                        : untested ? " is routed at " : " is served at ";
        return Optional.of(
                state.service() + verb + state.route().url() + (untested ? " (not tested)" : ""));
    }
}
