package belt.operations.data.volume;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Outcome;
import belt.model.TypedResource;
import belt.model.backup.PowerOff;
import belt.model.group.GroupLabels;
import belt.operations.access.api.Apis;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.cluster.MachineLabels;
import belt.operations.workspace.invocation.Reporter;
import belt.provider.Capability;
import belt.provider.Machine;
import belt.provider.MachineProvider;
import belt.provider.Selection;
import java.util.List;
import java.util.Optional;

/// Asks providers whether the machines of dead nodes are off, forces them off, and stores their confirmations for the leader.
public record PowerCheck(Apis apis, ClusterProviders providers, Reporter out) {
    enum Power {
        OFF,
        ON,
        /// Missing from the listing of a provider that cannot look for one machine.
        UNLISTED,
        UNKNOWN
    }

    /// Never answers from the inventory, whose states may be outdated.
    Power ask(Machine machine) throws InterruptedException {
        try (MachineProvider provider = providers.open(machine.provider())) {
            return ask(provider, machine);
        } catch (BeltException e) {
            out.warnOnce("cannot query provider " + machine.provider() + ": " + e.getMessage());
            return Power.UNKNOWN;
        }
    }

    static Power ask(MachineProvider provider, Machine machine) throws InterruptedException {
        // A provider that does not control the power reports an unreachable machine as stopped.
        if (!provider.type().can(Capability.STOP_START)) {
            return Power.UNKNOWN;
        }
        List<Machine> found = provider.find(List.of(machine));
        if (!found.isEmpty()) {
            return judge(found.getFirst());
        }
        // Another account does not know the ID either, so it must have other machines of the
        // cluster.
        if (machine.labels().containsKey(MachineLabels.IMPORTED)
                || provider.list(Selection.cluster()).stream()
                        .noneMatch(each -> each.region().equals(machine.region()))) {
            return Power.UNKNOWN;
        }
        return provider.provesAbsence() ? Power.OFF : Power.UNLISTED;
    }

    /// A stop that hangs is forced like a machine that runs. Other changes, such as a start or a migration, are left to finish.
    static Power judge(Machine current) {
        return switch (current.state()) {
            case STOPPED -> Power.OFF;
            case ACTIVE -> Power.ON;
            case CHANGING ->
                    MachineProvider.STOPPING.equals(current.stateReason())
                                    || MachineProvider.UNKNOWN.equals(current.stateReason())
                            ? Power.ON
                            : Power.UNKNOWN;
            case NEW, FAILED -> Power.UNKNOWN;
        };
    }

    /// Asks the provider to cut the power. Clouds accept that before it has happened.
    ///
    /// @return the state afterwards
    /// @throws BeltException if the provider refuses
    Power forceOff(Machine machine) throws InterruptedException {
        try (MachineProvider provider = providers.open(machine.provider())) {
            return forceOff(provider, machine);
        }
    }

    static Power forceOff(MachineProvider provider, Machine machine) throws InterruptedException {
        if (provider.kill(List.of(machine)).getFirst()
                instanceof Outcome.Failed<Machine>(_, var problem)) {
            if (!(problem instanceof BeltException.NotFound)) {
                throw problem;
            }
            // The stop names the ID, so it proves what a listing cannot.
            Power state = ask(provider, machine);
            return state == Power.UNLISTED ? Power.OFF : state;
        }
        return ask(provider, machine);
    }

    /// Whether the machine of a node that is down shows that it still runs.
    boolean responds(Machine machine, NodeSummary node) {
        return new SignsOfLife(providers.around().variable(GroupLabels.OWN_NODE).isPresent())
                .shows(machine, node);
    }

    Optional<PowerOff> findConfirmation(NodeSummary node) throws InterruptedException {
        return apis.manager().client().resources().list(PowerOff.KIND, node.id()).stream()
                .filter(stored -> PowerOff.isValid(stored, node.version()))
                .map(TypedResource::value)
                .findFirst();
    }

    /// @param node as it was read before the provider was asked
    PowerOff confirm(NodeSummary node) throws InterruptedException {
        var confirmation = new PowerOff(node.version());
        apis.changeThroughElections(
                "the state of " + node.hostname() + " is stored",
                manager ->
                        manager.resources()
                                .change(
                                        PowerOff.KIND,
                                        node.id(),
                                        stored ->
                                                stored.filter(newer ->
                                                                newer.nodeVersion()
                                                                        > node.version())
                                                        .or(() -> Optional.of(confirmation))));
        return confirmation;
    }
}
