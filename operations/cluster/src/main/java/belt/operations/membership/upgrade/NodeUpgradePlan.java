package belt.operations.membership.upgrade;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Outcome;
import belt.model.NodeState;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.relocation.Relocation;
import belt.operations.membership.upgrade.PackageUpgrades.Newer;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Which nodes are upgraded, and what of them. Nothing is changed yet.
///
/// @param steps a node each
/// @param current names of nodes that need no upgrade
/// @param obstacles by name, why nodes are skipped although they have a step
/// @param rebooted names of nodes that an unfinished run of the same command has rebooted
/// @param stale whether the machines' package lists were read as they are, so that the repositories may have more
public record NodeUpgradePlan(
        List<Step> steps,
        List<String> current,
        Map<String, BeltException> obstacles,
        Set<String> rebooted,
        boolean stale) {
    /// What to upgrade beside beltd.
    ///
    /// @param engine the engine
    /// @param system every package, the kernel included
    /// @param reboot reboot in any case
    /// @param refresh whether the machines update their package lists for the plan
    public record Scope(boolean engine, boolean system, boolean reboot, boolean refresh) {
        Scope withoutReboot() {
            return new Scope(engine, system, false, refresh);
        }

        boolean packages() {
            return engine || system;
        }
    }

    /// One node.
    ///
    /// @param update what provisioning would change on it; empty if nothing
    /// @param newer what its package source has newer, of what is to be upgraded
    /// @param broken whether it was down or unreachable beforehand, so that its failure says nothing about the upgrade
    public record Step(
            Machine machine,
            NodeSummary node,
            Phrase update,
            Newer newer,
            Scope scope,
            boolean broken)
            implements belt.operations.workspace.plan.Step<NodeBatch> {
        String name() {
            return machine.name();
        }

        Step withNode(NodeSummary current) {
            return new Step(machine, current, update, newer, scope, broken);
        }

        /// Whether its containers may end, so that its tasks move before.
        boolean interrupts() {
            return scope.reboot() || !newer.equals(Newer.NOTHING) || interrupted();
        }

        boolean interrupted() {
            return node.isInDrain();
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
    /// @param named whether the operator named the machines; only then are nodes that are down contacted
    /// @throws BeltException.InvalidInput if one of them is no node of the cluster
    public static NodeUpgradePlan of(
            ClusterState cluster,
            PendingUpdates pending,
            List<Machine> machines,
            List<NodeSummary> nodes,
            Scope scope,
            boolean named,
            Set<String> rebooted)
            throws InterruptedException {
        Map<String, NodeSummary> byName = MachineNodes.of(cluster, nodes).byName();
        var obstacles = new HashMap<String, BeltException>();
        var updates = new HashMap<String, Phrase>();
        for (Machine machine : machines) {
            NodeSummary node = byName.get(machine.name());
            if (!named && node != null && isDown(node) && !node.isInterrupted()) {
                obstacles.put(machine.name(), down(machine));
                updates.put(machine.name(), PendingUpdates.UNKNOWN);
            }
        }
        updates.putAll(pending.of(without(machines, obstacles), obstacles));
        Map<String, Newer> newer =
                scope.packages()
                        ? pending.newer(without(machines, obstacles), scope, obstacles)
                        : Map.of();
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
            String name = machine.name();
            boolean blocked = obstacles.containsKey(name);
            var step =
                    new Step(
                            machine,
                            node,
                            updates.getOrDefault(
                                    name, blocked ? PendingUpdates.UNKNOWN : Phrase.NONE),
                            newer.getOrDefault(name, Newer.NOTHING),
                            rebooted.contains(name) ? scope.withoutReboot() : scope,
                            blocked || isDown(node));
            // the provider can start or reboot a machine that accepts no login
            if (step.leftStopped()
                    || (step.scope().reboot()
                            && !scope.packages()
                            && (step.interrupted() || (named && machines.size() == 1)))) {
                obstacles.remove(name);
            }
            if (step.isNeeded()) {
                steps.add(step);
            } else {
                current.add(machine.name());
            }
        }
        return new NodeUpgradePlan(
                List.copyOf(steps),
                List.copyOf(current),
                Map.copyOf(obstacles),
                rebooted,
                scope.packages() && !scope.refresh());
    }

    private static List<Machine> without(
            List<Machine> machines, Map<String, BeltException> obstacles) {
        return machines.stream().filter(each -> !obstacles.containsKey(each.name())).toList();
    }

    static boolean isDown(NodeSummary node) {
        return node.state() == NodeState.DOWN;
    }

    static BeltException down(Machine machine) {
        return new BeltException.Unreachable(
                UpgradeProblem.NODE_DOWN,
                machine.name()
                        + (machine.state() == MachineState.STOPPED ? " is stopped" : " is down"));
    }

    /// The steps that are not skipped.
    List<Step> feasible() {
        return steps.stream().filter(step -> !obstacles.containsKey(step.name())).toList();
    }

    /// The nodes that the run skips, by cause.
    public Map<String, List<String>> skipped() {
        return OutcomeSummary.byReason(
                new TreeMap<>(obstacles)
                        .entrySet().stream()
                                .map(each -> new Outcome.Failed<>(each.getKey(), each.getValue()))
                                .toList());
    }

    private static boolean isLeftStopped(Machine machine, @Nullable NodeSummary node) {
        return machine.state() == MachineState.STOPPED && node != null && node.isInDrain();
    }

    /// What becomes of the tasks that have to move, batch after batch.
    ///
    /// @param afterManagers whether managers are upgraded first, so that the present leader need not be able to drain
    /// @throws BeltException.Refused if the managers have to be upgraded first
    public Relocation relocation(Apis apis, Waves.Pace pace, boolean afterManagers)
            throws InterruptedException {
        if (steps.stream().noneMatch(Step::interrupts)) {
            return Relocation.NONE;
        }
        ClusterClient client = apis.manager().client();
        var budget = new DisruptionBudget(client);
        var waves = new Waves(feasible(), pace);
        var groups = new ArrayList<List<NodeSummary>>();
        while (waves.hasNext()) {
            List<Step> wave = waves.next(budget);
            wave.forEach(waves::succeeded);
            if (wave.getFirst().interrupts()) {
                groups.add(wave.stream().map(Step::node).toList());
            }
        }
        Forecast forecast = Forecast.of(client).inTurn(groups, NodeSummary::availabilityAfterDrain);
        return afterManagers ? forecast.resultOrDoubt() : forecast.result();
    }

    /// The plan, a line a node.
    public List<PlannedChange> planned() {
        return Stream.concat(
                        steps.stream().map(Step::planned),
                        current.stream()
                                .map(name ->
                                        PlannedChange.keep(
                                                "node",
                                                name,
                                                rebooted.contains(name)
                                                        ? "was rebooted by the unfinished upgrade"
                                                        : stale
                                                                ? "has no updates in its package lists, which were not refreshed"
                                                                : "is up to date")))
                .toList();
    }

    /// The names of nodes whose machines are interrupted.
    public Set<String> interrupted() {
        return feasible().stream()
                .filter(Step::interrupts)
                .map(step -> step.machine().name())
                .collect(Collectors.toSet());
    }
}
