package belt.operations.up;

import belt.operations.machines.creation.Creation;
import belt.operations.machines.machine.CreationOperations;
import belt.operations.machines.machine.MachineCreator;
import belt.operations.machines.machine.MachineOrder;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.MachineListing;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Finds orders in the journal that would buy other machines than the file describes.
record UnfinishedOrders(CreationOperations creations, MachineCreator creator) {
    /// Whether an interrupted create on this host left it behind. A cloud's new machine is bought, and starts by itself.
    static boolean isHalfMade(Machine machine) {
        return machine.state() == MachineState.NEW && MachineListing.isInstant(machine.provider());
    }

    /// Orders of other commands lose only the names that the file has.
    List<UpStep> cancellations(ClusterFile file, CurrentState current, List<UpStep> steps) {
        var cancellations = new ArrayList<UpStep>();
        for (Creation creation : creations.open()) {
            var names = new LinkedHashSet<>(creation.names());
            if (!"up".equals(creation.beginning().get("command"))) {
                names.retainAll(Set.copyOf(file.names()));
            }
            current.machines().values().stream()
                    // a half-made machine that the file no longer has is removed by a step of its
                    // own
                    .filter(machine ->
                            !isHalfMade(machine) || current.made().contains(machine.name()))
                    .forEach(machine -> names.remove(machine.name()));
            for (UpStep step : steps) {
                if (step instanceof UpStep.MakeMachines make
                        && CreationOperations.hasSameSettings(creation, order(make))) {
                    make.names().forEach(names::remove);
                }
            }
            // an order without a recorded plan has bought nothing, and can only be cancelled as a
            // whole
            if (!names.isEmpty() && (creation.planned() || names.containsAll(creation.names()))) {
                cancellations.add(
                        new UpStep.CancelOrder(
                                creation.operation(),
                                List.copyOf(names),
                                creation.beginning().getOrDefault("provider", ""),
                                creation.request().spec().size()));
            }
        }
        return cancellations;
    }

    private MachineOrder order(UpStep.MakeMachines step) {
        ClusterFile.Machines group = step.group();
        return new MachineOrder(
                group.provider(),
                creator.request(group.provider(), MachineChanges.request(group, step.names())),
                group.options(),
                "up",
                Map.of());
    }
}
