package belt.operations.power;

import belt.core.BeltException;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.cluster.ClusterContext;
import belt.operations.cluster.Nodes;
import belt.operations.cluster.OperateProblem;
import belt.operations.machine.MachineOperations;
import belt.operations.machine.OutcomeSummary;
import belt.operations.power.ResizePlan.Change;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Carries a resize out, group by group.
///
/// @param clusterContext the cluster
/// @param progress shows how far each machine is
public record ResizeRun(ClusterContext clusterContext, Progress progress) {
    public void run(ResizeOrder order) throws InterruptedException {
        List<Outcome<Machine>> outcomes =
                new RollingBatches(clusterContext, progress).run(order.groups(), this::group);
        OutcomeSummary.remember(clusterContext.cluster(), outcomes);
        OutcomeSummary.require(outcomes, "were not resized");
    }

    private List<Outcome<Machine>> group(List<Change> group) throws InterruptedException {
        var work = new MachineOperations(clusterContext, progress);
        var back = new RecoveryWaiter(clusterContext, progress, false);
        var failed = new LinkedHashMap<String, BeltException>();
        List<Machine> down = group.stream().filter(Change::down).map(Change::machine).toList();
        Set<String> members = down.isEmpty() ? Set.of() : back.members();
        var done = new LinkedHashMap<String, Machine>();
        String size = group.getFirst().size().text();
        for (MachineState state : List.of(MachineState.ACTIVE, MachineState.STOPPED)) {
            List<Machine> ready =
                    group.stream()
                            .filter(change -> !change.down() && change.machine().state() == state)
                            .map(Change::machine)
                            .toList();
            change(work, ready, size, state, failed)
                    .forEach(machine -> done.put(machine.name(), machine));
        }
        if (!down.isEmpty()) {
            down.forEach(machine -> progress.state(machine.name(), "stopping"));
            List<Machine> stopped = keep(work.stop(down), failed);
            change(work, stopped, size, MachineState.STOPPED, failed)
                    .forEach(machine -> done.put(machine.name(), machine));
        }
        if (!down.isEmpty()) { // also those whose resize failed: nothing stays down
            down.forEach(machine -> progress.state(machine.name(), "starting"));
            List<Machine> started = keep(work.start(down), failed);
            started.forEach(machine -> done.computeIfPresent(machine.name(), (_, _) -> machine));
            back.asNodes(
                            started.stream()
                                    .filter(machine -> !members.contains(machine.name()))
                                    .filter(machine -> hasMoved(machine, down))
                                    .toList())
                    .forEach(failed::putIfAbsent);
            back.asMembers(
                            started.stream()
                                    .filter(machine -> members.contains(machine.name()))
                                    .toList())
                    .forEach(failed::putIfAbsent);
        }
        var outcomes = new ArrayList<Outcome<Machine>>();
        for (Change change : group) {
            String name = change.machine().name();
            BeltException problem = failed.get(name);
            Machine machine = done.get(name);
            if (problem != null || machine == null) {
                outcomes.add(new Outcome.Failed<>(name, problem == null ? lost(name) : problem));
            } else {
                progress.done(name, "is " + change.size().text());
                outcomes.add(new Outcome.Done<>(name, machine));
            }
        }
        return outcomes;
    }

    /// Whether a node has another address than before: its certificate must name it.
    private boolean hasMoved(Machine machine, List<Machine> before) {
        return Nodes.isNode(clusterContext.cluster(), machine)
                && before.stream()
                        .anyMatch(was ->
                                was.name().equals(machine.name())
                                        && !was.addresses().equals(machine.addresses()));
    }

    private List<Machine> change(
            MachineOperations work,
            List<Machine> machines,
            String size,
            MachineState state,
            Map<String, BeltException> failed)
            throws InterruptedException {
        if (machines.isEmpty()) {
            return List.of();
        }
        machines.forEach(machine -> progress.state(machine.name(), "changing its size"));
        return keep(work.resize(machines, size, state), failed);
    }

    private static BeltException lost(String name) {
        return new BeltException.OperationFailed(
                OperateProblem.NOT_READY, name + " was not resized, and nobody said why");
    }

    /// The values of those that went well; the first problem of each other one.
    static List<Machine> keep(List<Outcome<Machine>> outcomes, Map<String, BeltException> failed) {
        for (Outcome<Machine> outcome : outcomes) {
            if (outcome instanceof Outcome.Failed<Machine>(var name, var problem)) {
                failed.putIfAbsent(name, problem);
            }
        }
        return OutcomeSummary.values(outcomes);
    }
}
