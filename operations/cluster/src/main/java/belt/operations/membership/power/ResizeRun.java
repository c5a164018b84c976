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
import java.util.function.BiFunction;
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
        Predicate<Machine> wasStopped =
                among(group, change -> change.machine().state() == MachineState.STOPPED);
        return List.of(
                resize(group, MachineState.ACTIVE, down.negate()),
                resize(group, MachineState.STOPPED, down.negate()),
                steps.withdrawFromDns(
                        PowerChange.STOP, down.and(each -> members.contains(each.name()))),
                // some providers start a machine when its size has changed
                steps.power(
                        PowerChange.STOP,
                        "stopping",
                        down.or(wasStopped.and(each -> each.state() == MachineState.ACTIVE))),
                resize(group, MachineState.STOPPED, down),
                steps.power(PowerChange.START, "starting", down),
                steps.recover(
                        members,
                        (_, each) -> down.test(each) && each.state() == MachineState.ACTIVE,
                        moved),
                perSize(group, (size, sized) -> steps.done("is " + size, sized)));
    }

    private RollingOperation.Step resize(
            List<Change> group, MachineState state, Predicate<Machine> chosen) {
        return perSize(group, (size, sized) -> steps.resize(size, state, chosen.and(sized)));
    }

    /// An amount of memory can mean a different type in each region and at each provider.
    private static RollingOperation.Step perSize(
            List<Change> group,
            BiFunction<String, Predicate<Machine>, RollingOperation.Step> step) {
        return batch -> {
            for (String size :
                    group.stream().map(change -> change.size().text()).distinct().toList()) {
                step.apply(size, among(group, change -> change.size().text().equals(size)))
                        .run(batch);
            }
        };
    }

    private static Predicate<Machine> among(List<Change> group, Predicate<Change> chosen) {
        Set<String> names =
                group.stream()
                        .filter(chosen)
                        .map(change -> change.machine().name())
                        .collect(Collectors.toSet());
        return machine -> names.contains(machine.name());
    }
}
