package belt.operations.up;

import belt.core.BeltException;
import belt.core.yaml.YamlProblem;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.up.clusterfile.AppliedNode;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.MachineLabels;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.cluster.StoppedMachines;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Compares a file with the current state. Changes nothing.
final class UpPlanner {
    private UpPlanner() {}

    /// The steps from the current state to what the file asks for, in the order to do them; empty if nothing differs.
    ///
    /// @param fitting the machines that have their group's size under another name
    /// @param services the deployment of the file's own services
    /// @throws BeltException.InvalidInput for a change that requires rebuilding a machine
    static List<UpStep> plan(
            ClusterFile file, CurrentState currentState, Set<String> fitting, StackPlan services) {
        var steps = new ArrayList<UpStep>();
        for (ClusterFile.Machines group : file.machines()) {
            for (String name : group.names()) {
                refuseRebuild(group, fitting.contains(name), currentState.machines().get(name));
            }
        }
        steps.addAll(nodes(file, currentState));
        if (isOutOfSight(file, currentState)) {
            return List.copyOf(steps);
        }
        if (!currentState.withoutHello().isEmpty()) {
            steps.add(new UpStep.LoadImage("hello", currentState.withoutHello()));
        }
        join(file, currentState, steps);
        for (ClusterFile.Machines group : file.machines()) {
            adjust(group, currentState, steps);
            engines(group, currentState, steps);
        }
        steps.addAll(
                AvailabilityPlanner.plan(
                        file, name -> !isFresh(name, currentState), currentState.nodes()));
        if (services.changes()) {
            steps.add(new UpStep.Deploy(services));
        }
        removals(file, currentState, steps);
        return List.copyOf(steps);
    }

    /// What is wrong with an own server shows only once belt has logged in, so new ones come before all that costs money.
    private static List<UpStep> nodes(ClusterFile file, CurrentState currentState) {
        List<ClusterFile.Machines> groups = List.copyOf(MachineGroups.merged(file.machines()));
        Map<Boolean, List<ClusterFile.Machines>> byOwn =
                groups.stream()
                        .collect(
                                Collectors.partitioningBy(
                                        group -> Nodes.isExternal(group.provider())));
        List<ClusterFile.Machines> own = byOwn.getOrDefault(true, List.of());
        List<String> servers =
                own.stream()
                        .flatMap(group -> group.names().stream())
                        .filter(name -> isFresh(name, currentState))
                        .toList();
        List<UpStep> others = nodes(file, byOwn.getOrDefault(false, List.of()), currentState);
        if (servers.isEmpty() || others.stream().noneMatch(UpStep.MakeMachines.class::isInstance)) {
            return nodes(file, groups, currentState);
        }
        var steps = new ArrayList<>(nodes(file, own, currentState));
        steps.add(
                new UpStep.CheckServers(
                        file, servers, Stream.concat(steps.stream(), others.stream()).toList()));
        steps.addAll(others);
        return steps;
    }

    private static List<UpStep> nodes(
            ClusterFile file, List<ClusterFile.Machines> groups, CurrentState currentState) {
        var steps = new ArrayList<UpStep>();
        groups.forEach(group -> machines(group, currentState, steps));
        groups.forEach(
                group -> provision(group, currentState, isOutOfSight(file, currentState), steps));
        return steps;
    }

    /// Whether there may be a cluster that cannot be queried, since the machines of its managers are stopped or do not
    /// answer: they are recovered first, and then compared.
    public static boolean isOutOfSight(ClusterFile file, CurrentState currentState) {
        return currentState.nodes().isEmpty()
                && file.machines().stream()
                        .filter(ClusterFile.Machines::manager)
                        .flatMap(group -> group.names().stream())
                        .filter(name -> !currentState.provisioned().contains(name))
                        .map(currentState.machines()::get)
                        .anyMatch(
                                machine -> machine != null && machine.state() != MachineState.NEW);
    }

    private static void machines(
            ClusterFile.Machines group, CurrentState currentState, List<UpStep> steps) {
        var missing = new ArrayList<String>();
        var stopped = new ArrayList<String>();
        for (String name : group.names()) {
            Machine machine = currentState.machines().get(name);
            if (machine == null || machine.state() == MachineState.NEW) {
                missing.add(name); // a partly created machine is completed
            } else if (StoppedMachines.isRecorded(machine)) {
                stopped.add(name);
            }
        }
        if (!missing.isEmpty()) {
            steps.add(new UpStep.MakeMachines(group, List.copyOf(missing)));
        }
        if (!stopped.isEmpty()) {
            steps.add(new UpStep.StartMachines(List.copyOf(stopped)));
        }
    }

    private static void refuseRebuild(
            ClusterFile.Machines group, boolean fits, @Nullable Machine machine) {
        if (machine == null || UnfinishedOrders.isHalfMade(machine)) {
            return;
        }
        boolean otherSize = group.sizeGiven() && !group.size().equals(machine.size()) && !fits;
        if (otherSize || !group.provider().equals(machine.provider())) {
            throw new BeltException.InvalidInput(
                            YamlProblem.BAD_VALUE,
                            group.where()
                                    + ": machine "
                                    + machine.name()
                                    + " uses "
                                    + (otherSize ? machine.size() : machine.provider())
                                    + ", but the file specifies "
                                    + (otherSize ? group.size() : group.provider()))
                    .withDetail(
                            otherSize
                                    ? "set size: "
                                            + machine.size()
                                            + " in the file to keep it, or resize the machine, which preserves its disk"
                                    : "machines are never recreated automatically: remove it from the file, run belt up, add it"
                                            + " back, and run belt up again")
                    .withRemedy(
                            otherSize
                                    ? "belt resize " + group.size() + " " + machine.name()
                                    : "belt rm " + machine.name());
        }
    }

    private static void provision(
            ClusterFile.Machines group,
            CurrentState currentState,
            boolean managersSilent,
            List<UpStep> steps) {
        var fresh = new ArrayList<String>();
        var broken = new ArrayList<String>();
        Set<String> provisioned = Set.copyOf(currentState.provisioned());
        for (String name : group.names()) {
            CurrentState.PresentNode node = currentState.nodes().get(name);
            Machine machine = currentState.machines().get(name);
            boolean answers = provisioned.contains(name);
            if (machine != null && StoppedMachines.isRecorded(machine)) {
                continue; // starting it restores it completely
            }
            if (machine != null
                    && machine.labels().containsKey(MachineLabels.AUTOSCALED)
                    && managersSilent) {
                continue; // it has no API port, so only a manager can tell whether it works
            }
            if (isFresh(name, currentState) && !answers) {
                fresh.add(name);
            } else if (!answers || node != null && !node.ready()) {
                broken.add(name);
            }
        }
        if (!fresh.isEmpty()) {
            steps.add(new UpStep.Provision(group, List.copyOf(fresh)));
        }
        if (!broken.isEmpty()) {
            steps.add(new UpStep.Repair(List.copyOf(broken)));
        }
    }

    /// Whether it is not a node yet, or its machine is gone and created again.
    private static boolean isFresh(String name, CurrentState currentState) {
        CurrentState.PresentNode node = currentState.nodes().get(name);
        return node == null || !node.ready() && !currentState.machines().containsKey(name);
    }

    private static void join(ClusterFile file, CurrentState currentState, List<UpStep> steps) {
        var managers = new ArrayList<String>();
        var workers = new ArrayList<String>();
        for (ClusterFile.Machines group : file.machines()) {
            for (String name : group.names()) {
                if (isFresh(name, currentState)) {
                    (group.manager() ? managers : workers).add(name);
                }
            }
        }
        Set<String> newManagers = Set.copyOf(managers);
        if (currentState.nodes().isEmpty()) {
            String first = managers.removeFirst();
            steps.add(
                    new UpStep.InitCluster(
                            file.name(), first, file.pool(), file.largest().names().size()));
        }
        if (!managers.isEmpty()) {
            steps.add(new UpStep.Join(List.copyOf(managers), true));
        }
        steps.addAll(AvailabilityPlanner.plan(file, newManagers::contains, Map.of()));
        if (!workers.isEmpty()) {
            steps.add(new UpStep.Join(List.copyOf(workers), false));
            steps.addAll(AvailabilityPlanner.plan(file, Set.copyOf(workers)::contains, Map.of()));
        }
    }

    private static void adjust(
            ClusterFile.Machines group, CurrentState currentState, List<UpStep> steps) {
        for (String name : group.names()) {
            CurrentState.PresentNode node = currentState.nodes().get(name);
            if (node != null && node.manager() != group.manager() && decidesRole(group, node)) {
                steps.add(new UpStep.ChangeRole(name, node.id(), group.manager()));
            }
            Map<String, String> labels = node == null ? Map.of() : node.labels();
            Map<String, String> merged =
                    AppliedNode.visible(AppliedNode.merge(labels, group.labels()));
            if (!merged.equals(AppliedNode.visible(labels))) {
                var gone = new TreeSet<>(AppliedNode.visible(labels).keySet());
                gone.removeAll(merged.keySet());
                steps.add(new UpStep.SetLabels(name, group.labels(), List.copyOf(gone)));
            }
        }
    }

    private static void engines(
            ClusterFile.Machines group, CurrentState currentState, List<UpStep> steps) {
        var byApplied = new TreeMap<String, List<String>>();
        for (String name : group.names()) {
            CurrentState.PresentNode node = currentState.nodes().get(name);
            String applied =
                    node == null || isFresh(name, currentState)
                            ? ""
                            : node.settings().engineOptions();
            if (group.engine() && !applied.equals(group.engineOptions())) {
                byApplied.computeIfAbsent(applied, _ -> new ArrayList<>()).add(name);
            }
        }
        byApplied.forEach((applied, names) ->
                steps.add(
                        new UpStep.ConfigureEngines(
                                List.copyOf(names), applied, group.engineOptions())));
    }

    /// The file decides a role only if it names it or named it before.
    private static boolean decidesRole(ClusterFile.Machines group, CurrentState.PresentNode node) {
        return group.roleGiven() || AppliedNode.of(node.labels()).manager();
    }

    private static void removals(ClusterFile file, CurrentState currentState, List<UpStep> steps) {
        Set<String> specified = Set.copyOf(file.names());
        var nodes = new ArrayList<UpStep.DepartingNode>();
        new TreeMap<>(currentState.nodes())
                .forEach((name, node) -> {
                    if (!specified.contains(name) && currentState.made().contains(name)) {
                        nodes.add(new UpStep.DepartingNode(name, node.id(), node.manager()));
                    }
                });
        List<String> superfluous =
                currentState.made().stream()
                        .filter(name -> !specified.contains(name))
                        .sorted(belt.core.NaturalOrder.INSTANCE)
                        .toList();
        if (!superfluous.isEmpty()) {
            steps.add(new UpStep.RemoveMachines(superfluous, List.copyOf(nodes)));
        }
    }
}
