package belt.operations.up;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.model.Availability;
import belt.model.NodeSpec;
import belt.model.Role;
import belt.model.placement.HostFacts;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.api.Managers;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.relocation.JoiningHosts;
import belt.operations.applications.relocation.Relocation;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.machines.machine.MachineCreator;
import belt.operations.machines.node.ManagerSearch;
import belt.operations.membership.member.Outage;
import belt.operations.up.clusterfile.AppliedNode;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.state.ClusterState;
import belt.provider.CreatePlan;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Predicts what the steps of `up` put at risk.
record RiskForecast(
        ClusterState cluster,
        Apis apis,
        ManagerSearch search,
        MachineCreator creator,
        ClusterProviders providers,
        BiFunction<Managers, Set<String>, Outage> outages) {
    UpRisks of(CurrentState currentState, List<UpStep> steps, List<StackPlan> stacks)
            throws InterruptedException {
        if (currentState.nodes().isEmpty()) {
            return unseen(steps);
        }
        if (steps.stream().allMatch(UpStep.Repair.class::isInstance)) {
            return new UpRisks(
                    Forecast.of(apis.recentManager()).reassigningClaims(),
                    Relocation.NONE,
                    Optional.empty());
        }
        ClusterClient client = apis.manager().client();
        MachineNodes nodes = MachineNodes.of(cluster, client.nodes().list());
        Forecast forecast = Forecast.of(client).reassigningClaims();
        changeNodes(forecast, steps, nodes);
        if (forecast.mayEvict()
                || Stream.concat(UpStep.deployments(steps), stacks.stream())
                        .anyMatch(plan -> plan.services().findAny().isPresent())) {
            addMachines(forecast, steps, currentState);
        }
        return new UpRisks(forecast, Relocation.NONE, quorumLoss(steps, nodes));
    }

    /// No manager has answered: there is no cluster yet, or the machines to remove are its silent managers.
    private UpRisks unseen(List<UpStep> steps) throws InterruptedException {
        Set<String> removed =
                only(UpStep.RemoveMachines.class, steps)
                        .flatMap(step -> step.names().stream())
                        .collect(Collectors.toSet());
        if (removed.isEmpty()) {
            return UpRisks.NONE;
        }
        Managers managers = search.all();
        return new UpRisks(
                null, outages.apply(managers, removed).ofDeletion(), managers.lossWithout(removed));
    }

    private static Map<String, Map<String, String>> labels(List<UpStep> steps) {
        return only(UpStep.SetLabels.class, steps)
                .collect(Collectors.toMap(UpStep.SetLabels::name, UpStep.SetLabels::labels));
    }

    private static Map<String, Availability> availability(List<UpStep> steps) {
        var availability = new HashMap<String, Availability>();
        only(UpStep.SetAvailability.class, steps)
                .forEach(each ->
                        each.names().forEach(name -> availability.put(name, each.availability())));
        return availability;
    }

    private static void changeNodes(Forecast forecast, List<UpStep> steps, MachineNodes nodes) {
        Map<String, Map<String, String>> labels = labels(steps);
        Map<String, Boolean> roles =
                only(UpStep.ChangeRole.class, steps)
                        .collect(
                                Collectors.toMap(
                                        UpStep.ChangeRole::id, UpStep.ChangeRole::manager));
        Set<String> removed =
                only(UpStep.RemoveMachines.class, steps)
                        .flatMap(step -> step.namesById().keySet().stream())
                        .collect(Collectors.toSet());
        var labelsById = new HashMap<String, Map<String, String>>();
        labels.forEach((name, wanted) ->
                nodes.find(name).ifPresent(node -> labelsById.put(node.id(), wanted)));
        Map<String, Availability> availability = availability(steps);
        for (NodeSummary node : nodes.all()) {
            NodeSpec spec = node.spec();
            Availability wanted = availability.get(nodes.nameOf(node));
            if (wanted != null) {
                spec = spec.withAvailability(wanted);
            }
            if (labelsById.containsKey(node.id())) {
                spec = spec.withLabels(AppliedNode.merge(spec.labels(), labelsById.get(node.id())));
            }
            if (roles.containsKey(node.id())) {
                spec = spec.withRole(roles.get(node.id()) ? Role.MANAGER : Role.WORKER);
            }
            if (!spec.equals(node.spec())) {
                forecast.change(node, spec);
            }
        }
        forecast.delete(nodes.all().stream().filter(node -> removed.contains(node.id())).toList());
    }

    private void addMachines(Forecast forecast, List<UpStep> steps, CurrentState current)
            throws InterruptedException {
        Map<String, Map<String, String>> labels = labels(steps);
        Map<String, Availability> availability = availability(steps);
        var ordered = new HashMap<String, HostFacts>();
        for (UpStep.MakeMachines step : only(UpStep.MakeMachines.class, steps).toList()) {
            HostFacts host = describe(step);
            step.names().forEach(name -> ordered.put(name, host));
        }
        for (UpStep.Join join : only(UpStep.Join.class, steps).toList()) {
            for (String name : join.names()) {
                if (availability.getOrDefault(name, Availability.ACTIVE) != Availability.ACTIVE) {
                    continue;
                }
                Machine machine = current.machines().get(name);
                HostFacts host =
                        machine != null && current.provisioned().contains(name)
                                ? JoiningHosts.describe(apis, machine)
                                : ordered.getOrDefault(name, HostFacts.unknown(true));
                forecast.join(name, join.manager(), labels.getOrDefault(name, Map.of()), host);
            }
        }
    }

    private HostFacts describe(UpStep.MakeMachines step) throws InterruptedException {
        ClusterFile.Machines group = step.group();
        if (Nodes.isExternal(group.provider())) {
            return HostFacts.unknown(group.engine());
        }
        try (MachineProvider provider = providers.open(group.provider(), group.options())) {
            CreatePlan plan =
                    creator.plan(group.provider(), MachineChanges.request(group, step.names()));
            String size =
                    plan.batches().stream()
                            .map(batch -> batch.spec().size())
                            .findFirst()
                            .orElse(group.size());
            return HostFacts.expected(
                    group.engine(),
                    plan.platform().map(CreatePlan.Platform::architecture).orElse(""),
                    0,
                    provider.size(size).memoryBytes(),
                    List.of());
        } catch (BeltException _) {
            // A plan needs no credentials, and creating the machines reports the error.
            return HostFacts.unknown(group.engine());
        }
    }

    /// Steps that bring managers come first; then the leader, which refuses a demotion that costs the quorum, has the last word.
    private static Optional<String> quorumLoss(List<UpStep> steps, MachineNodes nodes) {
        var leaving = new HashSet<String>();
        for (UpStep step : steps) {
            switch (step) {
                case UpStep.RemoveMachines removal -> leaving.addAll(removal.namesById().values());
                case UpStep.ChangeRole(var name, _, var manager) when !manager -> leaving.add(name);
                case UpStep.Join(_, var manager) when !manager -> {}
                case UpStep.Repair(var names) when areWorkers(names, nodes) -> {}
                case UpStep.StartMachines(var names) when areWorkers(names, nodes) -> {}
                case UpStep.Join _,
                        UpStep.ChangeRole _,
                        UpStep.StartMachines _,
                        UpStep.Repair _ -> {
                    return Optional.empty();
                }
                default -> {}
            }
        }
        return Managers.of(nodes).lossAfter(leaving);
    }

    private static boolean areWorkers(List<String> names, MachineNodes nodes) {
        return names.stream()
                .flatMap(name -> nodes.findOfMachine(name).stream())
                .noneMatch(NodeSummary::manager);
    }

    private static <T> Stream<T> only(Class<T> kind, List<?> steps) {
        return steps.stream().filter(kind::isInstance).map(kind::cast);
    }
}
