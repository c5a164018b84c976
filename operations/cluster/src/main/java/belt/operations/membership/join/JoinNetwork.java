package belt.operations.membership.join;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.operations.access.api.MachineNodes;
import belt.operations.machines.firewall.ManagerRules;
import belt.operations.machines.firewall.SiteRules;
import belt.operations.machines.node.WireGuardSetup;
import belt.provider.Machine;
import java.util.List;
import java.util.function.Supplier;

/// Prepares the network between a cluster and the machines that are about to join it.
public final class JoinNetwork {
    private final Supplier<SiteSurvey> surveys;
    private final WireGuardSetup wireGuard;
    private final ManagerRules managerRules;
    private final SiteRules siteRules;

    public JoinNetwork(
            Supplier<SiteSurvey> surveys,
            WireGuardSetup wireGuard,
            ManagerRules managerRules,
            SiteRules siteRules) {
        this.surveys = surveys;
        this.wireGuard = wireGuard;
        this.managerRules = managerRules;
        this.siteRules = siteRules;
    }

    /// Checks that the sites can form one cluster, and installs WireGuard if a second site or the first public cluster address is added.
    SiteSurvey prepareSites(List<NodeSummary> nodes, List<Machine> machines, boolean asManager)
            throws InterruptedException {
        SiteSurvey sites = surveys.get().withMembers(nodes).withMachines(machines, asManager);
        sites.require();
        if (sites.becomesSeveral() || sites.becomesExposed()) {
            wireGuard.run();
        }
        return sites;
    }

    void openFirewalls(
            ClusterClient manager, MachineNodes nodes, List<Machine> machines, boolean asManager)
            throws InterruptedException {
        if (asManager) {
            managerRules.add(machines, manager);
        } else {
            siteRules.admit(() -> SiteRules.managers(nodes));
        }
    }
}
