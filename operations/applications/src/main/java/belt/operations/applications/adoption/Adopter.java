package belt.operations.applications.adoption;

import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.model.Dialect;
import belt.model.NodeId;
import belt.model.ServiceSpec;
import belt.model.deploy.AdoptionOrder;
import belt.model.deploy.Expectation;
import belt.model.deploy.request.DeploymentStep;
import belt.model.state.OpenAdoption;
import belt.operations.access.api.Apis;
import belt.operations.applications.image.ImageDelivery;
import belt.operations.applications.project.OneOff;
import belt.operations.applications.service.DeploymentProblem;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.merge.Ownership;
import belt.operations.applications.stack.plan.NetworkStep;
import belt.operations.applications.stack.plan.ReleaseStep;
import belt.operations.applications.stack.plan.ServiceStep;
import belt.operations.applications.stack.plan.StackPlan;
import belt.operations.applications.stack.plan.StackRun;
import belt.operations.applications.stack.plan.StackStep;
import belt.operations.workspace.invocation.Reporter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Adds the leader's steps to a plan that has an {@link Adoption}.
public record Adopter(Apis apis, ImageDelivery delivery, Reporter out) {
    /// A step that is added after the plan was confirmed.
    private record Sent(DeploymentStep step) implements StackStep.Bookkeeping {
        @Override
        public void execute(StackRun run) {
            run.send(step);
        }
    }

    /// A plan that was made before its nodes joined could not see their containers.
    ///
    /// @throws BeltException.Conflict so that the command plans again
    public void requireNothingToAdopt(StackPlan plan) throws InterruptedException {
        if (plan.services().anyMatch(spec -> spec.dialect().has(Dialect.Rule.CONTAINER_LIFECYCLE))
                && LiveStack.of(manager()).of(plan.stack()).services().isEmpty()
                && ExistingProject.exists(manager(), plan.stack(), plan.services().toList(), out)) {
            throw new BeltException.Conflict(
                            DeploymentProblem.OUTDATED,
                            "Docker Compose already has project " + plan.stack() + " on a node")
                    .withRemedy("belt up");
        }
    }

    /// Stores the images of the old containers. Changes nothing else.
    public StackPlan prepare(Adoption adoption, StackPlan plan) throws InterruptedException {
        Optional<OpenAdoption> open = ExistingProject.openAdoption(manager(), plan.stack());
        var steps = new ArrayList<>(plan.steps());
        if (open.filter(OpenAdoption::committed).isPresent()
                && adoption.project().containers().isEmpty()) {
            steps.addFirst(new Sent(new DeploymentStep.FinishAdoption()));
            return new StackPlan(plan.stack(), steps);
        }
        out.say("storing the images of " + plan.stack() + " in the cluster");
        AdoptedImages images = AdoptedImages.store(adoption, manager(), delivery, out);
        var node = new NodeId(adoption.project().node().id());
        List<String> running =
                open
                        .map(OpenAdoption::running)
                        .orElseGet(() -> adoption.project().mustRun(adoption.spec()))
                        .stream()
                        .filter(adoption.spec().services()::containsKey)
                        .toList();
        List<String> deployed =
                plan.services().filter(spec -> !OneOff.isOne(spec)).map(ServiceSpec::name).toList();

        steps.replaceAll(step -> startingOn(node, images.applyTo(step)));
        int start =
                (int)
                        steps.stream()
                                .takeWhile(step ->
                                        !(step instanceof NetworkStep
                                                || step instanceof ServiceStep))
                                .count();
        steps.addAll(start, sent(stopping(plan)));
        steps.addAll(0, sent(beginning(adoption, node, running)));
        steps.addAll(sent(verifying(deployed, running)));
        steps.addAll(sent(images.naming(manager(), adoption.spec())));
        return new StackPlan(plan.stack(), steps);
    }

    private static List<Sent> sent(Stream<DeploymentStep> steps) {
        return steps.map(Sent::new).toList();
    }

    private static Stream<DeploymentStep> beginning(
            Adoption adoption, NodeId node, List<String> running) {
        return Stream.concat(
                Stream.of(
                        new DeploymentStep.BeginAdoption(node, running, adoption.claims()),
                        new DeploymentStep.OrderNode(
                                new AdoptionOrder.Prepare(adoption.request()))),
                adoption.claims().stream()
                        .map(volume ->
                                new DeploymentStep.ReserveClaim(volume, node, /* adopt= */ true)));
    }

    private static Stream<DeploymentStep> stopping(StackPlan plan) {
        return Stream.<AdoptionOrder>concat(
                        plan.services()
                                .filter(spec -> !spec.container().projectMounts().isEmpty())
                                .map(AdoptionOrder.RecordFiles::new),
                        Stream.of(new AdoptionOrder.Stop()))
                .map(DeploymentStep.OrderNode::new);
    }

    /// What ran before must be running after the monitor time.
    private static Stream<DeploymentStep> verifying(List<String> deployed, List<String> running) {
        return Stream.concat(
                Stream.of(
                                Expectation.up(deployed, deployed),
                                Expectation.of(running, Expectation.Goal.CONVERGED, true))
                        .filter(expectations -> !expectations.isEmpty())
                        .map(expectations -> new DeploymentStep.Await(expectations, true)),
                Stream.of(
                        new DeploymentStep.CommitAdoption(running),
                        new DeploymentStep.FinishAdoption()));
    }

    /// The old node already has the images and any host paths.
    private static StackStep startingOn(NodeId node, StackStep step) {
        return step instanceof ServiceStep.CreateService(ServiceSpec spec, Ownership ownership)
                ? new ServiceStep.CreateService(
                        spec.withSettings(spec.settings().withFirstNode(node.value())), ownership)
                : step;
    }

    public void reportSuccess(StackPlan plan) {
        out.say(
                "adopted "
                        + plan.stack()
                        + "; use belt compose in place of docker compose from now on");
    }

    /// The project's adoption, if it can still be undone.
    public Optional<OpenAdoption> findUnfinished(String name) throws InterruptedException {
        return ExistingProject.openAdoption(manager(), name).filter(open -> !open.committed());
    }

    /// The plan that removes what an unfinished adoption has created, and starts the old containers.
    public StackPlan undoing(String name) throws InterruptedException {
        Optional<OpenAdoption> open = findUnfinished(name);
        if (open.isPresent()) {
            var _ =
                    ExistingProject.awaitAnswer(
                            manager(),
                            manager().nodes().require(open.get().nodeId()),
                            "return project " + name + " to Docker Compose",
                            out);
        }
        return new StackPlan(name, List.of(new ReleaseStep.UndoAdoption()));
    }

    private ClusterClient manager() throws InterruptedException {
        return apis.recentManager();
    }
}
