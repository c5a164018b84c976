package belt.operations.up;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.NameRanges;
import belt.core.Outcome;
import belt.model.NodeSpec;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.machines.creation.Creation;
import belt.operations.machines.creation.CreationProblem;
import belt.operations.machines.creation.StageLog;
import belt.operations.machines.creation.UserDataParts;
import belt.operations.machines.machine.CreationOperations;
import belt.operations.machines.machine.MachineCreator;
import belt.operations.machines.machine.MachineOrder;
import belt.operations.machines.machine.Quote;
import belt.operations.membership.join.JoinFinish;
import belt.operations.membership.join.JoinRole;
import belt.operations.membership.join.JoinUserData;
import belt.operations.up.clusterfile.AppliedNode;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.cluster.MachineHostKeys;
import belt.operations.workspace.cluster.MachineListing;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.MachineSpec;
import belt.provider.MachineState;
import belt.provider.ProviderType;
import belt.provision.EngineOptions;
import belt.provision.step.NodeBundle;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Orders workers as `belt create --join` does, and waits for them. Those that are not bought or do not join are skipped.
///
/// @param again the command that applies the file
record TicketOrders(
        ClusterState cluster,
        ClusterProviders providers,
        MachineListing listing,
        Apis apis,
        MachineCreator creator,
        CreationOperations creations,
        JoinUserData userData,
        JoinFinish join,
        SkippedWorkers skipped,
        Quote quote,
        Progress progress,
        String again) {
    /// Room for the ticket and the SSH host key, which each request adds to the user data along with its names.
    private static final int RESERVED_BYTES = 1000;

    private static final int MAX_BATCH = 100;
    private static final Set<String> ARM = Set.of("arm64", "aarch64");

    /// The orders whose workers nobody has waited for to the end.
    List<Creation> open() {
        return creations.open().stream().filter(Creation::leavesStragglers).toList();
    }

    /// Places all orders without waiting for any machine.
    ///
    /// @param joiningManagers the names of machines that become managers while the workers boot
    /// @return the steps whose machines cannot use tickets, and were not ordered
    List<UpStep.MakeMachines> order(
            ClusterFile file, List<UpStep.MakeMachines> steps, List<String> joiningManagers)
            throws InterruptedException {
        if (steps.isEmpty()) {
            return steps;
        }
        if (steps.size() > 1) {
            userData.expect(steps.stream().map(this::bare).toList());
        }
        stageBundles(steps);
        userData.expectManagers(cluster.inventory().require(joiningManagers));
        progress.expect(steps.stream().mapToInt(step -> step.names().size()).sum());
        var declined = new ArrayList<UpStep.MakeMachines>();
        for (UpStep.MakeMachines step : steps) {
            MachineOrder bare = bare(step);
            ProviderType type = providers.type(bare.provider());
            MachineSpec spec =
                    userData.of(
                            bare.request(),
                            type,
                            bare.options(),
                            JoinRole.WORKER,
                            EngineOptions.parse(step.group().engineOptions()));
            int names =
                    step.names().reversed().stream()
                            .limit(MAX_BATCH)
                            .mapToInt(name -> name.length() + 1)
                            .sum();
            String own = providers.userData(type, bare.options());
            if (spec.userData().getBytes(StandardCharsets.UTF_8).length + names + RESERVED_BYTES
                            > type.mostUserDataBytes()
                    || !(own.isEmpty() || UserDataParts.isReadByCloudInit(own))) {
                progress.note(
                        "setting up "
                                + NameRanges.abbreviate(step.names())
                                + " over SSH: the join script does not fit in their user data");
                declined.add(step);
            } else {
                var order =
                        new MachineOrder(
                                bare.provider(),
                                bare.request().withSpec(spec),
                                bare.options(),
                                bare.command(),
                                join.details(specs(file, step.names())));
                skipFailures(step, () -> creator.create(order, quote));
            }
        }
        return declined;
    }

    void stageBundles(List<UpStep.MakeMachines> steps) throws InterruptedException {
        for (NodeBundle bundle : bundles(steps)) {
            userData.stageOnce(bundle);
        }
    }

    /// Waits until the provider has started the machines of the orders that it accepted in full.
    void awaitActive(List<UpStep.MakeMachines> steps) throws InterruptedException {
        List<Creation> open = open();
        for (UpStep.MakeMachines step : steps) {
            Set<String> names = Set.copyOf(skipped.without(step.names()));
            for (Creation creation : open) {
                if (creation.planned() && names.containsAll(creation.names())) {
                    skipFailures(step, () -> creator.awaitActive(creation));
                }
            }
        }
    }

    /// The bundles for the ordered architectures, as far as the providers report them.
    private List<NodeBundle> bundles(List<UpStep.MakeMachines> steps) throws InterruptedException {
        List<NodeBundle> all = userData.bundles();
        if (all.size() < 2) {
            return all;
        }
        var arm = new HashSet<Boolean>();
        for (UpStep.MakeMachines step : steps) {
            try {
                var platform =
                        creator.plan(
                                        step.group().provider(),
                                        MachineChanges.request(
                                                step.group(), step.names().subList(0, 1)))
                                .platform();
                if (platform.isEmpty()) {
                    return all;
                }
                arm.add(ARM.contains(platform.get().architecture()));
            } catch (BeltException _) {
                return all; // the order reports the problem
            }
        }
        return all.stream().filter(each -> arm.contains(ARM.contains(each.arch()))).toList();
    }

    private MachineOrder bare(UpStep.MakeMachines step) {
        return creator.order(
                step.group().provider(), MachineChanges.request(step.group(), step.names()));
    }

    private static Map<String, NodeSpec> specs(ClusterFile file, List<String> names) {
        var specs = new HashMap<String, NodeSpec>();
        for (ClusterFile.Machines group : file.machines()) {
            NodeSpec spec = AppliedNode.initialSpec(group);
            group.names().forEach(name -> specs.put(name, spec));
        }
        specs.keySet().retainAll(Set.copyOf(names));
        return specs;
    }

    private interface Purchase {
        List<Outcome<Machine>> run() throws InterruptedException;
    }

    private void skipFailures(UpStep.MakeMachines step, Purchase purchase)
            throws InterruptedException {
        var advice = new OrderAdvice(step.group(), again);
        List<Outcome<Machine>> outcomes;
        try {
            outcomes = purchase.run();
        } catch (BeltException e) {
            advice.explain(e, step.names());
            if (e instanceof BeltException.Bug || e instanceof BeltException.Conflict) {
                throw e;
            }
            skipped.accept(
                    step.names().stream().map(name -> new Outcome.Failed<>(name, e)).toList(),
                    "were not created");
            return;
        }
        advice.skip(outcomes, skipped);
    }

    /// Waits for these workers, and ends their orders. A later run sets up over SSH the machines that have not joined by then.
    void await(Set<String> names) throws InterruptedException {
        List<Creation> open = open();
        Set<String> awaited = Set.copyOf(skipped.without(List.copyOf(names)));
        // Workers that joined during an interrupted run show how long the others should take.
        Set<String> nodes =
                apis.machineNodes(
                                apis.manager().client().nodes().list().stream()
                                        .filter(NodeSummary::ready)
                                        .toList())
                        .byName()
                        .keySet();
        List<Machine> machines =
                cluster.inventory().machines().stream()
                        .filter(each ->
                                awaited.contains(each.name())
                                        || (nodes.contains(each.name())
                                                && open.stream()
                                                        .anyMatch(order ->
                                                                order.find(each.name())
                                                                        .isPresent())))
                        .toList();
        for (Creation creation : open) {
            pinHostKeys(cluster, creation, machines);
        }
        progress.expect(machines.size());
        var outcomes = new HashMap<String, Outcome<Machine>>();
        join.run(machines, StageLog.none(), skipped::maySkip)
                .forEach(each -> outcomes.put(each.node(), each));
        if (machines.stream().anyMatch(each -> each.state() != MachineState.ACTIVE)) {
            machines = listing.refreshed(true);
            for (Creation creation : open) {
                pinHostKeys(cluster, creation, machines);
            }
            new MachineHostKeys(cluster)
                    .pinReported(
                            machines,
                            apis.machineNodes(apis.recentManager().nodes().list())::findOfMachine);
        }
        Set<String> active =
                machines.stream()
                        .filter(each -> each.state() == MachineState.ACTIVE)
                        .map(Machine::name)
                        .collect(Collectors.toSet());
        for (Creation creation : open) {
            if (creation.unanswered().isEmpty()) {
                creation.end("done");
            }
        }
        cluster.noteMadeByUp(providers.around().clock());
        for (String name : awaited) {
            if (!active.contains(name) && !(outcomes.get(name) instanceof Outcome.Done<Machine>)) {
                outcomes.put(name, new Outcome.Failed<>(name, notStarted(name)));
            }
        }
        skipped.accept(List.copyOf(outcomes.values()), "did not join");
    }

    /// Pins the first-boot keys of an order's machines before it ends. An interrupted run has not done so, nor has one that left stragglers.
    static void pinHostKeys(ClusterState cluster, Creation order, List<Machine> machines) {
        Set<String> batches = order.batchIds();
        new MachineHostKeys(cluster)
                .pin(
                        machines.stream()
                                .filter(each -> batches.contains(each.batch()))
                                .map(order::withHostKey)
                                .toList());
    }

    static BeltException notStarted(String name) {
        return new BeltException.StillRunning(
                        CreationProblem.NOT_ACTIVE,
                        name + ": the provider has not started the machine")
                .withDetail(
                        "to replace a machine, remove it with belt rm and run the command again");
    }
}
