package belt.operations.up;

import belt.core.BeltException;
import belt.operations.workspace.cluster.ClusterContext;
import belt.provider.CreateRequest;
import belt.provider.MachineProvider;
import belt.provider.MachineSpec;
import belt.provider.Site;
import java.util.ArrayList;
import java.util.List;

/// Where the machines of a plan will be.
final class PlannedSites {
    private PlannedSites() {}

    /// Without the sites of providers that cannot say: whatever keeps them from it is reported when they plan the machines.
    static List<Site> of(List<UpStep> steps, ClusterContext clusterContext)
            throws InterruptedException {
        var sites = new ArrayList<Site>();
        for (UpStep step : steps) {
            if (step instanceof UpStep.MakeMachines(var group, var names)) {
                var request =
                        CreateRequest.of(
                                names, MachineSpec.of(group.size(), "").withRegion(group.region()));
                try (MachineProvider provider =
                        clusterContext.providers().open(group.provider(), group.options())) {
                    sites.addAll(provider.sites(request));
                } catch (BeltException e) {
                    clusterContext.out().detail(group.provider() + ": " + e.getMessage());
                }
            }
        }
        return sites;
    }
}
