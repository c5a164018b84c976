package belt.operations.machines.machine;

import belt.core.Outcome;
import belt.operations.machines.firewall.SiteRules;
import belt.operations.workspace.cluster.MachineHostKeys;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.util.HashMap;
import java.util.List;

/// Records changed machines in the inventory, and updates the host keys and firewall rules that depend on their addresses.
public final class InventoryUpdates {
    private final ClusterState cluster;
    private final SiteRules siteRules;

    public InventoryUpdates(ClusterState cluster, SiteRules siteRules) {
        this.cluster = cluster;
        this.siteRules = siteRules;
    }

    void remember(List<Outcome<Machine>> outcomes) throws InterruptedException {
        List<Machine> made = OutcomeSummary.values(outcomes);
        var hostKeys = new MachineHostKeys(cluster);
        List<Machine> before = cluster.inventory().machines();
        hostKeys.follow(before, made);
        cluster.inventory().put(made);
        hostKeys.pin(withNewKeys(before, made));
        siteRules.follow();
    }

    /// Those whose provider reports other host keys than it did. An operator may have accepted another one since: that
    /// one stays pinned.
    private static List<Machine> withNewKeys(List<Machine> before, List<Machine> now) {
        var known = new HashMap<String, List<String>>();
        before.forEach(machine -> known.put(machine.id(), machine.hostKeys()));
        return now.stream()
                .filter(machine -> !machine.hostKeys().equals(known.get(machine.id())))
                .toList();
    }
}
