package belt.cli.command.stack;

import belt.cli.command.Call;
import belt.cli.command.Execution;
import belt.cli.command.LockedRun;
import belt.cli.command.Opt;
import belt.cli.command.PlanReview;
import belt.cli.command.service.MaintenanceNotice;
import belt.cli.command.service.RouteReport;
import belt.cli.term.Interrupts;
import belt.core.BeltException;
import belt.model.ServiceSpec;
import belt.model.deploy.Expectation;
import belt.operations.Progress;
import belt.operations.applications.ApplicationsWiring;
import belt.operations.applications.adoption.Adoption;
import belt.operations.applications.deploy.Application;
import belt.operations.applications.deploy.Deployment;
import belt.operations.applications.deploy.DeploymentPorts;
import belt.operations.applications.deploy.DeploymentWait;
import belt.operations.applications.deploy.Submission;
import belt.operations.applications.service.DeploymentProblem;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.image.ImageLogins;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.snapshot.SnapshotPlanner;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.plan.Exclusive;
import belt.operations.workspace.plan.PlannedChange;
import belt.provider.PortRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Prints a deployment and asks its questions, for every command that deploys or rolls back a single stack.
public final class DeployRun {
    public static final Opt<Boolean> NO_SNAPSHOT =
            Opt.flag("--no-snapshot")
                    .help("do not copy volumes before a migration or a change of image");

    private final Call call;
    private final StackSpec stack;
    private final StackPlan plan;
    private final ImageLogins logins;
    private final List<PlannedChange> changes = new ArrayList<>();
    private Collection<String> services = List.of();
    private DeploymentWait.Until until = DeploymentWait.Until.ACCEPTED;
    private List<Expectation> verification = List.of();
    private @Nullable Submission submission;
    private boolean changesFirewalls = true;
    private boolean openedPorts;
    private Runnable requireOpenPorts = () -> {};

    /// @param stack the objects that the plan was made for
    DeployRun(Call call, StackSpec stack, StackPlan plan, ImageLogins logins) {
        this.call = call;
        this.stack = stack;
        this.plan = plan;
        this.logins = logins;
    }

    /// The command must have the option {@link #NO_SNAPSHOT}.
    public static DeployRun of(Call call, Application application, StackPlan plan)
            throws InterruptedException {
        return new DeployRun(
                call,
                application.spec(),
                call.has(NO_SNAPSHOT) || application.isPreview()
                        ? plan
                        : SnapshotPlanner.addTo(plan, call.apis().recentManager()),
                application.logins());
    }

    /// Otherwise a deployment also closes the ports that other projects no longer publish.
    public DeployRun keepingFirewalls() {
        changesFirewalls = false;
        return this;
    }

    /// Makes the deployment's success depend on these services.
    public DeployRun awaiting(Collection<String> names, DeploymentWait.Until state) {
        return awaiting(names, state, state.expectations(List.of(plan), names, plan.changes()));
    }

    DeployRun awaiting(
            Collection<String> names, DeploymentWait.Until state, List<Expectation> expectations) {
        services = names;
        until = state;
        verification = expectations;
        return this;
    }

    /// @param afterwards runs after the steps, but not in a dry run
    public int run(Execution.Work afterwards) throws InterruptedException {
        return run(UnaryOperator.identity(), afterwards);
    }

    /// @param questions adds the command's own questions
    int run(UnaryOperator<Execution> questions, Execution.Work afterwards)
            throws InterruptedException {
        var applications = new ApplicationsWiring(call.invocation());
        MaintenanceNotice.show(call, call.apis().recentManager(), plan.stack());
        Deployment deployment = applications.deployer(logins).check(plan, stack);

        // Consent to an unprotected route must not open ports that were left closed.
        boolean accepted = call.prompt().accepts(Risk.EXPOSE) && !deployment.opensRoutes();

        DeploymentPorts ports =
                applications.deploymentPorts(
                        DeploymentPorts.Request.of(plan, stack.services().keySet(), accepted),
                        changesFirewalls);
        changes.addAll(plan.planned());
        changes.addAll(ports.plan());
        Execution execution =
                Execution.of(call, changes)
                        .namingCluster()
                        .binding(plan.inputs())
                        .summarizing()
                        .deploying(deployment)
                        .guarded(() -> ports.confirm(call.risks(), this::askToOpen));
        Adoption.findIn(plan).ifPresent(each -> execution.asking(each.question()));
        return questions
                .apply(execution)
                .exit(() -> {
                    ports.closeAbandoned(lock(call));
                    submission =
                            deployment
                                    .submit(
                                            plan,
                                            deployment.relocation().reassignments(),
                                            verification)
                                    .orElse(null);
                    // Otherwise nothing happens before the wait, which saves a request.
                    if (submission != null
                            && (ports.hasFirewalls()
                                    || Adoption.findIn(plan).isPresent()
                                    || until == DeploymentWait.Until.CONVERGED
                                    || verification.isEmpty())) {
                        try (var _ = watching(submission)) {
                            submission.awaitChanges();
                        }
                    }
                    openedPorts = ports.update(this::askToOpen, lock(call));
                    if (!mayAsk()) {
                        requireOpenPorts = ports::requireOpen;
                    }
                    return afterwards.run();
                });
    }

    private Interrupts.Scope watching(Submission submitted) {
        Interrupts.Scope scope =
                call.interrupts().watching("belt op attach " + submitted.operation());
        scope.interruptible(true);
        return scope;
    }

    /// Plans and deploys again if another command has changed the stack in the meantime. A saved plan is never replaced.
    public static int replanning(Call call, Execution.Work deployment) throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return deployment.run();
            } catch (BeltException.Conflict e) {
                if (e.code() != DeploymentProblem.OUTDATED
                        || PlanReview.CURRENT.isBound()
                        || attempt == Deployment.MAX_ATTEMPTS) {
                    throw e;
                }
                call.out().say(e.getMessage() + "; planning again");
            }
        }
    }

    /// `-y` is not consent.
    private boolean askToOpen(String provider, List<PortRange> added) {
        String question =
                "Open %s to the internet in the firewall at %s?"
                        .formatted(DeploymentPorts.text(added), provider);
        return mayAsk() && call.prompt().ask(question);
    }

    private boolean mayAsk() {
        return !call.planning() && !call.prompt().yes() && call.io().terminals().interactive();
    }

    static Exclusive lock(Call call) {
        return LockedRun.toPlan(
                call, ClusterContext.lazy(call.invocation(), call.cluster()), call.spec().name());
    }

    /// Shows the progress of these services. Ctrl-C ends the wait, and the cluster continues.
    public static List<ServiceSpec> await(
            Call call, StackPlan plan, Collection<String> services, DeploymentWait.Until until)
            throws InterruptedException {
        DeploymentWait wait = new ApplicationsWiring(call.invocation()).deploymentWait();
        if (until != DeploymentWait.Until.CONVERGED) {
            return wait.await(List.of(plan), services, until, plan.changes(), Progress.NONE);
        }
        try (Progress progress = call.progress("service");
                var scope =
                        call.interrupts()
                                .watching("belt service ps " + String.join(" ", services))) {
            scope.interruptible(true);
            return wait.await(List.of(plan), services, until, plan.changes(), progress);
        }
    }

    /// Waits for the services that {@link #awaiting} has named.
    ///
    /// @return their specs
    public List<ServiceSpec> awaitServices() throws InterruptedException {
        if (submission == null) {
            return await(call, plan, services, until);
        }
        try (Progress progress =
                        until == DeploymentWait.Until.CONVERGED
                                ? call.progress("service")
                                : Progress.NONE;
                var _ = watching(submission)) {
            submission.awaitEnd(progress);
        }
        return new ApplicationsWiring(call.invocation())
                .deploymentWait()
                .check(List.of(plan), services, until);
    }

    /// Waits for the services, then prints the result and their routes.
    public void finish() throws InterruptedException {
        List<ServiceSpec> checked = awaitServices();
        if (call.out().structured()) {
            changes.forEach(call.out()::plan);
            call.out().expectResults();
        } else if (!plan.changes()
                && changes.stream().noneMatch(PlannedChange::changes)
                && !openedPorts) {
            call.out().line("nothing to do");
        }
        if (until != DeploymentWait.Until.ACCEPTED) {
            try {
                if (until == DeploymentWait.Until.HEALTHY) {
                    requireOpenPorts.run();
                }
                if (checked.stream().anyMatch(ServiceSpec::hasRoutes)) {
                    RouteReport.show(call, call.apis(), services, until::failsOn);
                }
            } catch (BeltException.OperationFailed e) {
                plan.recordFailure(call.apis(), e);
                throw e;
            }
        }
    }
}
