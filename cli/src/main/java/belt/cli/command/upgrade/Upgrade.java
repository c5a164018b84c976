package belt.cli.command.upgrade;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Globals;
import belt.cli.command.LockedRun;
import belt.cli.command.Opt;
import belt.cli.command.PlanReview;
import belt.cli.command.RelocationGuard;
import belt.cli.command.Spec;
import belt.cli.command.op.RecordedOperation;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.NameRanges;
import belt.core.Words;
import belt.model.Availability;
import belt.operations.Progress;
import belt.operations.access.AccessWiring;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.api.Managers;
import belt.operations.access.api.OutdatedNodes;
import belt.operations.machines.MachinesWiring;
import belt.operations.machines.node.NodeBundles;
import belt.operations.membership.MembershipWiring;
import belt.operations.membership.power.ResizePlan;
import belt.operations.membership.tracking.UpgradeLock;
import belt.operations.membership.upgrade.InterruptedUpgrades;
import belt.operations.membership.upgrade.ManagerUpgradePlan;
import belt.operations.membership.upgrade.NodeUpgradePlan.Scope;
import belt.operations.membership.upgrade.SelfUpgrade;
import belt.operations.membership.upgrade.UpgradePlan;
import belt.operations.workspace.WorkspaceWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.invocation.FailLimit;
import belt.operations.workspace.invocation.Invocation;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.invocation.Risk;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// `belt upgrade`, and its two halves under their older names.
final class Upgrade implements Command {
    enum Spelling {
        /// Managers by demotion where that is possible, then all others.
        CLUSTER,
        /// Only managers, by demotion.
        MANAGERS,
        /// Each node in its role; without names the workers.
        NODES
    }

    private static final FailLimit DEFAULT_BATCH = new FailLimit(1, true);

    private final Opt<Boolean> engine =
            Opt.flag("--engine")
                    .help("also upgrade Docker Engine from the machine's package repositories");
    private final Opt<Boolean> system =
            Opt.flag("--system")
                    .help("upgrade all packages, and reboot if a new kernel requires it");
    private final Opt<Boolean> reboot = Opt.flag("--reboot").help("always reboot");
    private final Opt<FailLimit> batch =
            Opt.of("--batch", "N|P%", Upgrade::batchSize)
                    .orElse(DEFAULT_BATCH)
                    .help("maximum number of workers to drain at a time (default 1%, at least 1)");
    private final Opt<String> size = Opt.text("--size", "SIZE").help("also resize the managers");
    private final Opt<String> version =
            Opt.text("--version", "V")
                    .help("version of beltd to install (default: the CLI's version)");

    private final Spelling spelling;

    Upgrade(Spelling spelling) {
        this.spelling = spelling;
    }

    private static FailLimit batchSize(String text) {
        FailLimit size = FailLimit.parse(text);
        if (size.amount() == 0) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE, "invalid batch size '" + text + "'");
        }
        return size;
    }

    @Override
    public Spec spec() {
        return description().executingItsPlan();
    }

    private Spec description() {
        return switch (spelling) {
            case CLUSTER ->
                    Spec.of(
                                    Spec.Group.NODES,
                                    "upgrade",
                                    "Upgrade the nodes while their services keep running")
                            .nodeArguments("[NODE…]")
                            .options(
                                    engine,
                                    system,
                                    reboot,
                                    batch,
                                    version,
                                    Globals.CANARY,
                                    Globals.MAX_FAIL)
                            .example("belt upgrade", "upgrade beltd on all nodes, managers first")
                            .example(
                                    "belt upgrade --system --batch 5%",
                                    "upgrade all packages, up to 5% of the workers at a time")
                            .example(
                                    "belt upgrade --reboot 'w[1:3]' --plan",
                                    "preview an upgrade with a reboot")
                            .note(
                                    "Upgrading beltd does not restart containers. If there are three or"
                                            + " more managers, each one is demoted, upgraded and promoted in turn, with the leader last. If there are only one or"
                                            + " two managers, they are upgraded in place. Before a package upgrade or reboot, belt drains the node. Workers are"
                                            + " upgraded in growing waves, starting with one. The first failure stops the upgrade, and nodes that are down are skipped. The leader"
                                            + " runs the waves of beltd, so they continue if the command is killed, and skipped workers catch up when they return. If the upgrade is"
                                            + " interrupted, run the same command from any operator's computer to resume.");
            case MANAGERS ->
                    Spec.of(
                                    Spec.Group.NODES,
                                    "manager upgrade",
                                    "Upgrade managers while the cluster keeps running")
                            .nodeArguments("[MANAGER…]")
                            .options(size, version)
                            .example("belt manager upgrade", "upgrade beltd on all managers")
                            .example(
                                    "belt manager upgrade 'mg[0:2]' --size 16gb",
                                    "upgrade and resize three managers")
                            .note(
                                    "This command runs the manager phase of belt upgrade. With --size, each manager is stopped after it is"
                                            + " demoted if the provider can resize only stopped machines.");
            case NODES ->
                    Spec.of(
                                    Spec.Group.NODES,
                                    "node upgrade",
                                    "Upgrade nodes while their services keep running")
                            .nodeArguments("[NODE…]")
                            .options(
                                    engine,
                                    system,
                                    reboot,
                                    batch,
                                    version,
                                    Globals.CANARY,
                                    Globals.MAX_FAIL)
                            .example("belt node upgrade", "upgrade beltd on all workers")
                            .example(
                                    "belt node upgrade --system --batch 5",
                                    "upgrade all packages, five workers at a time")
                            .note(
                                    "This command runs the worker phase of belt upgrade. Managers that you specify by name are"
                                            + " upgraded in place, one at a time.");
        };
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Invocation invocation =
                call.find(version).isPresent()
                        ? call.invocation()
                                .with(
                                        NodeBundles.withVersion(
                                                call.invocation().environment(), call.get(version)))
                        : call.invocation();
        ClusterContext clusterContext = ClusterContext.of(invocation, call.cluster());
        LockedRun clusterLock = LockedRun.toPlan(call, clusterContext, call.spec().name());
        try (var _ = call.planning() ? null : call.interrupts().during(again(call));
                UpgradeLock lock =
                        new MembershipWiring(clusterContext)
                                .upgradeLock(
                                        LockedRun.toPlan(call, clusterContext, call.spec().name())
                                                .deliveringKeys(),
                                        again(call),
                                        call.interrupts()::cancelled)) {
            return upgrade(
                    call,
                    clusterContext,
                    lock,
                    clusterLock.get(
                            () -> new WorkspaceWiring(clusterContext).listing().refreshed(false)));
        }
    }

    private int upgrade(
            Call call, ClusterContext clusterContext, UpgradeLock lock, List<Machine> all)
            throws InterruptedException {
        Apis apis = new AccessWiring(clusterContext).apis();
        List<Machine> named =
                call.arguments().isEmpty()
                        ? List.of()
                        : new AccessWiring(clusterContext).selection().among(call.arguments(), all);
        var membership = new MembershipWiring(clusterContext);
        SelfUpgrade workers = membership.selfUpgrade(call.interrupts()::cancelled);
        if (!call.planning()) {
            lock.awaitTurn(clusterContext.limits().timeout());
            workers.awaitEarlier();
        }
        List<NodeSummary> nodes = apis.manager().client().nodes().list();
        OutdatedNodes.requireNone(apis.machineNodes(nodes));
        // a saved plan was made from the package lists that the machines already have
        boolean refresh = !call.planning() && !PlanReview.CURRENT.isBound();
        var scope = new Scope(call.has(engine), call.has(system), call.has(reboot), refresh);
        var planner =
                membership.upgradePlanner(
                        nodes,
                        scope,
                        call.get(batch),
                        scope.reboot() ? lock.readFinished() : Set.of());
        UpgradePlan plan =
                switch (spelling) {
                    case CLUSTER -> planner.cluster(named, all);
                    case MANAGERS -> planner.managers(named, call.find(size));
                    case NODES -> planner.nodes(named, all);
                };
        if (plan.inPlace().stale()) {
            call.out()
                    .warn(
                            "this plan is based on the package lists that the machines already have; an upgrade without a plan refreshes them first, and may find more updates");
        }
        String again = again(call);
        Execution execution = Execution.of(call, plan.planned());
        Optional.ofNullable(plan.managers().resize())
                .map(ResizePlan::cost)
                .ifPresent(execution::remarking);
        return execution
                .checking(plan.managers()::requireQuorum)
                .checking(() -> call.out().byRange(plan.planned(), false))
                .guarded(() ->
                        plan.inPlace()
                                .skipped()
                                .forEach((cause, names) ->
                                        call.out()
                                                .say(
                                                        (call.planning()
                                                                        ? "cannot check "
                                                                        : "skipping ")
                                                                + NameRanges.summarize(names)
                                                                + ": "
                                                                + cause)))
                .unlessUnchanged(() -> RecordedOperation.nothingToDo(call, clusterContext, again))
                .checking(() ->
                        new MachinesWiring(clusterContext)
                                .hostSetup()
                                .requireNoBlocker(clusterContext.providers().defaultType()))
                .guarded(new RelocationGuard(call, plan.byDemotion()), RelocationGuard::confirm)
                .guarded(new RelocationGuard(call, plan.byDrain()), RelocationGuard::confirmMove)
                .guarded(() -> confirmQuorum(call, plan))
                .noting(() -> noteRefusal(call, plan))
                .checking(() -> confirm(call, clusterContext.cluster().name(), plan))
                .run(() -> {
                    try (Progress shown = call.progress(call.spec().name())) {
                        lock.runRecorded(
                                shown,
                                progress ->
                                        membership
                                                .upgradeRun(progress, again, lock, workers, plan)
                                                .run(plan));
                    }
                    if (InterruptedUpgrades.hasUnmigratedDrain(nodes)) {
                        InterruptedUpgrades.drained(membership.nodeChanges().list())
                                .forEach(call.out()::warn);
                    }
                    if (!drained(nodes, named).isEmpty()) {
                        remindOfDrained(
                                call,
                                drained(
                                        new AccessWiring(clusterContext)
                                                .apis()
                                                .manager()
                                                .client()
                                                .nodes()
                                                .list(),
                                        named));
                    }
                    call.out()
                            .next(
                                    spelling == Spelling.MANAGERS
                                            ? "belt node ls"
                                            : "belt version --nodes");
                });
    }

    private static void noteRefusal(Call call, UpgradePlan plan) {
        ManagerUpgradePlan.Loss loss = plan.managers().loss();
        if (loss != null) {
            call.risks().refused(loss.text() + ": " + loss.remedy());
        }
    }

    private static void confirmQuorum(Call call, UpgradePlan plan) {
        var managers = Managers.of(MachineNodes.of(call.cluster(), plan.nodes()));
        List<String> vital = managers.vital(plan.inPlace().interrupted());
        if (!vital.isEmpty() && managers.count() > 1) {
            call.risks().confirm(Managers.whileDown(vital), Risk.LOSE_QUORUM);
        }
    }

    private void confirm(Call call, String cluster, UpgradePlan plan) {
        if (plan.size() == 0) {
            return;
        }
        long stopped = plan.managers().stopped();
        String question =
                "Upgrade "
                        + Words.count(
                                plan.size(), spelling == Spelling.MANAGERS ? "manager" : "node")
                        + " of "
                        + cluster
                        + (stopped == 0 ? "" : ", temporarily stopping " + stopped)
                        + "?";
        ResizePlan resize = plan.managers().resize();
        if (resize == null) {
            call.prompt().confirm(question);
        } else if (resize.more().filter(more -> more.perHour().signum() <= 0).isPresent()) {
            call.prompt().confirm(question + " (" + resize.cost().text() + ")");
        } else {
            call.prompt().confirm(question + " (" + resize.cost().text() + ")", Risk.COST);
        }
    }

    private String again(Call call) {
        var words = new ArrayList<String>();
        if (spelling == Spelling.MANAGERS) {
            call.find(size).ifPresent(text -> words.add("--size " + text));
        } else {
            Stream.of(engine, system, reboot)
                    .filter(call::has)
                    .forEach(flag -> words.add(flag.longName()));
            if (!call.get(batch).equals(DEFAULT_BATCH)) {
                words.add("--batch " + call.get(batch).text());
            }
            call.find(Globals.MAX_FAIL).ifPresent(limit -> words.add("--max-fail " + limit.text()));
        }
        call.find(version).ifPresent(text -> words.add("--version " + text));
        return call.again(words.toArray(String[]::new));
    }

    private static List<String> drained(List<NodeSummary> nodes, List<Machine> among) {
        return nodes.stream()
                .filter(node -> node.availability() == Availability.DRAIN)
                .map(NodeSummary::hostname)
                .filter(name -> among.stream().anyMatch(machine -> machine.name().equals(name)))
                .toList();
    }

    /// An upgrade gives each node back the availability that it had, also to one that was drained by hand for it.
    private static void remindOfDrained(Call call, List<String> drained) {
        if (!drained.isEmpty()) {
            call.out()
                    .warn(
                            "previously drained nodes remain drained; to reactivate them, run belt node update --availability active "
                                    + String.join(" ", drained));
        }
    }
}
