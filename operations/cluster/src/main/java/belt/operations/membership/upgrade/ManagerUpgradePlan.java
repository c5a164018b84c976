package belt.operations.membership.upgrade;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.Constraint;
import belt.model.Role;
import belt.model.placement.Constraints;
import belt.model.placement.LocalMount;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.api.Managers;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.relocation.Relocation;
import belt.operations.membership.power.ResizePlan;
import belt.operations.membership.power.ResizePlan.Change;
import belt.operations.workspace.cluster.ClusterProviders;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Which managers are upgraded, and in which order. Nothing is changed yet.
///
/// @param steps one manager after the other: first those that an interrupted upgrade left as workers, last the leader
/// @param current names of managers that need no upgrade
/// @param resize what their new size means; null if they keep theirs
/// @param loss why the cluster could not work without one of them; null if it can
public record ManagerUpgradePlan(
        List<Step> steps, List<String> current, @Nullable ResizePlan resize, @Nullable Loss loss) {
    /// Too few managers would be left.
    ///
    /// @param remedy the command that brings another one
    public record Loss(String text, String remedy) {}

    /// One manager.
    ///
    /// @param node as the cluster knows it when the plan is made
    /// @param change its new size; null if it keeps its size
    /// @param update what provisioning would change on it; empty if nothing
    /// @param obstacle why it is skipped; null if it is not
    public record Step(
            Machine machine,
            NodeSummary node,
            @Nullable Change change,
            Phrase update,
            @Nullable BeltException obstacle)
            implements belt.operations.workspace.plan.Step<ManagerUpgrade.Turn> {
        /// Whether an earlier upgrade did not end.
        boolean interrupted() {
            return isMarked(node);
        }

        /// Whether the machine itself is changed, for which the manager leaves the quorum.
        boolean changesMachine() {
            return change != null || !update.isEmpty();
        }

        @Override
        public void execute(ManagerUpgrade.Turn turn) throws InterruptedException {
            boolean demotes = node.manager() && changesMachine();
            if (demotes) {
                turn.requireQuorumWithout(node);
            }
            if (demotes && change == null) {
                turn.requireUpgradable(machine);
            }
            if (demotes || !node.manager()) {
                turn.demote(node);
            }
            if (changesMachine()) {
                turn.change(machine, change);
            }
            turn.promote(node, machine);
        }

        @Override
        public PlannedChange planned() {
            return PlannedChange.update(
                    "manager",
                    machine.name(),
                    Phrase.list(
                            Phrase.of("upgrade.finish", "finish an interrupted upgrade")
                                    .when(interrupted()),
                            change == null
                                    ? Phrase.NONE
                                    : Phrase.transition(machine.size(), change.size().text()),
                            update,
                            Phrase.of("upgrade.stopped", "is stopped now")
                                    .when(machine.state() == MachineState.STOPPED)));
        }
    }

    /// @param chosen machines to upgrade; empty = all managers
    /// @param nodes all nodes of the cluster
    /// @param size their new size; empty = as it is
    /// @throws BeltException.InvalidInput if one of them is no manager
    public static ManagerUpgradePlan of(
            ClusterState cluster,
            ClusterProviders providers,
            PendingUpdates pending,
            List<Machine> chosen,
            List<NodeSummary> nodes,
            Optional<String> size)
            throws InterruptedException {
        Map<String, NodeSummary> byName = MachineNodes.of(cluster, nodes).byName();
        byName.values().removeIf(each -> !isManager(each));
        List<Machine> machines =
                chosen.isEmpty()
                        ? cluster.inventory().machines().stream()
                                .filter(machine -> byName.containsKey(machine.name()))
                                .toList()
                        : chosen;
        requireManagers(machines, byName.keySet());
        ResizePlan resize =
                size.isPresent() ? ResizePlan.of(providers, machines, size.get()) : null;
        Map<String, Change> changes = new LinkedHashMap<>();
        if (resize != null) {
            resize.changes().forEach(change -> changes.put(change.machine().name(), change));
        }
        var obstacles = new HashMap<String, BeltException>();
        Map<String, Phrase> updates = pending.of(machines, obstacles);
        var steps = new ArrayList<Step>();
        var current = new ArrayList<String>();
        for (Machine machine : machines) {
            NodeSummary node = Objects.requireNonNull(byName.get(machine.name()));
            var step =
                    new Step(
                            machine,
                            node,
                            changes.get(machine.name()),
                            updates.getOrDefault(machine.name(), Phrase.NONE),
                            node.manager() && !changes.containsKey(machine.name())
                                    ? obstacles.get(machine.name())
                                    : null);
            if (step.interrupted() || step.changesMachine()) {
                steps.add(step);
            } else {
                current.add(machine.name());
            }
        }
        steps.sort(
                Comparator.comparing((Step step) -> !step.interrupted())
                        .thenComparing(step -> step.node().leader()));
        return new ManagerUpgradePlan(
                List.copyOf(steps),
                List.copyOf(current),
                resize,
                loss(cluster, steps.stream().map(Step::machine).toList(), nodes));
    }

    /// Whether a node is a manager, or would be one but for an interrupted upgrade.
    static boolean isManager(NodeSummary node) {
        return node.manager() || isMarked(node);
    }

    /// Whether an earlier upgrade of it did not end.
    static boolean isMarked(NodeSummary node) {
        return node.operations().upgrade() != null;
    }

    private static void requireManagers(List<Machine> machines, Set<String> managers) {
        List<String> others =
                machines.stream()
                        .map(Machine::name)
                        .filter(name -> !managers.contains(name))
                        .toList();
        if (!others.isEmpty()) {
            throw new BeltException.InvalidInput(
                            UpgradeProblem.NO_MANAGER,
                            String.join(", ", others)
                                    + (others.size() == 1
                                            ? " is not a manager"
                                            : " are not managers"))
                    .withRemedy("belt node upgrade " + String.join(" ", others));
        }
    }

    /// Each manager leaves the quorum while it is upgraded: the others have to decide without it.
    private static @Nullable Loss loss(
            ClusterState cluster, List<Machine> machines, List<NodeSummary> nodes) {
        var managers = Managers.of(MachineNodes.of(cluster, nodes));
        for (Machine machine : machines) {
            Optional<String> loss = managers.lossAfter(Set.of(machine.name()));
            if (loss.isPresent()) {
                List<String> silent = managers.silent();
                String who =
                        silent.isEmpty()
                                ? ""
                                : String.join(", ", silent)
                                        + (silent.size() == 1 ? " is" : " are")
                                        + " not responding: ";
                return new Loss(
                        who + "without " + machine.name() + " " + loss.get(),
                        !silent.isEmpty()
                                ? revival(cluster, silent)
                                : managers.stalled().isEmpty()
                                        ? promotion(nodes)
                                        : "belt why " + managers.stalled().getFirst());
            }
        }
        return null;
    }

    private static String promotion(List<NodeSummary> nodes) {
        return "belt node promote "
                + nodes.stream()
                        .filter(node -> !node.manager() && node.ready())
                        .map(NodeSummary::hostname)
                        .findFirst()
                        .orElse("NODE");
    }

    /// Machines that are off are started; of others it is to be found out why they are silent.
    private static String revival(ClusterState cluster, List<String> silent) {
        List<String> stopped =
                cluster.inventory().machines().stream()
                        .filter(machine -> machine.state() == MachineState.STOPPED)
                        .map(Machine::name)
                        .filter(silent::contains)
                        .toList();
        return stopped.isEmpty()
                ? "belt doctor " + String.join(" ", silent)
                : "belt start " + String.join(" ", stopped);
    }

    /// The managers whose upgrade has begun and not ended.
    public static List<String> interrupted(List<NodeSummary> nodes) {
        return nodes.stream()
                .filter(ManagerUpgradePlan::isMarked)
                .map(NodeSummary::hostname)
                .toList();
    }

    /// The command that continues with an interrupted upgrade: with its size, its version and the other managers. Labels
    /// of older belts do not have it.
    public static String resumeCommand(List<NodeSummary> nodes) {
        String plain = "belt manager upgrade";
        return nodes.stream()
                .map(node -> Objects.requireNonNullElse(node.operations().upgrade(), ""))
                .filter(command -> command.startsWith(plain) || command.startsWith("belt upgrade"))
                .findFirst()
                .orElseGet(() -> plain + " " + String.join(" ", interrupted(nodes)));
    }

    /// @throws BeltException.Refused if the cluster cannot work without one of them
    public void requireQuorum() {
        if (loss != null) {
            throw new BeltException.Refused(UpgradeProblem.QUORUM, loss.text())
                    .withRemedy(loss.remedy());
        }
    }

    /// The plan, a line a manager.
    public List<PlannedChange> planned() {
        return Stream.concat(
                        steps.stream().map(Step::planned),
                        current.stream()
                                .map(name -> PlannedChange.keep("manager", name, "is up to date")))
                .toList();
    }

    /// What becomes of tasks: a demoted manager loses those that must run on a manager, a stopped one all.
    public Relocation relocation(Apis apis) throws InterruptedException {
        ClusterClient manager = apis.manager().client();
        Forecast forecast = Forecast.of(manager);
        for (Step step : steps) {
            NodeSummary node = step.node();
            if (step.change() != null && step.change().down()) {
                forecast.drain(List.of(node));
            } else if (step.changesMachine()) {
                forecast.change(node, node.spec().withRole(Role.WORKER));
            }
            forecast.settle();
            forecast.change(node, node.spec().withRole(Role.MANAGER));
        }
        if (stopped() > 0) {
            return forecast.result();
        }
        Relocation relocation = forecast.resultOrDoubt();
        return relocation.doubt().isEmpty() || hasDataThatFollowsRoles(manager)
                ? relocation
                : Relocation.NONE;
    }

    /// Whether a service may continue on another node without its data when a role changes.
    private static boolean hasDataThatFollowsRoles(ClusterClient manager) {
        List<String> claimed =
                manager.volumes().claims().stream().map(ClaimSummary::volume).toList();
        return manager.services().list().stream()
                .map(ServiceSummary::spec)
                .filter(spec ->
                        !spec.mode().isPerNode() && !LocalMount.unclaimed(spec, claimed).isEmpty())
                .flatMap(spec -> Constraints.parseStored(spec.constraints()).stream())
                .anyMatch(constraint -> constraint.attribute() == Constraint.Attribute.ROLE);
    }

    /// How many machines are stopped for their new size.
    public long stopped() {
        return resize == null ? 0 : resize.down();
    }
}
