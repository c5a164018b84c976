package belt.operations.applications.stack;

import belt.model.ServiceSpec;
import belt.operations.applications.service.Dependency;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Orders the steps for a stack's services by `depends_on`. A service that changes waits for those that it names; one that stays as it is
/// waits for nothing.
final class DeployOrder {
    private final StackSpec wanted;
    private final Map<String, StackStep> steps;
    private final Map<String, Integer> depths = new HashMap<>();
    private final Set<String> placed = new HashSet<>();

    private final List<StackStep> ordered = new ArrayList<>();

    private DeployOrder(StackSpec wanted, Map<String, StackStep> steps) {
        this.wanted = wanted;
        this.steps = steps;
    }

    /// @param steps by the name of their service
    /// @param first the services that give up a port, which another one may get
    static List<StackStep> of(StackSpec wanted, Map<String, StackStep> steps, List<String> first) {
        var order = new DeployOrder(wanted, steps);
        first.forEach(order::place);
        // by depth, so that all that can start has started before the first wait
        steps.keySet().stream().sorted(Comparator.comparingInt(order::depth)).forEach(order::place);
        return order.withWaits();
    }

    private int depth(String service) {
        Integer known = depths.get(service);
        if (known == null) {
            known =
                    wanted.dependencies(service).stream()
                            .mapToInt(each -> depth(each.service()) + 1)
                            .max()
                            .orElse(0);
            depths.put(service, known);
        }
        return known;
    }

    private void place(String service) {
        StackStep step = steps.get(service);
        if (step == null || !placed.add(service)) {
            return;
        }
        wanted.dependencies(service).forEach(each -> place(each.service()));
        ordered.add(step);
    }

    private List<StackStep> withWaits() {
        List<String> deployed = StackPlan.deployed(ordered);
        var awaited = new HashSet<Dependency>();
        var all = new ArrayList<StackStep>();
        for (StackStep step : ordered) {
            step.deployed()
                    .map(ServiceSpec::name)
                    .ifPresent(service -> {
                        List<String> remaining =
                                deployed.subList(deployed.indexOf(service), deployed.size());
                        for (Dependency dependency : wanted.dependencies(service)) {
                            if (awaited.add(dependency)) {
                                all.add(
                                        new ServiceStep.Await(
                                                dependency,
                                                deployed.contains(dependency.service()),
                                                remaining));
                            }
                        }
                    });
            all.add(step);
        }
        return all;
    }
}
