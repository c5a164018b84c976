package belt.operations.up;

import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import java.util.HashMap;
import java.util.Map;

/// The providers' own names for the sizes in a file: a droplet that was ordered as `1gb` is listed as `s-1vcpu-1gb`.
record SizeNames(ClusterProviders providers) {

    /// Asks only for the groups that have a machine whose size is spelled otherwise.
    Map<ClusterFile.Machines, String> of(ClusterFile file, CurrentState currentState)
            throws InterruptedException {
        var names = new HashMap<ClusterFile.Machines, String>();
        for (ClusterFile.Machines group : file.machines()) {
            if (currentState.machines().values().stream().anyMatch(each -> differs(group, each))) {
                try (MachineProvider provider = providers.open(group.provider(), group.options())) {
                    names.put(group, provider.size(group.size()).text());
                }
            }
        }
        return names;
    }

    private static boolean differs(ClusterFile.Machines group, Machine machine) {
        return !UnfinishedOrders.isHalfMade(machine)
                && machine.provider().equals(group.provider())
                && !machine.size().equals(group.size())
                && group.names().contains(machine.name());
    }
}
