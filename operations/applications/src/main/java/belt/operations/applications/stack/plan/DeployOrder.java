package belt.operations.applications.stack.plan;

import belt.model.ServiceSpec;
import belt.model.exposure.RouteComparison;
import belt.operations.applications.service.Dependency;
import belt.operations.applications.stack.StackSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Orders the steps for a stack's services by `depends_on`, and scheduled jobs after migrations. A service that changes waits for those that it names; one
/// that stays as it is waits for nothing.
final class DeployOrder {
    private final StackSpec wanted;
    private final Map<String, StackStep> steps;
    private final Map<String, Integer> depths = new HashMap<>();
    private final Set<String> placed = new HashSet<>();
    private final Set<String> waiting = new HashSet<>();
    private final List<ServiceSpec> guards;

    private final List<StackStep> ordered = new ArrayList<>();

    private DeployOrder(StackSpec wanted, Map<String, StackStep> steps) {
        this.wanted = wanted;
        this.steps = steps;
        this.guards =
                steps.values().stream()
                        .flatMap(step -> step.deployed().stream())
                        .filter(RouteComparison::hasProtectedRoute)
                        .toList();
    }

    /// @param steps by the name of their service
    /// @param first the services that give up a port, which another one may get
    static List<StackStep> of(StackSpec wanted, Map<String, StackStep> steps, List<String> first) {
        var order = new DeployOrder(wanted, steps);
        first.forEach(service -> order.place(service, false));
        // by depth, so that all that can start has started before the first wait
        steps.keySet().stream()
                .sorted(Comparator.comparingInt(order::depth))
                .forEach(service -> order.place(service, true));
        return order.withWaits();
    }

    private int depth(String service) {
        Integer known = depths.get(service);
        if (known == null) {
            known =
                    wanted.prerequisites(service).stream()
                            .mapToInt(each -> depth(each.service()) + 1)
                            .max()
                            .orElse(0);
            depths.put(service, known);
        }
        return known;
    }

    /// @param guardsFirst whether services with protected routes precede those whose routes would receive their requests
    private void place(String service, boolean guardsFirst) {
        StackStep step = steps.get(service);
        if (step == null || !placed.add(service)) {
            return;
        }
        waiting.add(service);
        wanted.prerequisites(service).forEach(each -> place(each.service(), guardsFirst));
        if (guardsFirst) {
            step.deployed().ifPresent(this::placeGuards);
        }
        waiting.remove(service);
        ordered.add(step);
    }

    /// `depends_on` takes precedence, so this omits a service that depends on one that is waiting for its place.
    private void placeGuards(ServiceSpec service) {
        for (ServiceSpec guard : guards) {
            if (RouteComparison.needsGuard(service, guard)
                    && Collections.disjoint(
                            wanted.withDependencies(List.of(guard.name())), waiting)) {
                place(guard.name(), true);
            }
        }
    }

    private List<StackStep> withWaits() {
        List<String> deployed = StackPlan.deployed(ordered);
        var awaited = new HashSet<Dependency>();
        var all = new ArrayList<StackStep>();
        for (StackStep step : ordered) {
            step.deployed()
                    .map(ServiceSpec::name)
                    .ifPresent(service -> {
                        for (Dependency dependency : wanted.prerequisites(service)) {
                            if (awaited.add(dependency)) {
                                all.add(
                                        new ServiceStep.Await(
                                                dependency,
                                                deployed.contains(dependency.service())));
                            }
                        }
                    });
            all.add(step);
        }
        return all;
    }
}
