package belt.operations.membership.join;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.operations.access.api.MachineNodes;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.cluster.ClusterSites;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.provider.CreateRequest;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.MachineSpec;
import belt.provider.MachineState;
import belt.provider.Site;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Gathers the sites of a cluster's members and of the machines that are to join, and checks them. Changes nothing.
public final class SiteSurvey {
    private final ClusterState cluster;
    private final ClusterProviders providers;
    private final Reporter out;
    private final ClusterSites sites;
    private final Map<String, Machine> recorded = new HashMap<>();
    private final List<Present> present = new ArrayList<>();
    private final List<SiteCheck.Part> planned = new ArrayList<>();
    private final Set<String> memberSites = new HashSet<>();
    private final Set<String> allSites = new HashSet<>();
    private boolean exposedMember;

    private record Present(Machine machine, boolean manager) {}

    public SiteSurvey(ClusterState cluster, ClusterProviders providers, Reporter out) {
        this.providers = providers;
        this.cluster = cluster;
        this.out = out;
        this.sites = ClusterSites.of(cluster);
        cluster.inventory().machines().forEach(machine -> recorded.put(machine.name(), machine));
    }

    /// Adds the members that are machines on record.
    ///
    /// @param members as {@link belt.client.NodeClient#list} lists them
    public SiteSurvey withMembers(List<NodeSummary> members) {
        MachineNodes mapping = MachineNodes.of(cluster, members);
        for (NodeSummary node : members) {
            Machine machine = mapping.findMachine(node).orElse(null);
            if (machine != null) {
                present.add(new Present(machine, node.manager()));
                memberSites.add(siteOf(machine));
                exposedMember |= sites.isExposed(machine);
                allSites.add(siteOf(machine));
            }
        }
        return this;
    }

    /// Adds machines that exist.
    public SiteSurvey withMachines(Collection<Machine> machines, boolean managers) {
        machines.forEach(machine -> present.add(new Present(machine, managers)));
        machines.forEach(machine -> allSites.add(siteOf(machine)));
        return this;
    }

    /// Adds machines that are not made yet.
    ///
    /// @return their sites, in the order of the request's regions; none if these are not known, or do not count in this cluster
    public List<Site> addPlanned(MachineProvider provider, CreateRequest request, boolean managers)
            throws InterruptedException {
        String name = provider.type().name();
        List<Site> theirs = sites.heeds(name) ? provider.sites(request) : List.of();
        theirs.forEach(site ->
                planned.add(
                        new SiteCheck.Part(
                                request.names().getFirst(), name, managers, false, site)));
        theirs.forEach(site -> allSites.add(site.name()));
        return theirs;
    }

    /// The name of a machine's site.
    public String siteOf(Machine machine) {
        return sites.network(machine).site();
    }

    /// Whether all of them together are in more than one site.
    public boolean several() {
        return allSites.size() > 1;
    }

    /// Whether the members are of one site so far, and will be of several.
    public boolean becomesSeveral() {
        return memberSites.size() < 2 && several();
    }

    /// Whether a member has a public cluster address.
    public boolean hasExposedMember() {
        return exposedMember;
    }

    /// Whether no member has a public cluster address so far, and a new one will.
    public boolean becomesExposed() {
        return !exposedMember && present.stream().map(Present::machine).anyMatch(sites::isExposed);
    }

    /// @throws BeltException.InvalidInput if they cannot be one cluster
    /// @throws BeltException.Refused if a member knows nothing of sites
    public void require() throws InterruptedException {
        if (!several()) {
            return;
        }
        var ranges = new HashMap<String, List<String>>();
        var parts = new ArrayList<SiteCheck.Part>();
        for (Present each : present) {
            Machine machine = each.machine();
            var own = new ArrayList<>(sites.clusterAddress(machine).stream().toList());
            if (!ranges.containsKey(siteOf(machine))) {
                ranges.put(siteOf(machine), rangesOf(machine));
                own.addAll(ranges.getOrDefault(siteOf(machine), List.of()));
            }
            // a stopped machine may get its public address with its start
            boolean open =
                    machine.state() != MachineState.ACTIVE && !Nodes.isExternal(machine)
                            || sites.publicAddress(machine).isPresent();
            parts.add(
                    new SiteCheck.Part(
                            machine.name(),
                            machine.provider(),
                            each.manager(),
                            true,
                            new Site(siteOf(machine), own, open)));
        }
        parts.addAll(planned);
        SiteCheck.require(parts);
    }

    /// The ranges of a machine's VPC, where that is the one of the provider's present options.
    private List<String> rangesOf(Machine machine) throws InterruptedException {
        if (Nodes.isExternal(machine) || siteOf(machine).isEmpty()) {
            return List.of();
        }
        var request =
                CreateRequest.of(
                        List.of(machine.name()),
                        MachineSpec.of(machine.size(), "").withRegion(machine.region()));
        try (MachineProvider provider = providers.open(machine.provider())) {
            return provider.sites(request).stream()
                    .filter(site -> site.name().equals(siteOf(machine)))
                    .flatMap(site -> site.ranges().stream())
                    .toList();
        } catch (BeltException e) {
            out.detail("the ranges of " + siteOf(machine) + " are not known: " + e.getMessage());
            return List.of();
        }
    }
}
