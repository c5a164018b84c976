package belt.operations.data.volume;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.model.TypedResource;
import belt.model.backup.PowerOff;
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

/// Asks providers whether the machines of dead nodes are off, and stores their confirmations for the leader.
public record PowerCheck(Apis apis, ClusterProviders providers, Reporter out) {
    enum Power {
        OFF,
        ON,
        UNKNOWN
    }

    /// Never answers from the inventory, whose states may be outdated.
    Power ask(Machine machine) throws InterruptedException {
        return judge(machine, list(machine.provider()));
    }

    /// Empty if the provider cannot tell which machines have power.
    List<Machine> list(String name) throws InterruptedException {
        try (MachineProvider provider = providers.open(name)) {
            // A provider that does not control the power reports an unreachable machine as stopped.
            return provider.type().capabilities().contains(Capability.STOP_START)
                    ? provider.list(Selection.cluster())
                    : List.of();
        } catch (BeltException e) {
            out.warnOnce("cannot query provider " + name + ": " + e.getMessage());
            return List.of();
        }
    }

    /// A machine that is not listed counts as deleted only if the listing covers its account and region.
    static Power judge(Machine machine, List<Machine> listed) {
        return listed.stream()
                .filter(each -> each.id().equals(machine.id()))
                .findFirst()
                .map(each ->
                        switch (each.state()) {
                            case STOPPED -> Power.OFF;
                            case ACTIVE -> Power.ON;
                            case NEW, CHANGING, FAILED -> Power.UNKNOWN;
                        })
                .orElseGet(() ->
                        !machine.labels().containsKey(MachineLabels.IMPORTED)
                                        && listed.stream()
                                                .anyMatch(each ->
                                                        each.region().equals(machine.region()))
                                ? Power.OFF
                                : Power.UNKNOWN);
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
