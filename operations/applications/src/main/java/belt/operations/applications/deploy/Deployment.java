package belt.operations.applications.deploy;

import belt.core.BeltException;
import belt.model.deploy.Expectation;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.deploy.request.DeploymentStep;
import belt.model.exposure.RouteComparison;
import belt.model.preview.ConfirmedDeployment;
import belt.model.preview.Finding;
import belt.model.preview.Preview;
import belt.model.preview.Proposal;
import belt.operations.access.api.Apis;
import belt.operations.applications.adoption.Adopter;
import belt.operations.applications.adoption.Adoption;
import belt.operations.applications.relocation.Relocation;
import belt.operations.applications.service.DeploymentProblem;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.plan.StackRun;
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
    private final Proposals proposals;
    private final Consent consent;
    private final Risks risks;
    private List<Proposal.Step> judged = List.of();
    private Relocation relocation = Relocation.NONE;

    /// The risks that the leader has named for the judged steps.
    private List<Finding> findings = List.of();

    private List<String> lostVariables = List.of();

    Deployment(
            Proposals proposals,
            StackRun run,
            Deployer.Nodes nodes,
            DeploymentOperations leader,
            Supplier<Adopter> adopter,
            Consent consent,
            Risks risks) {
        this.proposals = proposals;
        this.consent = consent;
        this.risks = risks;
        this.adopter = adopter;
        this.plans = List.copyOf(proposals.plans());
        this.run = run;
        this.apis = leader.apis();
        this.leader = leader;
        this.nodes = nodes;
    }

    /// @throws BeltException if the leader would refuse a step
    void judge() throws InterruptedException {
        judged = proposals.steps(run);
        relocation = proposals.preview(judged);
        findings = consent.review(relocation.findings(), nodes.exist());
    }

    void noteLostVariables(List<String> losses) {
        lostVariables = losses;
    }

    /// What the plans, and the command's changes of nodes, do to tasks and their data. This is part of a saved plan, and so does not depend
    /// on {@link #prepare}.
    public Relocation relocation() {
        return relocation;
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
            List<Proposal.Step> inspected = proposals.steps(run);
            if (!inspected.equals(judged)) {
                findings = consent.review(proposals.preview(inspected).findings(), true);
            }
        }
    }

    /// Whether {@link #confirmRisks} asks to expose something else than the ports that a rollback restores.
    public boolean opensRoutes() {
        return has(Finding.Kind.MISSING_ROUTE)
                || has(Finding.Kind.METADATA)
                || (has(Finding.Kind.ENTRANCE) && plans.stream().noneMatch(StackPlan::isRollback))
                || adoptions().anyMatch(each -> !each.opened().isEmpty());
    }

    private boolean has(Finding.Kind kind) {
        return findings.stream().anyMatch(each -> each.kind() == kind);
    }

    private Stream<Adoption> adoptions() {
        return plans.stream().flatMap(plan -> Adoption.findIn(plan).stream());
    }

    /// Call this after {@link #prepare}.
    public void confirmRisks() throws InterruptedException {
        adoptions().forEach(adoption -> adoption.confirmDifferences(risks));
        lostVariables.forEach(loss -> risks.acceptByName(loss, Risk.CONFIG_CHANGE));
        consent.confirm(findings);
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

        Optional<Adoption> adoption = Adoption.findIn(plan);
        if ((!nodes.exist() || nodes.change()) && adoption.isEmpty()) {
            adopter.get().requireNothingToAdopt(plan);
        }

        try {
            StackPlan whole = plan.reassigning(reassignments);
            (adoption.isPresent() ? adopter.get().prepare(adoption.get(), whole) : whole)
                    .execute(run);
        } catch (BeltException.OperationFailed e) {
            plan.recordFailure(apis, e);
            throw e;
        }
        apis.recentManager().endSnapshot();
        DeploymentRequest request = run.request(verification, leader.convergence().limit());
        List<DeploymentStep> steps = request.steps();
        if (steps.isEmpty()) {
            return Optional.empty();
        }
        // Builds and time have passed, so the leader may find more than it did in the preview.
        ConfirmedDeployment.Receipt receipt;
        do {
            if (consent.hasAccepted(Finding.Kind.MISSING_ROUTE)
                    || has(Finding.Kind.MISSING_ROUTE)) {
                request = request.withSteps(keepingProtected(steps));
            }
            receipt =
                    leader.submit(
                            new ConfirmedDeployment(
                                    request, proposals.backgroundOf(plan), consent.subjects()));
            consent.confirm(receipt.findings());
        } while (!receipt.isStored());
        var submission = new Submission(request, leader);
        adoption.ifPresent(_ -> submission.whenApplied(() -> adopter.get().reportSuccess(plan)));
        return Optional.of(submission);
    }

    /// For plans that leave a protected route missing for a while. Removing the route's new service after a failure would reopen the gap.
    private static List<DeploymentStep> keepingProtected(List<DeploymentStep> steps) {
        return steps.stream()
                .flatMap(step ->
                        step instanceof DeploymentStep.CreateService(var spec)
                                        && RouteComparison.hasProtectedRoute(spec)
                                ? Stream.<DeploymentStep>of(step, new DeploymentStep.KeepCreated())
                                : Stream.of(step))
                .toList();
    }
}
