package belt.operations.machines.firewall;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.operations.access.api.MachineNodes;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Capability;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/// Keeps the providers' rules for managers in step with the nodes' roles. An unreachable provider does not block a
/// change of roles: it is reported, with the command that repairs the rules. Only a manager that other sites could not reach
/// is refused.
public final class ManagerRules {
    private final ClusterState cluster;
    private final ClusterProviders providers;
    private final KeptRules keptRules;
    private final SiteRules siteRules;
    private final Reporter out;

    public ManagerRules(
            ClusterState cluster,
            ClusterProviders providers,
            KeptRules keptRules,
            SiteRules siteRules,
            Reporter out) {
        this.cluster = cluster;
        this.providers = providers;
        this.keptRules = keptRules;
        this.siteRules = siteRules;
        this.out = out;
    }

    /// Adds the rules for the machine on which a cluster begins.
    public void addFirst(Machine machine) throws InterruptedException {
        change(List.of(machine), (each, now) -> now || each.id().equals(machine.id()));
    }

    /// Adds the rules for machines that will become managers, before they do: the others must reach them.
    ///
    /// @param manager asked for the present managers, if there are rules to set
    public void add(Collection<Machine> machines, ClusterClient manager)
            throws InterruptedException {
        if (keptRules.providers().isEmpty()) {
            return;
        }
        var names =
                new HashSet<>(SiteRules.managers(MachineNodes.of(cluster, manager.nodes().list())));
        machines.forEach(machine -> names.add(machine.name()));
        // by their names too: a provider's listing may not show yet what the last call did
        change(machines, (machine, now) -> now || names.contains(machine.name()));
        siteRules.admit(() -> names);
    }

    /// The machine whose rules follow a node's role. Empty for a machine's former node and for an unrelated host with the same name.
    /// Call it before a demotion, after which `manager` may no longer respond.
    public List<Machine> machinesOf(NodeSummary node, ClusterClient manager) {
        MachineNodes nodes =
                MachineNodes.of(
                        cluster,
                        keptRules.providers().isEmpty() ? List.of() : manager.nodes().list());
        return nodes.findCurrentMachine(node).stream().toList();
    }

    /// Removes the rules of a former manager, but only once it has left the quorum: until then the others need its
    /// vote.
    ///
    /// @param left waits until it has left, and tells whether it has
    public void remove(List<Machine> machines, Deadline.Condition left)
            throws InterruptedException {
        if (machines.isEmpty() || keptRules.providers().isEmpty()) {
            return;
        }
        if (!left.holds()) {
            out.warn(
                    machines.getFirst().name()
                            + " is still acting as a manager, so its firewall rules were kept; update them with belt firewall apply");
            return;
        }
        Set<String> ids = ids(machines);
        change(machines, (machine, now) -> now && !ids.contains(machine.id()));
        for (Machine machine : machines) {
            siteRules.dismiss(machine.name());
        }
    }

    private static Set<String> ids(Collection<Machine> machines) {
        return machines.stream().map(Machine::id).collect(Collectors.toSet());
    }

    /// @param rule whether a machine is a manager, given whether it was one
    private void change(Collection<Machine> machines, BiPredicate<Machine, Boolean> rule)
            throws InterruptedException {
        Map<String, List<Machine>> byProvider =
                machines.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Machine::provider,
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        for (String name : byProvider.keySet()) {
            if (!providers.type(name).can(Capability.MANAGER_RULES)) {
                continue;
            }
            try (MachineProvider provider = providers.open(name)) {
                Set<String> now = provider.managers();
                provider.managers(
                        cluster.inventory().machines().stream()
                                .filter(machine -> machine.provider().equals(name))
                                .filter(machine -> rule.test(machine, now.contains(machine.id())))
                                .toList());
                out.finished("manager rules at " + name);
            } catch (BeltException e) {
                out.unfinished(
                        "manager rules at " + name,
                        "the rules for managers at "
                                + name
                                + " were not updated: "
                                + e.getMessage()
                                + "; retry with belt firewall apply");
            }
        }
    }
}
