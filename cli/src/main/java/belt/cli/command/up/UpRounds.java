package belt.cli.command.up;

import belt.cli.command.Call;
import belt.cli.command.DeletedData;
import belt.cli.command.Execution;
import belt.cli.command.RelocationGuard;
import belt.cli.command.stack.DeployRun;
import belt.core.BeltException;
import belt.core.NameRanges;
import belt.operations.Progress;
import belt.operations.applications.deploy.Deployment;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.machines.MachinesWiring;
import belt.operations.machines.machine.Cost;
import belt.operations.machines.machine.HostRequirements;
import belt.operations.machines.machine.Quote;
import belt.operations.machines.node.NodeBundles;
import belt.operations.membership.MembershipWiring;
import belt.operations.up.ClusterComparer;
import belt.operations.up.Comparison;
import belt.operations.up.ComposePart;
import belt.operations.up.ReplacedNodes;
import belt.operations.up.SkippedWorkers;
import belt.operations.up.UnmanagedObjects;
import belt.operations.up.UpRunner;
import belt.operations.up.UpStep;
import belt.operations.up.UpWiring;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.state.Workspace;
import belt.provider.ProviderType;
import belt.spec.json.SpecCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Plans, confirms and executes `belt up`. If no manager responds, the first plan only restores the
/// machines, and a second round follows. Used once, by the command's thread.
final class UpRounds {
    private static final String REST =
            "no manager is responding: any remaining changes will be shown and applied after these machines recover";

    /// @param joined the names of new nodes
    /// @param skipped those of the last round, which retried the workers that failed earlier
    record Applied(
            ClusterFile file,
            List<StackPlan> stacks,
            boolean changed,
            List<String> joined,
            SkippedWorkers skipped) {}

    /// Executes a confirmed plan. Tests whose machines do not boot execute only a part of it.
    @FunctionalInterface
    interface PlanExecutor {
        void run(UpRunner runner, Comparison plan) throws InterruptedException;
    }

    private final PlanExecutor executor;
    private final Call call;
    private final ClusterContext context;
    private final UpWiring wiring;
    private final ClusterFile file;
    private final ComposePart compose;
    private final List<ProviderType> needs;
    private final List<Comparison> executed = new ArrayList<>();

    /// Whether the cluster's folder is new and no step has begun.
    private boolean fresh;

    private @Nullable SkippedWorkers lastSkipped;

    UpRounds(
            Call call,
            ClusterContext context,
            ClusterFile file,
            ComposePart compose,
            List<ProviderType> needs,
            boolean fresh,
            PlanExecutor executor) {
        this.executor = executor;
        this.call = call;
        this.context = context;
        this.wiring = new UpWiring(context);
        this.file = file;
        this.compose = compose;
        this.needs = needs;
        this.fresh = fresh;
    }

    /// @return empty if the plan was only printed or checked
    Optional<Applied> run() throws InterruptedException {
        try {
            while (true) {
                int before = executed.size();
                DeployRun.replanning(call, this::runRound);
                if (executed.isEmpty()) {
                    return Optional.empty();
                }
                Comparison plan = executed.getLast();
                if (executed.size() == before || plan.whole() || plan.steps().isEmpty()) {
                    return Optional.of(applied());
                }
            }
        } finally {
            if (fresh && call.access().writes()) {
                context.cluster().remove();
                call.workspace().removeIfEmpty();
            }
        }
    }

    private int runRound() throws InterruptedException {
        Comparison plan = compare();
        Deployment deployment = wiring.deployment(file, compose, plan);
        if (call.planning()) {
            wiring.costEstimate(Progress.NONE).checkQuotas(plan.steps(), call.again());
        }
        // --plan needs no credentials, so it asks for no prices
        Quote quote = call.planning() || plan.isEmpty() ? Quote.NONE : quote(plan);
        return execution(plan, deployment, quote).run(() -> execute(plan, deployment, quote));
    }

    private Comparison compare() throws InterruptedException {
        ClusterComparer comparer = wiring.comparer(file, compose);
        return fresh && call.planning()
                ? comparer.compareNew()
                : comparer.compare(call.access().writes());
    }

    private void execute(Comparison plan, Deployment deployment, Quote quote)
            throws InterruptedException {
        fresh = false;
        var recorder =
                new MembershipWiring(context)
                        .operationRecorder(call.again(), call.interrupts()::cancelled);
        var skipped = new SkippedWorkers(context.cluster(), file, plan, deployment.relocation());
        lastSkipped = skipped;
        try {
            executor.run(
                    wiring.runner(
                            file,
                            compose,
                            deployment,
                            quote,
                            skipped,
                            recorder,
                            () -> call.progress("up")),
                    plan);
        } catch (BeltException e) {
            warn(call, skipped);
            throw e;
        }
        executed.add(plan);
    }

    /// Reports the skipped workers when another failure ends the command. They may be its cause.
    static void warn(Call call, SkippedWorkers skipped) {
        skipped.byReason()
                .forEach((reason, names) ->
                        call.out()
                                .warnOnce(
                                        "skipped " + NameRanges.abbreviate(names) + ": " + reason));
    }

    private Applied applied() {
        SkippedWorkers skipped = Objects.requireNonNull(lastSkipped);
        return new Applied(
                file,
                executed.stream().flatMap(plan -> plan.stacks().stream()).toList(),
                !executed.stream().allMatch(skipped::covers),
                executed.stream()
                        .flatMap(plan -> plan.steps().stream())
                        .flatMap(step ->
                                step instanceof UpStep.Join join
                                        ? skipped.without(join.names()).stream()
                                        : Stream.<String>empty())
                        .toList(),
                skipped);
    }

    private Execution execution(Comparison plan, Deployment deployment, Quote quote) {
        ReplacedNodes.notices(file, plan.currentState()).forEach(call.out()::warn);
        List<HostRequirements> missing =
                plan.isEmpty() ? List.of() : missing(needs, compose, plan.steps());
        List<PlannedChange> waiting =
                plan.isEmpty() && executed.isEmpty() ? plan.waiting() : List.of();
        List<PlannedChange> changes =
                Stream.of(
                                packages(missing),
                                plan.planned(),
                                waiting,
                                UnmanagedObjects.planned(file, plan.currentState()))
                        .flatMap(List::stream)
                        .toList();
        Execution execution =
                Execution.of(call, changes)
                        .binding(
                                plan.whole()
                                        ? plan.stacks().stream().map(StackPlan::inputs).toList()
                                        : compose.inputs())
                        .binding(
                                file.services().stream()
                                        .map(each -> SpecCodec.SERVICE.toJson(each.wanted()))
                                        .toList());
        if (call.planning() || plan.isEmpty() && executed.isEmpty()) {
            execution.namingCluster(); // otherwise the heading below names it
        }
        if (plan.isEmpty()) {
            if (call.planning() && waiting.isEmpty()) {
                call.out().remark("nothing to do");
            }
            return execution.summarizing();
        }
        Cost cost = quote.cost();
        return execution
                .checking(() ->
                        call.out()
                                .say(
                                        "Plan for cluster "
                                                + file.name()
                                                + (fresh ? " (new)" : "")
                                                + ", "
                                                + (cost.isNothing() ? noCost(file) : cost.line())))
                .summarizing()
                .checking(() -> quote.lines().forEach(call.out()::say))
                .guarded(() -> {
                    if (!plan.whole()) {
                        call.out().say(REST);
                    }
                    if (plan.mayAdopt()) {
                        call.out()
                                .say(
                                        "if Docker Compose already has this project on a server, a second plan will offer to adopt it with its data");
                    }
                })
                .checking(() -> {
                    if (plan.steps().stream().anyMatch(UpStep.Provision.class::isInstance)) {
                        NodeBundles.requireAny(call.io().environment());
                    }
                })
                .guarded(() -> confirmAbandonedRecords(plan.steps()))
                .guarded(() -> new DeletedData(call).showNamed(context, removed(plan.steps())))
                .deploying(deployment, RelocationGuard::confirm)
                .guarded(new RelocationGuard(call, plan.risks().unseen()), RelocationGuard::confirm)
                .guarded(() ->
                        plan.risks()
                                .quorumLoss()
                                .ifPresent(loss -> call.risks().accept(loss, Risk.LOSE_QUORUM)))
                .checking(() ->
                        confirm(
                                call,
                                file.name(),
                                plan.steps(),
                                cost,
                                executed.isEmpty() || !plan.currentState().nodes().isEmpty()))
                .checking(() -> {
                    for (HostRequirements each : missing) {
                        new MachinesWiring(call.invocation()).hostSetup().installWithConsent(each);
                    }
                });
    }

    private void confirmAbandonedRecords(List<UpStep> steps) {
        for (UpStep step : steps) {
            if (step instanceof UpStep.DnsChange change && !change.abandoned().isEmpty()) {
                call.risks()
                        .acceptByName(
                                "the DNS records of %s will keep their addresses even after the cluster gives these up, so you must update or delete them yourself"
                                        .formatted(Risks.named(change.abandoned())),
                                Risk.EXPOSE);
            }
        }
    }

    private Quote quote(Comparison plan) throws InterruptedException {
        try (Progress progress = call.progress("plan")) {
            return wiring.costEstimate(progress).of(plan.steps(), call.again());
        }
    }

    /// Machines that cost money, and the removal of a machine with its disk, are named risks here as for `belt create`
    /// and `belt rm`.
    ///
    /// @param ask false for a second round that only completes a new cluster
    private static void confirm(
            Call call, String cluster, List<UpStep> steps, Cost cost, boolean ask) {
        if (!cost.isNothing()) {
            call.prompt()
                    .confirm(
                            "Create machines for " + cluster + "? (" + cost.line() + ")",
                            Risk.COST);
        }
        for (UpStep step : steps) {
            if (step instanceof UpStep.SetGroups(var rules, var same)
                    && rules.service()
                    && !rules.groups().isEmpty()
                    && !same) {
                call.prompt()
                        .confirm(
                                "Allow "
                                        + cluster
                                        + " to create billable machines automatically? (budget: "
                                        + rules.budget()
                                        + ")",
                                Risk.COST);
            }
        }
        List<String> lost = removed(steps);
        if (ask && lost.isEmpty() && cost.isNothing()) {
            call.prompt().confirmMidway("Apply to " + cluster + "?");
        } else if (!lost.isEmpty()) {
            call.prompt()
                    .confirm(
                            "Apply to "
                                    + cluster
                                    + " and remove "
                                    + NameRanges.list(lost)
                                    + ", including all data?",
                            Risk.DATA_LOSS);
        }
    }

    private static List<String> removed(List<UpStep> steps) {
        return steps.stream()
                .filter(UpStep.RemoveMachines.class::isInstance)
                .flatMap(step -> ((UpStep.RemoveMachines) step).names().stream())
                .toList();
    }

    /// The requirements of the steps on this host. The image `hello` needs its package only where it is not loaded yet.
    private static List<HostRequirements> missing(
            List<ProviderType> needs, ComposePart compose, List<UpStep> steps) {
        boolean loads =
                steps.stream()
                                .anyMatch(step ->
                                        step instanceof UpStep.Provision
                                                || step instanceof UpStep.LoadImage)
                        && compose.runsHello();
        boolean makes = steps.stream().anyMatch(UpStep.MakeMachines.class::isInstance);
        return needs.stream()
                .map(type -> HostRequirements.of(type, makes ? compose.nodePackages() : List.of()))
                .map(each -> loads ? each.all() : each)
                .toList();
    }

    private static List<PlannedChange> packages(List<HostRequirements> missing) {
        List<String> names =
                missing.stream().flatMap(each -> each.packages().stream()).distinct().toList();
        return names.isEmpty()
                ? List.of()
                : List.of(
                        PlannedChange.create(
                                "packages", "on this host: " + String.join(", ", names), ""));
    }

    private static String noCost(ClusterFile file) {
        boolean local =
                file.machines().stream()
                        .allMatch(group -> group.provider().equals(Workspace.DEFAULT_DRIVER));
        return local ? "no cost (your own machine)" : "no additional machine cost";
    }
}
