package belt.operations.membership.rolling;

import belt.core.Outcome;
import belt.operations.machines.node.ManagerSearch;
import belt.provider.Machine;
import java.util.List;
import java.util.Set;

/// Provisions nodes again while the cluster works: workers together, managers sequentially, each when the previous one
/// is ready again.
public final class RollingNodeUpdate {

    private final ManagerSearch managerSearch;
    private final MachineSteps steps;
    private final RollingOperation rollingOperation;

    public RollingNodeUpdate(
            ManagerSearch managerSearch, MachineSteps steps, RollingOperation rollingOperation) {
        this.managerSearch = managerSearch;
        this.steps = steps;
        this.rollingOperation = rollingOperation;
    }

    /// @return one outcome a machine, except for those not tried because the previous one did not come back
    public List<Outcome<Machine>> run(List<Machine> machines) throws InterruptedException {
        Set<String> members = steps.members();
        return rollingOperation.run(
                managerSearch.all().inTurn(machines, Machine::name),
                each -> each,
                _ -> List.of(steps.updateDaemon(each -> members.contains(each.name()))));
    }
}
