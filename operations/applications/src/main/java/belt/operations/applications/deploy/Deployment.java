package belt.operations.applications.deploy;

import belt.core.BeltException;
import belt.model.deploy.Expectation;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.exposure.Entrances;
import belt.model.preview.Preview;
import belt.operations.access.api.Apis;
import belt.operations.applications.adoption.Adopter;
import belt.operations.applications.adoption.Adoption;
import belt.operations.applications.service.DeploymentProblem;
import belt.operations.applications.stack.NetworkStep;
import belt.operations.applications.stack.RouteExposure;
import belt.operations.applications.stack.StackPlan;
import belt.operations.applications.stack.StackRun;
import belt.operations.workspace.invocation.Risk;
import belt.operations.workspace.invocation.Risks;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Plans that have passed the checks of {@link Deployer}. Used once, by one thread.
public final class Deployment {
    /// How often a command plans again because other commands have changed its stack.
    public static final int MAX_ATTEMPTS = 20;

    private final List<StackPlan> plans;
    private final StackRun run;
    private final Apis apis;
    private final DeploymentOperations leader;
    private final Supplier<Adopter> adopter;
    private final Deployer.Nodes nodes;
    private final List<String> openedRoutes;
    private final List<String> openedEntrances;
    private final List<String> lostVariables;

    /// @param openedRoutes the result of {@link StackPlan#openedRoutes}
    /// @param openedEntrances the result of {@link Entrances#opened}
    /// @param lostVariables the result of {@link LostVariables#find}
    Deployment(
            List<StackPlan> plans,
            StackRun run,
            Deployer.Nodes nodes,
            DeploymentOperations leader,
            Supplier<Adopter> adopter,
            List<String> openedRoutes,
            List<String> openedEntrances,
            List<String> lostVariables) {
        this.lostVariables = lostVariables;
        this.openedEntrances = openedEntrances;
        this.openedRoutes = openedRoutes;
        this.adopter = adopter;
        this.plans = List.copyOf(plans);
        this.run = run;
        this.apis = leader.apis();
        this.leader = leader;
        this.nodes = nodes;
    }

    /// Verifies that the images are available and reports their volumes, before the operator confirms. Nodes may pull images, so a dry
    /// run omits this. Images that depend on a build or on new nodes are inspected later, before the first object of their stack changes.
    public void prepare() throws InterruptedException {
        if (nodes.exist() && !nodes.change()) {
            for (StackPlan plan : plans) {
                if (Adoption.findIn(plan).isEmpty()) {
                    run.inspectExistingImages(plan);
                }
            }
        }
    }

    /// Whether {@link #confirmRisks} asks for the risk `expose`.
    public boolean opensRoutes() {
        return !openedRoutes.isEmpty()
                || !openedEntrances.isEmpty()
                || adoptions().anyMatch(each -> !each.opened().isEmpty());
    }

    private Stream<Adoption> adoptions() {
        return plans.stream().flatMap(plan -> Adoption.findIn(plan).stream());
    }

    /// Asks for the risk `data-loss` if a service would see other data than before, and for `expose` if more clients could
    /// reach a protected or private service. Call this after {@link #prepare}.
    public void confirmRisks(Risks risks) throws InterruptedException {
        adoptions().forEach(adoption -> adoption.confirmDifferences(risks));
        lostVariables.forEach(loss -> risks.acceptByName(loss, Risk.CONFIG_CHANGE));
        confirmRoutes(risks);
        plans.stream()
                .flatMap(StackPlan::replacedNetworks)
                .filter(NetworkStep.ReplaceNetwork::opens)
                .forEach(each ->
                        risks.acceptByName(
                                "network "
                                        + each.spec().name()
                                        + " would no longer be internal or encrypted",
                                Risk.EXPOSE));
        if (nodes.exist()) {
            run.confirmDataChanges(plans, change -> risks.acceptByName(change, Risk.DATA_LOSS));
        }
    }

    /// The part of {@link #confirmRisks} that does not depend on {@link #prepare}.
    public void confirmRoutes(Risks risks) {
        RouteExposure.confirm(openedRoutes, risks);
        RouteExposure.confirmEntrances(openedEntrances, risks);
    }

    /// Submits a plan, and waits until its changes are made.
    public void execute(StackPlan plan, List<Preview.Reassignment> reassignments)
            throws InterruptedException {
        execute(plan, reassignments, List.of());
    }

    /// @param verification the leader waits for it after this call has returned
    public void execute(
            StackPlan plan,
            List<Preview.Reassignment> reassignments,
            List<Expectation> verification)
            throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                Optional<Submission> submission = submit(plan, reassignments, verification);
                if (submission.isPresent()) {
                    submission.get().awaitChanges();
                }
                return;
            } catch (BeltException.Conflict e) {
                if (e.code() != DeploymentProblem.OUTDATED
                        || !plan.isRemoval()
                        || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /// Builds and uploads what a plan needs, and hands its changes to the leader.
    ///
    /// @param plan one of the checked plans
    /// @param reassignments the claims that the operator has agreed to move without their data
    /// @param verification what must hold after the changes for the deployment to succeed
    /// @return empty if the leader has nothing to change
    public Optional<Submission> submit(
            StackPlan plan,
            List<Preview.Reassignment> reassignments,
            List<Expectation> verification)
            throws InterruptedException {
        if (!plans.contains(plan)) {
            throw new BeltException.Bug("the plan of stack " + plan.stack() + " was not checked");
        }
        if (!openedRoutes.isEmpty()) {
            run.keepProtectedServices();
        }
        Optional<Adoption> adoption = Adoption.findIn(plan);
        if (!nodes.exist() || nodes.change()) {
            if (adoption.isEmpty()) {
                adopter.get().requireNothingToAdopt(plan);
            }
            PortsInUse.check(apis.recentManager(), plan);
        }
        Optional<Adopter.Prepared> adopted;
        try {
            StackPlan whole = plan.reassigning(reassignments);
            adopted =
                    adoption.isPresent()
                            ? Optional.of(adopter.get().prepare(adoption.get(), whole))
                            : Optional.empty();
            adopted.map(Adopter.Prepared::plan).orElse(whole).execute(run);
        } catch (BeltException.OperationFailed e) {
            plan.recordFailure(apis, e);
            throw e;
        }
        apis.recentManager().endSnapshot();
        DeploymentRequest request = run.request(verification, leader.convergence().limit());
        if (request.steps().isEmpty()) {
            return Optional.empty();
        }
        Submission submission = leader.submit(request);
        adopted.ifPresent(each -> submission.whenApplied(() -> adopter.get().complete(each)));
        return Optional.of(submission);
    }
}
