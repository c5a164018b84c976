package belt.operations.membership.upgrade;

import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.api.Managers;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.relocation.Relocation;
import belt.operations.membership.member.Evacuation;
import belt.operations.membership.upgrade.PackageUpgrades.Newer;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Which nodes are upgraded, and what of them. Nothing is changed yet.
///
/// @param steps a node each
/// @param current names of nodes that need no upgrade
public record NodeUpgradePlan(List<Step> steps, List<String> current) {
    /// What to upgrade beside beltd.
    ///
    /// @param engine the engine
    /// @param system every package, the kernel included
    /// @param reboot reboot in any case
    /// @param refresh whether the machines update their package lists for the plan
    public record Scope(boolean engine, boolean system, boolean reboot, boolean refresh) {
        boolean packages() {
            return engine || system;
        }
    }

    /// One node.
    ///
    /// @param update what provisioning would change on it; empty if nothing
    /// @param newer what its package source has newer, of what is to be upgraded
    public record Step(Machine machine, NodeSummary node, Phrase update, Newer newer, Scope scope)
            implements belt.operations.workspace.plan.Step<NodeBatch> {
        /// Whether its containers may end, so that its tasks move before.
        boolean interrupts() {
            return scope.reboot() || !newer.equals(Newer.NOTHING) || interrupted();
        }

        boolean interrupted() {
            return Evacuation.isMarked(node);
        }

        /// Whether an earlier upgrade ended between the two halves of its reboot.
        boolean leftStopped() {
            return isLeftStopped(machine, node);
        }

        /// Whether an earlier upgrade did not see its beltd come back.
        private boolean restarting() {
            return node.operations().restart() != null;
        }

        private boolean isNeeded() {
            return !update.isEmpty() || interrupts() || restarting();
        }

        /// An earlier run may have ended between the engine's installation and its restart.
        private boolean restartsEngine() {
            return scope.packages()
                    && interrupted()
                    && !leftStopped()
                    && newer.engine().isEmpty()
                    && !node.engineVersion().isEmpty();
        }

        private boolean rebootsIfNeeded() {
            return scope.system() && !scope.reboot() && interrupts() && !leftStopped();
        }

        @Override
        public void execute(NodeBatch batch) {
            if (interrupts()) {
                batch.drain(node);
            }
            if (leftStopped()) {
                batch.start(machine);
            } else if (scope.reboot()) {
                batch.reboot(machine);
            }
            if (!newer.engine().isEmpty()) {
                batch.overSsh(
                        machine,
                        "upgrading its engine",
                        session -> PackageUpgrades.upgradeEngine(session, newer.removals()));
            }
            if (restartsEngine()) {
                batch.overSsh(machine, "restarting its engine", PackageUpgrades::restartEngine);
            }
            if (newer.packages() > 0) {
                batch.overSsh(
                        machine,
                        "upgrading its packages",
                        session -> PackageUpgrades.upgradeAll(session, newer.removals()));
            }
            if (rebootsIfNeeded()) {
                batch.overSsh(
                        machine,
                        "checking its kernel",
                        session -> {
                            if (PackageUpgrades.newer(session, false, true).reboot()) {
                                batch.reboot(machine);
                            }
                        });
            }
        }

        private List<Phrase> sideEffects() {
            var effects = new ArrayList<Phrase>();
            if (leftStopped()) {
                effects.add(Phrase.of("upgrade.start", "start the machine"));
            }
            if (restartsEngine()) {
                effects.add(Phrase.of("upgrade.restart-engine", "restart the engine"));
            }
            if (rebootsIfNeeded() && !newer.reboot()) {
                effects.add(
                        Phrase.of("upgrade.may-reboot", "reboot if the new packages require it"));
            }
            return effects;
        }

        @Override
        public PlannedChange planned() {
            Phrase detail =
                    Phrase.list(
                            Phrase.of("upgrade.finish", "finish an interrupted upgrade")
                                    .when(interrupted() || restarting()),
                            update,
                            Phrase.of(
                                            "upgrade.engine",
                                            "engine {0} → {1}",
                                            node.engineVersion(),
                                            newer.engine())
                                    .when(!newer.engine().isEmpty()),
                            Phrase.of("upgrade.packages", "{0} packages", newer.packages())
                                    .when(newer.packages() > 0),
                            Phrase.of(
                                            "upgrade.remove",
                                            "remove {0}",
                                            Phrase.join(" ", newer.removals()))
                                    .when(!newer.removals().isEmpty()),
                            Phrase.of("upgrade.reboot", "reboot")
                                    .when(scope.reboot() || newer.reboot()));
            return PlannedChange.update("node", machine.name(), detail).with(sideEffects());
        }
    }

    /// @param machines those to upgrade
    /// @param nodes all nodes of the cluster
    /// @throws BeltException.InvalidInput if one of them is no node of the cluster
    public static NodeUpgradePlan of(
            ClusterState cluster,
            PendingUpdates pending,
            List<Machine> machines,
            List<NodeSummary> nodes,
            Scope scope)
            throws InterruptedException {
        Map<String, NodeSummary> byName = MachineNodes.of(cluster, nodes).byName();
        Map<String, Phrase> updates = pending.of(machines);
        List<Machine> asked =
                machines.stream()
                        .filter(each -> !isLeftStopped(each, byName.get(each.name())))
                        .toList();
        Map<String, Newer> newer = scope.packages() ? pending.newer(asked, scope) : Map.of();
        var steps = new ArrayList<Step>();
        var current = new ArrayList<String>();
        for (Machine machine : machines) {
            NodeSummary node = byName.get(machine.name());
            if (node == null) {
                throw new BeltException.InvalidInput(
                                UpgradeProblem.NO_NODE,
                                machine.name() + " is not a node of the cluster")
                        .withRemedy("belt repair " + machine.name());
            }
            var step =
                    new Step(
                            machine,
                            node,
                            updates.getOrDefault(machine.name(), Phrase.NONE),
                            newer.getOrDefault(machine.name(), Newer.NOTHING),
                            scope);
            if (step.isNeeded()) {
                steps.add(step);
            } else {
                current.add(machine.name());
            }
        }
        return new NodeUpgradePlan(List.copyOf(steps), List.copyOf(current));
    }

    private static boolean isLeftStopped(Machine machine, @Nullable NodeSummary node) {
        return machine.state() == MachineState.STOPPED && node != null && Evacuation.isMarked(node);
    }

    /// Workers whose tasks continue together, then the others in batches, then managers sequentially, the leader last.
    List<List<Step>> batches(MachineNodes nodes, int size) {
        var batches = new ArrayList<List<Step>>();
        for (List<Step> group : Managers.of(nodes).inTurn(steps, step -> step.machine().name())) {
            List<Step> calm = group.stream().filter(step -> !step.interrupts()).toList();
            List<Step> others =
                    group.stream()
                            .filter(Step::interrupts)
                            .sorted(Comparator.comparing(step -> !step.interrupted()))
                            .toList();
            if (!calm.isEmpty()) {
                batches.add(calm);
            }
            for (int at = 0; at < others.size(); at += size) {
                batches.add(others.subList(at, Math.min(others.size(), at + size)));
            }
        }
        return batches;
    }

    /// What becomes of the tasks that have to move, batch after batch.
    public Relocation relocation(ClusterState cluster, Apis apis, List<NodeSummary> nodes, int size)
            throws InterruptedException {
        if (interrupted().isEmpty()) {
            return Relocation.NONE;
        }
        List<List<NodeSummary>> groups =
                batches(MachineNodes.of(cluster, nodes), size).stream()
                        .map(batch ->
                                batch.stream().filter(Step::interrupts).map(Step::node).toList())
                        .toList();
        return Forecast.of(apis.manager().client())
                .inTurn(groups, Evacuation::availabilityAfter)
                .result();
    }

    /// The plan, a line a node.
    public List<PlannedChange> planned() {
        return Stream.concat(
                        steps.stream().map(Step::planned),
                        current.stream()
                                .map(name -> PlannedChange.keep("node", name, "is up to date")))
                .toList();
    }

    /// The names of nodes whose machines are interrupted.
    public Set<String> interrupted() {
        return steps.stream()
                .filter(Step::interrupts)
                .map(step -> step.machine().name())
                .collect(Collectors.toSet());
    }
}
