package belt.operations.membership.upgrade;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.model.NodeOperations;
import belt.model.Role;
import belt.model.upgrade.Bundle;
import belt.model.upgrade.InstalledBuilds.Build;
import belt.model.upgrade.WorkerUpgrade;
import belt.operations.access.api.MachineNodes;
import belt.operations.machines.node.NodeBundles;
import belt.operations.workspace.plan.PlannedChange;
import belt.provider.Machine;
import belt.provision.problem.ProvisionProblem;
import belt.provision.step.NodeBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The workers that install the new beltd themselves, in the leader's waves. Nothing is changed yet.
///
/// @param workers those that are not down, and run another build
/// @param absent the same for those that are down; they catch up when they return
/// @param current names of workers that need no upgrade
/// @param everyWorker whether the command upgrades all workers
/// @param targets one for each architecture. With `everyWorker` also for those whose workers are up to date, because others may join
public record SelfUpgradePlan(
        List<Worker> workers,
        List<Worker> absent,
        List<String> current,
        boolean everyWorker,
        List<Target> targets) {

    /// A bundle as the operator has it, and as the cluster records it.
    record Target(NodeBundle archive, Bundle bundle) {

        static Target of(NodeBundle archive) {
            try {
                return new Target(
                        archive,
                        new Bundle(
                                archive.version(),
                                archive.arch(),
                                archive.sha256(),
                                Files.size(archive.archive()),
                                archive.readSetup()));
            } catch (IOException e) {
                throw new BeltException.NotFound(
                        ProvisionProblem.NO_BUNDLE,
                        "cannot read " + archive.archive() + ": " + e,
                        e);
            }
        }
    }

    /// @param version the one that it runs
    record Worker(Machine machine, NodeSummary node, String version, Target target) {

        String name() {
            return machine.name();
        }

        boolean isUpgraded(Map<String, Build> builds) {
            Build build = builds.get(node.id());
            return build != null && build.digest().equals(target.bundle().digest());
        }
    }

    /// The other machines are left to SSH: managers, workers that are too old or need other files beside the bundle, those that an
    /// unfinished operation holds, and those that are down although the operator has named them.
    ///
    /// @param builds by node ID
    static SelfUpgradePlan of(
            List<Machine> machines,
            MachineNodes nodes,
            Map<String, Build> builds,
            NodeBundles bundles,
            boolean named) {
        Map<String, NodeSummary> byName = nodes.byName();
        var byArchitecture = new HashMap<String, Optional<Target>>();
        var targets = new LinkedHashSet<Target>();
        var workers = new ArrayList<Worker>();
        var absent = new ArrayList<Worker>();
        var current = new ArrayList<String>();
        for (Machine machine : machines) {
            NodeSummary node = byName.get(machine.name());
            Build build = node == null ? null : builds.get(node.id());
            if (node == null || build == null || node.manager()) {
                continue;
            }
            Optional<Target> fitting =
                    byArchitecture
                            .computeIfAbsent(
                                    node.description().platform().architecture(),
                                    arch -> bundles.find(arch).map(Target::of))
                            .filter(target -> target.bundle().setup().equals(build.setup()));
            if (!named) {
                fitting.ifPresent(targets::add);
            }
            if (!isFreeWorker(node)) {
                continue;
            }
            Optional<Worker> worker =
                    fitting.map(target ->
                            new Worker(
                                    machine,
                                    node,
                                    build.version().replaceFirst("\\+[^+]*$", ""),
                                    target));
            if (NodeUpgradePlan.isDown(node)) {
                worker.filter(each -> !named && !each.isUpgraded(builds)).ifPresent(absent::add);
            } else if (worker.filter(each -> each.isUpgraded(builds)).isPresent()) {
                current.add(machine.name());
            } else {
                worker.ifPresent(workers::add);
            }
        }
        workers.forEach(each -> targets.add(each.target()));
        return new SelfUpgradePlan(
                List.copyOf(workers),
                List.copyOf(absent),
                List.copyOf(current),
                !named,
                List.copyOf(targets));
    }

    private static boolean isFreeWorker(NodeSummary node) {
        NodeOperations operations = node.operations();
        return node.role() == Role.WORKER
                && !node.isInDrain()
                && operations.retirement() == null
                && (!operations.interruptsNode() || WorkerUpgrade.restarts(operations));
    }

    /// The machines that this plan says nothing about, or only that they are down.
    List<Machine> others(List<Machine> machines) {
        var own = new HashSet<>(current);
        workers.forEach(each -> own.add(each.name()));
        return machines.stream().filter(each -> !own.contains(each.name())).toList();
    }

    boolean isEmpty() {
        return workers.isEmpty() && absent.isEmpty();
    }

    /// The plan, a line a node.
    List<PlannedChange> planned() {
        return Stream.concat(
                        workers.stream()
                                .map(each ->
                                        PlannedChange.update(
                                                "node",
                                                each.name(),
                                                PendingUpdates.describe(
                                                        each.version(), each.target().archive()))),
                        current.stream()
                                .map(name -> PlannedChange.keep("node", name, "is up to date")))
                .toList();
    }
}
