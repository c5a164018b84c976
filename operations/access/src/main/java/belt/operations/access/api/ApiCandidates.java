package belt.operations.access.api;

import belt.core.BeltException;
import belt.operations.access.api.Apis.Targets;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.Inventory;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// The machines that a command may call, in order of preference. Holds no state of its own.
final class ApiCandidates {
    /// A search asks this many machines at once, so their order matters only in a larger cluster.
    static final int LIKELY = 16;

    private static final int MAX_GUESSED_MANAGERS = 3;

    private final ClusterState cluster;
    private final Inventory inventory;
    private final Targets targets;
    private final Supplier<NodeSelection> selection;

    ApiCandidates(ClusterState cluster, Targets targets, Supplier<NodeSelection> selection) {
        this.cluster = cluster;
        this.inventory = cluster.inventory();
        this.targets = targets;
        this.selection = selection;
    }

    /// The nodes given with `--host`, or else all machines.
    List<Machine> selected() throws InterruptedException {
        List<String> asked = targets.selectors();
        if (!asked.isEmpty()) {
            return selection.get().of(asked);
        }
        List<Machine> all = all();
        if (all.isEmpty()) {
            throw noMachines();
        }
        return all;
    }

    /// All machines that have an address, the active one and the managers first.
    List<Machine> all() {
        var all = new ArrayList<Machine>();
        active().ifPresent(all::add);
        String first = all.isEmpty() ? "" : all.getFirst().name();
        inventory.machines().stream()
                .filter(machine -> !machine.addresses().isEmpty() && !machine.name().equals(first))
                .forEach(all::add);
        return managersFirst(all);
    }

    List<Machine> managersFirst(List<Machine> machines) {
        if (machines.size() <= LIKELY) {
            return machines;
        }
        var first = new HashSet<>(targets.knownManagers().get());
        cluster.activeHost().ifPresent(first::add);
        return machines.stream()
                .sorted(Comparator.comparing(each -> !first.contains(each.name())))
                .toList();
    }

    /// The names of the machines that a search asks before all others: the known managers, or else the first few. Empty for a small cluster.
    Set<String> likelyManagers() {
        List<String> all = all().stream().map(Machine::name).toList();
        if (all.size() <= LIKELY) {
            return Set.of();
        }
        var known = new HashSet<>(targets.knownManagers().get());
        known.retainAll(all);
        return known.isEmpty() ? Set.copyOf(all.subList(0, MAX_GUESSED_MANAGERS)) : known;
    }

    boolean knowsManagers() {
        return !targets.knownManagers().get().isEmpty();
    }

    List<Machine> likely() {
        return all().stream().limit(LIKELY).toList();
    }

    Optional<Machine> active() {
        return cluster.activeHost().flatMap(this::findMachine);
    }

    Machine forEngine() {
        return active().or(() ->
                        inventory.machines().stream()
                                .filter(machine -> !machine.addresses().isEmpty())
                                .findFirst())
                .orElseThrow(this::noMachines);
    }

    Optional<Machine> findOwnNode() {
        return targets.ownAddress()
                .map(address ->
                        Machine.named(address, address, "generic", cluster.name())
                                .addresses(List.of(address))
                                .state(MachineState.ACTIVE, null)
                                .build());
    }

    /// The machine of this name in the cluster's inventory.
    private Optional<Machine> findMachine(String name) {
        return inventory.machines().stream()
                .filter(machine -> machine.name().equals(name))
                .findFirst();
    }

    private BeltException noMachines() {
        return new BeltException.NotFound(
                        SwarmProblem.NO_MACHINES, "cluster " + cluster.name() + " has no machines")
                .withRemedy("belt create 512mb 'node[1:4]'");
    }
}
