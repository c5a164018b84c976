package belt.operations.machines.firewall;

import belt.core.BeltException;
import belt.model.Role;
import belt.operations.access.api.MachineNodes;
import belt.operations.workspace.cluster.ClusterSites;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.provider.ClusterRules;
import belt.provider.FirewallRule;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.Site;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Keeps the rules between sites at every provider. They begin with the first join to a cluster whose machines are in
/// several sites, follow the managers, and end when the machines of one site are left.
public final class SiteRules {
    private final ClusterState cluster;
    private final KeptRules kept;
    private final Reporter out;
    private final RuleRecord record;

    public SiteRules(ClusterState cluster, KeptRules kept, Reporter out) {
        this.cluster = cluster;
        this.kept = kept;
        this.out = out;
        this.record = new RuleRecord(cluster);
    }

    /// The names of the nodes that are managers, are becoming one, or still vote.
    public static Set<String> managers(MachineNodes nodes) {
        return nodes.all().stream()
                .filter(node -> node.manager() || node.role() == Role.MANAGER && !node.waits())
                .map(nodes::nameOf)
                .collect(Collectors.toSet());
    }

    /// Sets the rules before machines join or are promoted.
    ///
    /// @param managers the names of all managers afterwards; asked only if there are rules to set
    /// @throws BeltException if a provider needs other rules and does not take them
    public void admit(Supplier<Set<String>> managers) throws InterruptedException {
        Layout layout = layout();
        if (layout.sites().size() > 1 && !kept.providers().isEmpty()) {
            record.saveManagers(managers.get());
            for (String provider : kept.providers()) {
                set(provider, layout.rules(provider, record.managers()));
            }
        }
    }

    /// Asks the cluster for the names of its managers.
    @FunctionalInterface
    public interface ManagerNames {
        Set<String> read() throws InterruptedException;
    }

    /// The same before a provider makes machines that join by themselves. Those that want to be managers wait for
    /// approval, and are admitted then.
    ///
    /// @param sites where they will be
    /// @param managers asked only if there are rules to set; a cluster with one site has not recorded them
    public void admit(MachineProvider provider, List<Site> sites, ManagerNames managers)
            throws InterruptedException {
        String name = provider.type().name();
        Layout layout = layout();
        if (layout.places().heeds(name)) {
            sites.forEach(site -> layout.add(name, site.name()));
        }
        if (layout.sites().size() < 2 || (!kept.hasFirewall(name) && kept.providers().isEmpty())) {
            return;
        }
        record.saveManagers(managers.read());
        if (kept.hasFirewall(name)) {
            say(kept.set(provider, Purpose.SITES, layout.rules(name, record.managers())));
        }
        for (String other : kept.providers()) {
            if (!other.equals(name)) {
                set(other, layout.rules(other, record.managers()));
            }
        }
    }

    /// Takes back what a former manager had.
    public void dismiss(String manager) throws InterruptedException {
        var managers = new HashSet<>(record.managers());
        if (managers.remove(manager)) {
            record.saveManagers(managers);
            follow();
        }
    }

    /// Brings rules that exist up to date with the inventory, after machines were made, started, stopped or removed. A
    /// provider that cannot be reached is reported, with the command that repairs the rules.
    public void follow() throws InterruptedException {
        if (!exist() || cluster.inventory().machines().isEmpty()) {
            return; // without machines the whole firewall goes
        }
        Layout layout = layout();
        var managers = new HashSet<>(record.managers());
        managers.retainAll(layout.machines().keySet()); // a later machine may take the name
        record.saveManagers(managers);
        for (String provider : kept.providers()) {
            try {
                set(provider, layout.rules(provider, managers));
                out.finished("site rules at " + provider);
            } catch (BeltException e) {
                out.unfinished(
                        "site rules at " + provider,
                        "the rules between sites at "
                                + provider
                                + " were not updated: "
                                + e.getMessage()
                                + "; retry with belt firewall apply");
            }
        }
    }

    /// Whether any provider has rules between sites.
    public boolean exist() {
        return record.providers().stream()
                .anyMatch(provider -> !kept.recorded(provider, Purpose.SITES).isEmpty());
    }

    /// The rules that a provider should have now.
    ///
    /// @param members the names of the cluster's nodes; empty if no manager answers
    /// @param managers the names of its managers; empty if no manager answers
    public List<FirewallRule> wanted(String provider, Set<String> members, Set<String> managers) {
        Layout layout = layout();
        long sites =
                layout.machines().entrySet().stream()
                        .filter(each -> members.contains(each.getKey()))
                        .map(each -> layout.site(each.getValue()))
                        .distinct()
                        .count();
        return sites > 1 || exist()
                ? layout.rules(provider, managers.isEmpty() ? record.managers() : managers)
                : List.of();
    }

    /// Records who the managers are, once rules were set by {@link #wanted}.
    public void remember(Set<String> managers) {
        if (!managers.isEmpty() && exist()) {
            record.saveManagers(managers);
        }
    }

    /// What differs from {@link #wanted} at each provider.
    public List<RuleChange> plan(Set<String> members, Set<String> managers)
            throws InterruptedException {
        var changes = new ArrayList<RuleChange>();
        for (String provider : kept.providers()) {
            changes.add(kept.plan(provider, Purpose.SITES, wanted(provider, members, managers)));
        }
        changes.removeIf(RuleChange::isEmpty);
        return changes;
    }

    private void set(String provider, List<FirewallRule> rules) throws InterruptedException {
        if (!kept.isSet(provider, Purpose.SITES, rules)) {
            say(kept.set(provider, Purpose.SITES, rules));
        }
    }

    private void say(RuleChange change) {
        if (!change.isEmpty()) {
            out.say(change.planned().line());
        }
    }

    private Layout layout() {
        ClusterSites sites = ClusterSites.of(cluster);
        var layout = new Layout(sites, new HashMap<>(), new HashMap<>());
        for (Machine machine : Nodes.all(cluster)) {
            layout.machines().put(machine.name(), machine);
            layout.add(machine.provider(), sites.network(machine).site());
        }
        return layout;
    }

    /// Where the cluster's machines are.
    ///
    /// @param places tells a machine's site and addresses
    /// @param machines by their names
    /// @param sitesByProvider the names of each provider's sites
    private record Layout(
            ClusterSites places,
            Map<String, Machine> machines,
            Map<String, Set<String>> sitesByProvider) {
        String site(Machine machine) {
            return places.network(machine).site();
        }

        void add(String provider, String site) {
            sitesByProvider.computeIfAbsent(provider, _ -> new HashSet<>()).add(site);
        }

        Set<String> sites() {
            return sitesByProvider.values().stream()
                    .flatMap(Collection::stream)
                    .collect(Collectors.toSet());
        }

        /// A provider has the same rules in all its regions: one with several sites admits its own managers too.
        List<FirewallRule> rules(String provider, Set<String> managers) {
            Set<String> own = sitesByProvider.getOrDefault(provider, Set.of());
            if (own.isEmpty() || sites().size() < 2) {
                return List.of();
            }
            var addresses = new TreeSet<String>();
            machines.forEach((name, machine) -> {
                if (managers.contains(name) && !own.equals(Set.of(site(machine)))) {
                    places.publicAddress(machine).ifPresent(addresses::add);
                }
            });
            return ClusterRules.betweenSites(addresses);
        }
    }
}
