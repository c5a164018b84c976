package belt.operations.applications.relocation;

import belt.model.placement.HostFacts;
import belt.operations.access.api.Apis;
import belt.operations.workspace.cluster.MachineLabels;
import belt.provider.Machine;
import java.util.List;

/// Finds out what an existing machine will offer to tasks once it has joined.
public final class JoiningHosts {
    private JoiningHosts() {}

    /// Asks the machine's beltd, and relies on the inventory if it does not answer.
    public static HostFacts describe(Apis apis, Machine machine) throws InterruptedException {
        boolean engine =
                !MachineLabels.NO_ENGINE.equals(machine.labels().get(MachineLabels.ENGINE));
        return apis.answering(List.of(machine)).stream()
                .findFirst()
                .map(reached -> reached.client().system().host(engine, machine.memoryBytes()))
                .orElseGet(
                        () -> HostFacts.expected(engine, "", 0, machine.memoryBytes(), List.of()));
    }
}
