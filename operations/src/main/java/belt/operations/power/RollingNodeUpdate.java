package belt.operations.power;

import belt.core.BeltException;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.cluster.ClusterContext;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Provisions nodes again while the cluster works: workers together, managers sequentially, each when the previous one
/// is ready again.
///
/// @param clusterContext the cluster
/// @param progress shows how far each machine is
public record RollingNodeUpdate(ClusterContext clusterContext, Progress progress) {
    /// @return one outcome a machine, except for those not tried because the previous one did not come back
    public List<Outcome<Machine>> run(List<Machine> machines) throws InterruptedException {
        var back = new RecoveryWaiter(clusterContext, progress, true);
        Set<String> members = back.members();
        List<List<Machine>> groups =
                Managers.of(clusterContext.invocation(), clusterContext.cluster())
                        .inTurn(machines, Machine::name);
        return new RollingBatches(clusterContext, progress)
                .run(groups, group -> together(back, group, members));
    }

    private static List<Outcome<Machine>> together(
            RecoveryWaiter back, List<Machine> machines, Set<String> members)
            throws InterruptedException {
        var nodes = new ArrayList<Machine>();
        var others = new ArrayList<Machine>();
        machines.forEach(each -> (members.contains(each.name()) ? nodes : others).add(each));
        Map<String, BeltException> failed = new HashMap<>(back.asNodes(others));
        failed.putAll(back.keepingTasks(nodes));
        return machines.stream()
                .map(machine -> outcome(machine, failed.get(machine.name())))
                .toList();
    }

    private static Outcome<Machine> outcome(Machine machine, @Nullable BeltException problem) {
        return problem == null
                ? new Outcome.Done<>(machine.name(), machine)
                : new Outcome.Failed<>(machine.name(), problem);
    }
}
