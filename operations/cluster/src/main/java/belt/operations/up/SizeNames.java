package belt.operations.up;

import belt.operations.machines.machine.MachinePower;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Set;

/// Compares the sizes in a file with those of existing machines: a droplet that was ordered as `1gb` is listed as `s-1vcpu-1gb`.
record SizeNames(ClusterProviders providers) {
    /// The names of the machines that have the size of their group under another name. A provider's catalog changes over time, so it is
    /// consulted only for machines whose own record does not decide.
    Set<String> of(ClusterFile file, CurrentState currentState) throws InterruptedException {
        var fitting = new HashSet<String>();
        for (ClusterFile.Machines group : file.machines()) {
            var undecided = new ArrayList<Machine>();
            for (String name : group.names()) {
                Machine machine = currentState.machines().get(name);
                if (machine == null || !differs(group, machine)) {
                    continue;
                }
                if (MachinePower.satisfies(
                        providers.type(group.provider()), machine, group.size())) {
                    fitting.add(name);
                } else {
                    undecided.add(machine);
                }
            }
            if (!undecided.isEmpty()) {
                try (MachineProvider provider = providers.open(group.provider(), group.options())) {
                    String size = provider.size(group.size()).text();
                    undecided.stream()
                            .filter(each -> each.size().equals(size))
                            .forEach(each -> fitting.add(each.name()));
                }
            }
        }
        return fitting;
    }

    private static boolean differs(ClusterFile.Machines group, Machine machine) {
        return group.sizeGiven()
                && !UnfinishedOrders.isHalfMade(machine)
                && machine.provider().equals(group.provider())
                && !machine.size().equals(group.size());
    }
}
