package belt.operations.workspace.cluster;

import belt.core.BeltException;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.Inventory;
import belt.operations.workspace.state.Journal;
import belt.operations.workspace.state.StateProblem;
import belt.provider.Capability;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.Selection;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Lists a cluster's machines: the inventory, updated with what the providers report.
public final class MachineListing {
    private final ClusterState cluster;
    private final ClusterProviders providers;
    private final InstantSource clock;
    private final Reporter out;

    public MachineListing(
            ClusterState cluster, ClusterProviders providers, InstantSource clock, Reporter out) {
        this.cluster = cluster;
        this.providers = providers;
        this.clock = clock;
        this.out = out;
    }

    /// The state of a cluster's machines at their providers.
    ///
    /// @param machines the inventory, updated from the listings
    /// @param vanished machines on record that their providers, which did answer, do not know any more
    /// @param broken lines of the inventory that cannot be read
    public record Look(
            List<Machine> machines, VanishedMachines vanished, List<Journal.Broken> broken) {}

    /// The inventory, with what the providers say now. A provider that cannot be reached (another user's machines, no
    /// network) leaves the record as it is.
    ///
    /// @param save whether to write down what changed; only with the lock. An invocation that only plans writes nothing
    public List<Machine> refreshed(boolean save) {
        return look(save).machines();
    }

    /// The inventory, updated from those providers that answer without a network: for sessions that only show, which
    /// must not wait for a cloud.
    public Look shown() {
        return look(false, MachineListing::isInstant);
    }

    /// Whether a provider's listing costs nothing.
    public static boolean isInstant(String provider) {
        return Providers.builtIn(provider)
                .filter(type -> type.capabilities().contains(Capability.INSTANT_LIST))
                .isPresent();
    }

    /// As {@link #refreshed}, with what has vanished.
    public Look look(boolean save) {
        return look(save, _ -> true);
    }

    private Look look(boolean save, Predicate<String> asked) {
        var byName = new LinkedHashMap<String, Machine>();
        Inventory inventory = cluster.inventory();
        boolean write = save && cluster.access().writes();
        Inventory.Reading reading =
                save ? new Inventory.Reading(inventory.machines(), List.of()) : inventory.read();
        List<Machine> recorded = reading.machines();
        recorded.forEach(machine -> byName.put(machine.name(), machine));
        var names = new TreeSet<String>();
        recorded.forEach(machine -> names.add(machine.provider()));
        names.add(providers.config().driver());
        names.removeIf(asked.negate());
        var vanished = new ArrayList<Machine>();
        boolean changed = false;
        for (String name : names) {
            try (MachineProvider provider = providers.open(name)) {
                List<Machine> seen =
                        withoutRemoved(
                                listAll(
                                        provider,
                                        recorded.stream()
                                                .filter(each -> each.provider().equals(name))
                                                .toList()),
                                recorded);
                Set<String> ids = seen.stream().map(Machine::id).collect(Collectors.toSet());
                recorded.stream()
                        .filter(machine -> machine.provider().equals(name))
                        .filter(machine -> !ids.contains(machine.id()))
                        .filter(machine -> !machine.labels().containsKey(MachineLabels.IMPORTED))
                        .forEach(vanished::add);
                for (Machine machine : seen) {
                    Machine known = byName.get(machine.name());
                    boolean surplus = // a second one of that name: not the one on record
                            known != null
                                    && !known.id().equals(machine.id())
                                    && ids.contains(known.id());
                    if (!surplus) {
                        changed |= !machine.equals(byName.put(machine.name(), machine));
                    }
                }
            } catch (BeltException e) {
                if (e.code() == StateProblem.UNACCEPTED_SETTING) {
                    out.warnOnce(e.getMessage() + "; see belt cluster update --accept-shared");
                }
                out.detail("cannot query provider " + name + ": " + e.getMessage());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        if (changed && write) {
            new MachineHostKeys(cluster).follow(recorded, byName.values());
            cluster.inventory().save(byName.values());
        }
        return new Look(
                List.copyOf(byName.values()), new VanishedMachines(vanished), reading.broken());
    }

    /// A listing can miss a machine, so the provider is asked again for each recorded one that is absent.
    private List<Machine> listAll(MachineProvider provider, List<Machine> recorded)
            throws InterruptedException {
        var all = new ArrayList<>(provider.list(Selection.cluster()));
        Set<String> ids = all.stream().map(Machine::id).collect(Collectors.toSet());
        List<Machine> absent =
                recorded.stream()
                        .filter(machine -> !ids.contains(machine.id()))
                        .filter(machine -> !machine.labels().containsKey(MachineLabels.IMPORTED))
                        .toList();
        if (!absent.isEmpty()) {
            provider.find(absent).stream()
                    .filter(machine -> !MachineProvider.DELETING.equals(machine.stateReason()))
                    .forEach(all::add);
        }
        return all.stream().filter(this::belongs).toList();
    }

    /// A provider can list a machine for a while after belt has removed it. Such a machine must not return to the inventory.
    private List<Machine> withoutRemoved(List<Machine> listed, List<Machine> recorded) {
        Set<String> known = recorded.stream().map(Machine::id).collect(Collectors.toSet());
        if (listed.stream().map(Machine::id).allMatch(known::contains)) {
            return listed;
        }
        // IDs are unique only within a provider, so the name must match too.
        Map<String, String> removed =
                cluster.journal(clock).removedSince(clock.instant().minus(Journal.REMOVAL_LAG));
        return listed.stream()
                .filter(machine ->
                        known.contains(machine.id())
                                || !machine.name().equals(removed.get(machine.id())))
                .toList();
    }

    /// Another clone on this host may have a cluster of the same name: its machines are not ours.
    private boolean belongs(Machine seen) {
        return seen.cluster().equals(cluster.name());
    }
}
