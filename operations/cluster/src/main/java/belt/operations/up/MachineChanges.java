package belt.operations.up;

import belt.core.BeltException;
import belt.core.NameRanges;
import belt.core.Outcome;
import belt.operations.Progress;
import belt.operations.machines.creation.Creation;
import belt.operations.machines.machine.CreationOperations;
import belt.operations.machines.machine.MachineCreator;
import belt.operations.machines.machine.MachinePower;
import belt.operations.machines.machine.Quote;
import belt.operations.machines.node.NodeProvisioning;
import belt.operations.membership.rolling.RollingNodeUpdate;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.Nodes;
import belt.operations.workspace.state.Inventory;
import belt.operations.workspace.state.StateProblem;
import belt.provider.Machine;
import java.util.List;

/// Creates, starts and updates the machines of a cluster file.
///
/// @param quote what may be bought
/// @param again the command that applies the file
record MachineChanges(
        Inventory inventory,
        MachineCreator creator,
        CreationOperations creations,
        MachinePower power,
        NodeProvisioning provisioning,
        RollingNodeUpdate updates,
        SkippedWorkers skipped,
        Progress progress,
        Quote quote,
        String again) {
    static MachineCreator.MachineRequest request(ClusterFile.Machines group, List<String> names) {
        // the addresses of own servers are listed by their position in the whole group
        return new MachineCreator.MachineRequest(
                Nodes.isExternal(group.provider()) ? group.names() : names,
                group.size(),
                group.region(),
                group.image(),
                group.machineLabels(),
                group.options(),
                group.spread());
    }

    void create(ClusterFile.Machines group, List<String> names) throws InterruptedException {
        var advice = new OrderAdvice(group, again);
        List<Outcome<Machine>> outcomes;
        try {
            outcomes = creator.create(group.provider(), request(group, names), quote);
        } catch (BeltException e) {
            throw advice.explain(e, names);
        }
        advice.require(outcomes);
    }

    /// @throws BeltException.Conflict if the order turns out to have bought some of the machines
    void cancel(String operation, List<String> names) throws InterruptedException {
        for (Creation creation : creations.open()) {
            List<String> bought =
                    creation.operation().equals(operation)
                            ? creations.cancel(creation, names)
                            : List.of();
            if (!bought.isEmpty()) {
                throw new BeltException.Conflict(
                                StateProblem.OUTDATED,
                                "the unfinished order "
                                        + operation
                                        + " had already bought "
                                        + NameRanges.of(bought)
                                        + " as "
                                        + creation.request().spec().size())
                        .withDetail(
                                "the provider did not list them when the plan was made; run the command again for a new plan")
                        .withRemedy(again);
            }
        }
    }

    /// Applies corrected options to own servers that are not nodes yet.
    void amend(ClusterFile.Machines group, List<String> names) throws InterruptedException {
        if (Nodes.isExternal(group.provider())) {
            creator.amend(group.provider(), request(group, names), names);
        }
    }

    void start(List<String> names) throws InterruptedException {
        skipped.accept(power.start(inventory.require(names)), "were not started");
        List<String> started = skipped.without(names);
        if (!started.isEmpty()) {
            progress.expect(started.size());
            skipped.accept(
                    provisioning.keepingVersions(true).provision(inventory.require(started)),
                    "did not come back");
        }
    }

    void configureEngines(List<String> names, String options) throws InterruptedException {
        if (!names.isEmpty()) {
            progress.expect(names.size());
            provisioning.configureEngines(inventory.require(names), options);
        }
    }
}
