package belt.cli.command.up;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.Opt;
import belt.cli.command.RelocationGuard;
import belt.cli.command.Spec;
import belt.client.ServiceField;
import belt.core.BeltException;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.mirror.ClusterLock;
import belt.operations.access.mirror.FolderRefresh;
import belt.operations.applications.stack.StackPlan;
import belt.operations.machines.machine.Cost;
import belt.operations.machines.machine.HostRequirements;
import belt.operations.machines.node.NodeBundles;
import belt.operations.membership.operation.OperationRecorder;
import belt.operations.up.ClusterChanges;
import belt.operations.up.Comparison;
import belt.operations.up.ComposePart;
import belt.operations.up.CpuCheck;
import belt.operations.up.CurrentState;
import belt.operations.up.Feasibility;
import belt.operations.up.FileSites;
import belt.operations.up.GroupsPart;
import belt.operations.up.NamesakeCheck;
import belt.operations.up.ReplacedNodes;
import belt.operations.up.UnmanagedObjects;
import belt.operations.up.UpRisks;
import belt.operations.up.UpRounds;
import belt.operations.up.UpRunner;
import belt.operations.up.UpStep;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.state.ClusterState;
import belt.operations.workspace.state.Workspace;
import belt.provider.ProviderType;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// `belt up`.
final class Up implements Command {
    private static final String REST =
            "no manager answers: what else differs from the file is shown and applied once these machines are back";

    private final Opt<Boolean> registryAuth =
            Opt.flag("--with-registry-auth")
                    .help(
                            "let nodes pull images of compose files with what docker login keeps here");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.START,
                        "up",
                        "Make the cluster that a file describes, or change it to that")
                .arguments(FileArgument.SYNTAX)
                .options(registryAuth)
                .example("belt up", "what belt.yaml in this folder describes")
                .example("belt up quickstart", "an example that came with belt")
                .example("belt up -y prod.yaml", "without a question, in a script")
                .example("belt up --plan", "what would be done")
                .note(
                        "The file: docs/reference/belt-yaml.md. Running it again does what is left or has changed; it ends"
                                + " by waiting until every service runs. What somebody else set in the cluster is shown and"
                                + " stays.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterFile file = FileArgument.read(call);
        List<ProviderType> needs = FileProviders.of(call, file);
        ComposePart compose = ComposePart.of(call.invocation(), file, call.has(registryAuth));
        for (ClusterFile.Service service : file.services()) {
            if (service.wanted().json().texts(ServiceField.ENV.path()).stream()
                    .anyMatch(each -> each.contains("${"))) {
                call.out()
                        .warn(
                                service.where()
                                        + ": ${…} stays as it is written; variables are filled in only in compose files");
            }
        }
        boolean fresh = !call.workspace().clusters().contains(file.name());
        if (fresh) {
            Feasibility.check(file.largest(), CurrentState.NOTHING); // before anything is made
            NamesakeCheck.check(call.invocation(), file);
        } else {
            FolderRefresh.run(call.invocation(), existing(call, file));
        }
        Execution execution =
                call.planning()
                        ? planned(
                                call,
                                fresh
                                        ? file.sized(Set.of())
                                        : GroupsPart.sized(
                                                file,
                                                ClusterContext.of(
                                                        call.invocation(), existing(call, file)),
                                                false),
                                compose,
                                fresh,
                                needs)
                        : Execution.of(call, List.of()); // a run compares once it has the lock
        return execution.exit(() -> {
            for (ProviderType provider : needs) {
                HostRequirements.of(provider).requireNoBlocker(call.invocation(), provider);
            }
            ClusterContext clusterContext =
                    ClusterContext.of(
                            call.invocation(), fresh ? begin(call, file) : existing(call, file));
            try (var _ = call.interrupts().during(call.again());
                    var lock = ClusterLock.takeToPlan(clusterContext, FileArgument.holder(call))) {
                ClusterFile sized =
                        fresh ? file.sized(Set.of()) : GroupsPart.sized(file, clusterContext, true);
                return run(call, sized, compose, clusterContext, needs, fresh, lock::close);
            }
        });
    }

    private static String noCost(ClusterFile file) {
        boolean local =
                file.machines().stream()
                        .allMatch(group -> group.provider().equals(Workspace.DEFAULT_DRIVER));
        return local ? "no cost (your own machine)" : "no new machine to pay for";
    }

    /// Computes what a run would do. Writes nothing, not even for a new cluster.
    private static Comparison compared(
            Call call, ClusterFile file, ComposePart compose, boolean fresh)
            throws InterruptedException {
        if (fresh) {
            String driver = file.machines().getFirst().provider();
            ClusterContext planned =
                    ClusterContext.begin(call.invocation(), file.name(), driver, Map.of());
            CpuCheck.check(file, CurrentState.NOTHING, planned);
            FileSites.check(file, CurrentState.NOTHING, List.of(), planned);
            return Comparison.ofNew(file, compose, planned);
        }
        ClusterContext clusterContext = ClusterContext.of(call.invocation(), existing(call, file));
        return Comparison.of(file, compose, clusterContext, Apis.of(clusterContext), false);
    }

    private static int run(
            Call call,
            ClusterFile file,
            ComposePart compose,
            ClusterContext clusterContext,
            List<ProviderType> needs,
            boolean fresh,
            Runnable unlock)
            throws InterruptedException {
        Apis apis = Apis.of(clusterContext);
        boolean changed =
                new UpRounds(
                                file,
                                compose,
                                clusterContext,
                                new OperationRecorder(
                                        clusterContext, call.again(), call.interrupts()::cancelled),
                                () -> call.progress("up"))
                        .run(
                                first ->
                                        agreed(
                                                call,
                                                file,
                                                compose,
                                                clusterContext,
                                                apis,
                                                needs,
                                                fresh && first,
                                                first),
                                unlock);
        if (!changed && !call.out().structured()) {
            call.out().line("nothing to do");
        }
        UpSummary.show(call, file, compose, clusterContext, apis, changed);
        return Exit.DONE;
    }

    /// The plan, once the operator has agreed to it and this host meets its requirements. Otherwise a new cluster is
    /// removed again.
    private static Comparison agreed(
            Call call,
            ClusterFile file,
            ComposePart compose,
            ClusterContext clusterContext,
            Apis apis,
            List<ProviderType> needs,
            boolean fresh,
            boolean first)
            throws InterruptedException {
        try {
            Comparison plan = Comparison.of(file, compose, clusterContext, apis, true);
            List<PlannedChange> foreign = UnmanagedObjects.planned(file, plan.currentState());
            ReplacedNodes.notices(file, plan.currentState()).forEach(call.out()::warn);
            if (plan.isEmpty()) {
                plan.planned().forEach(call.out()::announce);
                foreign.forEach(call.out()::announce);
                return plan;
            }
            Cost cost = cost(clusterContext, apis, plan.steps(), call);
            call.out()
                    .say(
                            "Plan for cluster "
                                    + file.name()
                                    + (fresh ? " (new)" : "")
                                    + ", "
                                    + (cost.isNothing() ? noCost(file) : cost.line()));
            List<HostRequirements> missing = missing(needs, compose, plan.steps());
            packages(missing).forEach(call.out()::announce);
            plan.planned().forEach(call.out()::announce);
            foreign.forEach(call.out()::announce);
            if (!plan.whole()) {
                call.out().say(REST);
            }
            if (plan.steps().stream().anyMatch(UpStep.Provision.class::isInstance)) {
                NodeBundles.requireAny(call.io().environment());
            }
            confirmRisks(call, plan.risks());
            confirm(call, file.name(), plan.steps(), cost, first);
            for (HostRequirements each : missing) {
                each.installWithConsent(call.invocation());
            }
            return plan;
        } catch (BeltException | InterruptedException e) {
            if (fresh) {
                clusterContext.cluster().remove();
                call.workspace().removeIfEmpty();
            }
            throw e;
        }
    }

    /// Also has the providers check the file's options.
    private static Cost cost(
            ClusterContext clusterContext, Apis apis, List<UpStep> steps, Call call)
            throws InterruptedException {
        try (Progress progress = call.progress("plan")) {
            var changes = new ClusterChanges(clusterContext, apis, progress);
            return new UpRunner(clusterContext, changes, progress, false, call.again()).cost(steps);
        }
    }

    private static void confirmRisks(Call call, UpRisks risks) {
        new RelocationGuard(call, risks.relocation()).confirm();
        risks.quorumLoss()
                .ifPresent(loss -> Risks.accept(call.invocation(), loss, Risk.LOSE_QUORUM));
    }

    /// Machines that cost money, and the removal of a machine with its disk, are named risks here as for `belt create`
    /// and `belt rm`.
    ///
    /// @param first whether this is the run's first plan: the answer to it holds for what follows, except for risks
    private static void confirm(
            Call call, String cluster, List<UpStep> steps, Cost cost, boolean first) {
        if (!cost.isNothing()) {
            call.prompt()
                    .confirm("Make machines for " + cluster + "? (" + cost.line() + ")", Risk.COST);
        }
        for (UpStep step : steps) {
            if (step instanceof UpStep.SetGroups(var rules, var same) && rules.service() && !same) {
                call.prompt()
                        .confirm(
                                "Let "
                                        + cluster
                                        + " buy machines by itself? (budget: "
                                        + rules.budget()
                                        + ")",
                                Risk.COST);
            }
        }
        List<String> lost =
                steps.stream()
                        .filter(UpStep.RemoveMachines.class::isInstance)
                        .flatMap(step -> ((UpStep.RemoveMachines) step).names().stream())
                        .toList();
        if (first && lost.isEmpty() && cost.isNothing()) {
            call.prompt().confirmMidway("Apply to " + cluster + "?");
        } else if (!lost.isEmpty()) {
            call.prompt()
                    .confirm(
                            "Apply to "
                                    + cluster
                                    + ", and remove "
                                    + String.join(", ", lost)
                                    + " with everything on them?",
                            Risk.DATA_LOSS);
        }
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
                .map(type ->
                        HostRequirements.of(type)
                                .with(
                                        makes && type.name().equals("local")
                                                ? compose.nodePackages()
                                                : List.of()))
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

    private static Execution planned(
            Call call,
            ClusterFile file,
            ComposePart compose,
            boolean fresh,
            List<ProviderType> needs)
            throws InterruptedException {
        Comparison plan = compared(call, file, compose, fresh);
        if (plan.isEmpty() && plan.waiting().isEmpty()) {
            call.out().remark("nothing to do");
        }
        List<PlannedChange> changes =
                Stream.of(
                                packages(missing(needs, compose, plan.steps())),
                                plan.planned(),
                                plan.isEmpty() ? plan.waiting() : List.<PlannedChange>of(),
                                UnmanagedObjects.planned(file, plan.currentState()))
                        .flatMap(List::stream)
                        .toList();
        return Execution.of(call, changes)
                .binding(
                        plan.whole()
                                ? plan.stacks().stream().map(StackPlan::specs).toList()
                                : compose.specs())
                .binding(
                        file.services().stream()
                                .map(each -> each.wanted().json())
                                .toList()) // with what an env_file holds
                .noting(() -> {
                    confirmRisks(call, plan.risks());
                    if (!plan.whole()) {
                        call.out().say(REST);
                    }
                    ReplacedNodes.notices(file, plan.currentState()).forEach(call.out()::warn);
                });
    }

    private static ClusterState existing(Call call, ClusterFile file) {
        return call.workspace().require(file.name());
    }

    private static ClusterState begin(Call call, ClusterFile file) {
        Workspace workspace = call.workspace();
        ClusterState state =
                workspace.create(file.name(), file.machines().getFirst().provider(), Map.of());
        if (workspace.active().isEmpty()) {
            workspace.use(file.name());
        }
        return state;
    }
}
