package belt.operations.applications.stack.plan;

import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.StackLabel;
import belt.model.Deployment;
import belt.model.ServiceSpec;
import belt.model.ServiceVolumes;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.exposure.RouteComparison;
import belt.model.preview.Preview;
import belt.operations.access.api.Apis;
import belt.operations.applications.image.ServiceBuild;
import belt.operations.applications.service.BackupSpecs;
import belt.operations.applications.service.Dependency;
import belt.operations.applications.stack.Leftovers;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.StackChecks;
import belt.operations.applications.stack.StackSpec;
import belt.operations.applications.stack.merge.SpecHash;
import belt.operations.workspace.plan.Plan;
import belt.operations.workspace.plan.PlannedChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The steps that bring a cluster to what a stack's files say.
///
/// @param stack its name
/// @param steps in the order of execution
public record StackPlan(String stack, List<StackStep> steps) implements Plan<StackRun> {
    /// Orders services so that a protected route outlasts the routes that would receive its requests.
    public static final Comparator<ServiceSummary> REMOVAL_ORDER =
            Comparator.comparing(ServiceSummary::spec, RouteComparison.REMOVAL_ORDER);

    public StackPlan {
        steps = List.copyOf(steps);
    }

    /// Compares objects as they are given. `StackPlanner` also resolves claims, versions of files and images.
    public static StackPlan of(StackSpec wanted, LiveStack live, Leftovers leftovers) {
        StackChecks.check(wanted, live, leftovers);
        return compare(wanted, live, leftovers);
    }

    public static StackPlan compare(StackSpec wanted, LiveStack live, Leftovers leftovers) {
        StackSpec marked =
                leftovers == Leftovers.REMOVE_OWN
                        ? wanted.withLabel(StackSpec.UP_MARK, "compose")
                        : wanted;
        return new StackPlan(wanted.name(), new StackComparison(marked, live, leftovers).steps());
    }

    /// The steps that remove a whole stack.
    ///
    /// @param own its objects
    public static StackPlan removal(String stack, LiveStack own) {
        return removal(stack, own, List.of(new ReleaseStep.ForgetReleases()));
    }

    /// @param releases the steps that save or delete the stack's releases
    public static StackPlan removal(String stack, LiveStack own, List<ReleaseStep> releases) {
        var steps = new ArrayList<StackStep>(releases);
        own.services().stream()
                .sorted(REMOVAL_ORDER)
                .forEach(each -> steps.add(new ServiceStep.RemoveService(each.id(), each.name())));
        own.files().forEach(each -> steps.add(new FileStep.RemoveFile(each)));
        own.networks()
                .forEach(each -> steps.add(new NetworkStep.RemoveNetwork(each.id(), each.name())));
        return new StackPlan(stack, steps);
    }

    /// The steps that remove what `belt up` made for compose files that its own file no longer names.
    ///
    /// @param stack the name of the stack that it does name; empty if there is none
    public static List<StackPlan> abandoned(LiveStack live, String stack) {
        return live.services().stream()
                .map(ServiceSummary::labels)
                .filter(labels -> labels.containsKey(StackSpec.UP_MARK))
                .map(labels -> labels.getOrDefault(StackLabel.NAME, ""))
                .filter(name -> !name.isEmpty() && !name.equals(stack))
                .distinct()
                .sorted()
                .map(name -> removal(name, StackComparison.removable(live, name, Set.of())))
                .toList();
    }

    /// Builds and uploads, and collects the steps for the leader in the run.
    @Override
    public void execute(StackRun run) throws InterruptedException {
        run.begin(this);

        for (StackStep step : steps) {
            run.checkStop();
            step.execute(run);
        }
    }

    /// How the history names this plan's changes; empty if it is neither a deployment nor a rollback.
    Optional<Deployment> identity() {
        return steps.stream()
                .flatMap(step ->
                        switch (step) {
                            case ReleaseStep.RecordRelease release ->
                                    Stream.of(new Deployment(stack, release.id(), false));
                            case ReleaseStep.RestoreRelease release ->
                                    Stream.of(new Deployment(stack, release.id(), true));
                            default -> Stream.<Deployment>empty();
                        })
                .findFirst();
    }

    boolean hasOnlyOneOffs() {
        return services().findAny().isPresent() && services().allMatch(ReleaseState::isOneOff);
    }

    /// Tells the leader about a failure that it has not seen. Rollbacks then skip the state that this plan has left.
    public void recordFailure(Apis apis, Exception cause) throws InterruptedException {
        Deployment deployment = identity().orElse(null);
        if (deployment == null || hasOnlyOneOffs() || cause instanceof BeltException.Unreachable) {
            return;
        }
        try {
            apis.recentManager().system().recordFailure(deployment);
            if (cause instanceof BeltException failure && !deployment.rollback()) {
                ReleaseAdvice.addTo(failure, apis.recentManager(), stack, deployment.id());
            }
        } catch (BeltException e) {
            cause.addSuppressed(e);
        }
    }

    /// Whether its steps still apply when the stack has changed.
    public boolean isRemoval() {
        return steps.stream().anyMatch(ReleaseStep.SaveRelease.class::isInstance);
    }

    public Optional<ReleaseStep.RecordRelease> findRelease() {
        return steps.stream()
                .filter(ReleaseStep.RecordRelease.class::isInstance)
                .map(ReleaseStep.RecordRelease.class::cast)
                .findFirst();
    }

    @Override
    public List<PlannedChange> planned() {
        return steps.stream()
                .filter(step -> !(step instanceof StackStep.Bookkeeping))
                .map(StackStep::planned)
                .toList();
    }

    public Stream<NetworkStep.ReplaceNetwork> replacedNetworks() {
        return steps.stream()
                .filter(NetworkStep.ReplaceNetwork.class::isInstance)
                .map(NetworkStep.ReplaceNetwork.class::cast);
    }

    public boolean isRollback() {
        return steps.stream().anyMatch(ReleaseStep.RestoreRelease.class::isInstance);
    }

    /// Whether its services come from a Compose file, a cluster file or a release.
    public boolean isDeclared() {
        return identity().isPresent()
                || services().anyMatch(spec -> spec.labels().containsKey(SpecHash.LABEL));
    }

    /// The state of the stack from which it was made; empty if its steps are valid for any.
    Optional<DeploymentRequest.Basis> findBasis() {
        return steps.stream()
                .flatMap(step ->
                        switch (step) {
                            case ReleaseStep.RecordRelease release ->
                                    Stream.of(release.seen().basis());
                            case ReleaseStep.RestoreRelease release ->
                                    Stream.of(release.seen().basis());
                            case SecretStep.TakeTurn turn -> Stream.of(turn.basis());
                            default -> Stream.<DeploymentRequest.Basis>empty();
                        })
                .findFirst();
    }

    /// The names of the services that some steps create or update.
    public static List<String> deployed(List<StackStep> steps) {
        return steps.stream()
                .flatMap(step -> step.deployed().stream())
                .map(ServiceSpec::name)
                .toList();
    }

    /// The services that the steps create or update.
    public Stream<ServiceSpec> services() {
        return steps.stream().flatMap(step -> step.deployed().stream());
    }

    private StackPlan only(Predicate<StackStep> kept) {
        return new StackPlan(stack, steps.stream().filter(kept).toList());
    }

    /// For a caller that does not want to wait: the order stays, and so do the waits for health and completion.
    public StackPlan detached() {
        return only(step ->
                !(step instanceof ServiceStep.Await wait
                        && wait.dependency().condition() == Dependency.Condition.SERVICE_STARTED));
    }

    /// The steps that the backup jobs need, so that volumes can be restored before the application starts.
    public StackPlan backupsOnly() {
        return only(step ->
                step instanceof FileStep.CreateFile
                        || step.deployed().flatMap(BackupSpecs::findVolume).isPresent());
    }

    /// Names of services to remove.
    public Set<String> removed() {
        return steps.stream()
                .filter(ServiceStep.RemoveService.class::isInstance)
                .map(step -> step.planned().name())
                .collect(Collectors.toSet());
    }

    /// Everything that the steps send, including the content of secrets. A saved plan is bound to it.
    public List<String> inputs() {
        return steps.stream().map(StackStep::input).filter(input -> !input.isEmpty()).toList();
    }

    /// This plan with reassignments that the operator has accepted. Each follows the deployment of its services, so that an earlier failure
    /// leaves them with their data.
    public StackPlan reassigning(List<Preview.Reassignment> reassignments) {
        var all = new ArrayList<>(steps);
        reassignments.forEach(each ->
                findStepBefore(each)
                        .ifPresent(step ->
                                all.add(
                                        all.indexOf(step) + 1,
                                        new ClaimStep.ReassignClaims(each))));
        return new StackPlan(stack, all);
    }

    /// The step after which claims go to their new node: the last one that deploys a service with their volumes, or an earlier one if the plan
    /// waits for such a service in between.
    ///
    /// @return empty if the claims need not wait for any step
    public Optional<StackStep> findStepBefore(Preview.Reassignment reassignment) {
        StackStep last = null;
        var users = new HashSet<>(reassignment.services());
        for (StackStep step : steps) {
            if (step instanceof ServiceStep.Await wait
                    && users.contains(wait.dependency().service())) {
                break;
            }
            if (step.deployed()
                    .map(ServiceVolumes::new)
                    .filter(service -> reassignment.volumes().stream().anyMatch(service::uses))
                    .isPresent()) {
                last = step;
                users.add(step.planned().name());
            }
        }
        return Optional.ofNullable(last);
    }

    /// The builds that it runs.
    public List<ServiceBuild> builds() {
        return steps.stream()
                .flatMap(step ->
                        step instanceof ImageStep.BuildImage(ServiceBuild build)
                                ? Stream.of(build)
                                : Stream.empty())
                .toList();
    }
}
