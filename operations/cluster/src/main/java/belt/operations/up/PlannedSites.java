package belt.operations.up;

import belt.core.BeltException;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.invocation.Reporter;
import belt.provider.CreateRequest;
import belt.provider.MachineProvider;
import belt.provider.MachineSpec;
import belt.provider.Site;
import java.util.ArrayList;
import java.util.List;

/// Where the machines of a plan will be.
record PlannedSites(ClusterProviders providers, Reporter out) {

    /// Without the sites of providers that cannot say: whatever keeps them from it is reported when they plan the machines.
    List<Site> of(List<UpStep> steps) throws InterruptedException {
        var sites = new ArrayList<Site>();
        for (UpStep step : steps) {
            if (step instanceof UpStep.MakeMachines(var group, var names)) {
                var request =
                        CreateRequest.of(
                                names, MachineSpec.of(group.size(), "").withRegion(group.region()));
                try (MachineProvider provider = providers.open(group.provider(), group.options())) {
                    sites.addAll(provider.sites(request));
                } catch (BeltException e) {
                    out.detail(group.provider() + ": " + e.getMessage());
                }
            }
        }
        return sites;
    }
}
