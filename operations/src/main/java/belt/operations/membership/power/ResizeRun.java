package belt.operations.membership.power;

import belt.core.Outcome;
import belt.operations.membership.power.ResizePlan.Change;
import belt.operations.membership.rolling.MachineSteps;
import belt.operations.membership.rolling.PowerChange;
import belt.operations.membership.rolling.RollingOperation;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Carries a resize out, group by group.
public final class ResizeRun {

    private final ClusterState cluster;
    private final MachineSteps steps;
    private final RollingOperation rollingOperation;

    public ResizeRun(ClusterState cluster, MachineSteps steps, RollingOperation rollingOperation) {
        this.cluster = cluster;
        this.steps = steps;
        this.rollingOperation = rollingOperation;
    }

    public void run(ResizeOrder order) throws InterruptedException {
        boolean anyDown = order.groups().stream().flatMap(List::stream).anyMatch(Change::down);
        Set<String> members = anyDown ? steps.members() : Set.of();
        List<Outcome<Machine>> outcomes =
                rollingOperation.run(
                        order.groups(), Change::machine, group -> steps(group, members));
        OutcomeSummary.remember(cluster, outcomes);
        OutcomeSummary.require(outcomes, "were not resized");
    }

    private List<RollingOperation.Step> steps(List<Change> group, Set<String> members) {
        Map<String, List<String>> addresses =
                group.stream()
                        .filter(Change::down)
                        .map(Change::machine)
                        .collect(Collectors.toMap(Machine::name, Machine::addresses));
        Predicate<Machine> down = each -> addresses.containsKey(each.name());
        // its certificate must name a new address
        Predicate<Machine> moved = each -> !each.addresses().equals(addresses.get(each.name()));
        String size = group.getFirst().size().text();
        return List.of(
                steps.resize(size, MachineState.ACTIVE, down.negate()),
                steps.resize(size, MachineState.STOPPED, down.negate()),
                steps.power(PowerChange.STOP, "stopping", down),
                steps.resize(size, MachineState.STOPPED, down),
                steps.power(PowerChange.START, "starting", down),
                steps.recover(
                        members,
                        (_, each) -> down.test(each) && each.state() == MachineState.ACTIVE,
                        moved),
                steps.done("is " + size, _ -> true));
    }
}
