package belt.operations.applications.adoption;

import belt.client.AdoptionClient;
import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.ImageClient;
import belt.client.NetworkSummary;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.RandomId;
import belt.core.StopRequest;
import belt.model.ClaimChange;
import belt.model.Dialect;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.NodeVolumes;
import belt.model.ProjectMount;
import belt.model.ServiceSpec;
import belt.model.image.ClusterImage;
import belt.model.state.CompletedAdoption;
import belt.model.state.OpenAdoption;
import belt.model.state.StackReleases;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.applications.image.ImageDelivery;
import belt.operations.applications.project.DeployedProject;
import belt.operations.applications.project.OneOff;
import belt.operations.applications.service.Convergence;
import belt.operations.applications.service.ServiceProblem;
import belt.operations.applications.stack.LiveStack;
import belt.operations.applications.stack.NetworkStep;
import belt.operations.applications.stack.Ownership;
import belt.operations.applications.stack.RouteExposure;
import belt.operations.applications.stack.ServiceStep;
import belt.operations.applications.stack.StackPlan;
import belt.operations.applications.stack.StackProblem;
import belt.operations.applications.stack.StackRun;
import belt.operations.applications.stack.StackStep;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.plan.PlannedChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Executes a plan that has an {@link Adoption}, and returns the project to Docker Compose if that fails. Used by one thread.
public final class Adopter {
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(50);
    private static final Duration ROUTES_TIMEOUT = Duration.ofSeconds(25);
    private static final Duration REMOVAL_TIMEOUT = Duration.ofMinutes(2);

    private interface Action {
        void run() throws InterruptedException;
    }

    /// A step that is added after the plan was confirmed.
    private record Inserted(PlannedChange planned, Action action) implements StackStep {
        @Override
        public void execute(StackRun run) throws InterruptedException {
            action.run();
        }
    }

    private final Apis apis;
    private final Convergence convergence;
    private final Function<String, DeployedProject> projects;
    private final ImageDelivery delivery;
    private final StopRequest stop;
    private final Reporter out;
    private final String owner = RandomId.next();

    public Adopter(
            Apis apis,
            Convergence convergence,
            Function<String, DeployedProject> projects,
            ImageDelivery delivery,
            StopRequest stop,
            Reporter out) {
        this.apis = apis;
        this.convergence = convergence;
        this.projects = projects;
        this.delivery = delivery;
        this.stop = stop;
        this.out = out;
    }

    /// A plan that was made before its nodes joined could not see their containers.
    ///
    /// @throws BeltException.Conflict so that the command plans again
    public void requireNothingToAdopt(StackPlan plan) throws InterruptedException {
        if (plan.services().anyMatch(spec -> spec.dialect().has(Dialect.Rule.CONTAINER_LIFECYCLE))
                && LiveStack.of(manager()).of(plan.stack()).services().isEmpty()
                && ExistingProject.exists(manager(), plan.stack(), plan.services().toList(), out)) {
            throw new BeltException.Conflict(
                            StackProblem.OUTDATED,
                            "Docker Compose already has project " + plan.stack() + " on a node")
                    .withRemedy("belt up");
        }
    }

    public void execute(Adoption adoption, StackPlan plan, StackRun run)
            throws InterruptedException {
        String name = plan.stack();
        AdoptionClient node = apis.ofNode(adoption.project().node()).adoption(name);
        OpenAdoption open = begin(adoption);
        if (open.committed()) {
            if (!adoption.project().containers().isEmpty()) {
                throw superseded(name); // This plan was made before the commit.
            }
            finish(name, open, node);
            plan.execute(run);
            return;
        }
        try {
            out.say("storing the images of " + name + " in the cluster");
            AdoptedImages images = AdoptedImages.store(adoption, manager(), delivery, out);
            requireOwn(name);
            node.prepare(adoption.request());
            claim(adoption);
            var steps = new ArrayList<>(plan.steps());
            // Uploads, builds and pulls come before this point.
            int position = (int) steps.stream().takeWhile(step -> !startsProject(step)).count();
            steps.replaceAll(step ->
                    awaitingSubnet(
                            startingOn(adoption.project().node(), images.applyTo(step)), run));
            steps.add(
                    position,
                    new Inserted(
                            adoption.planned(),
                            () -> {
                                recordFiles(adoption, plan, node);
                                stop.check();
                                requireOwn(name);
                                out.say(
                                        "stopping the containers of Docker Compose on "
                                                + adoption.project().node().hostname());
                                node.stop();
                            }));
            new StackPlan(name, steps).execute(run);
            verify(adoption, plan, open);
            images.recordAsBuilt(manager(), adoption.spec());
            manager()
                    .resources()
                    .change(
                            OpenAdoption.KIND,
                            name,
                            stored ->
                                    Optional.of(
                                            stored.filter(this::isOwn)
                                                    .orElseThrow(() -> superseded(name))
                                                    .commit()));
        } catch (BeltException | InterruptedException e) {
            recover(adoption.project());
            if (e instanceof BeltException.StillRunning late) {
                throw new BeltException.OperationFailed(
                        ServiceProblem.DOES_NOT_RUN, String.valueOf(late.getMessage()), late);
            }
            if (e instanceof BeltException failure
                    && failure.code() == ServiceProblem.DOES_NOT_RUN) {
                // The usual remedy names a service that no longer exists.
                throw failure.withRemedy("belt compose config");
            }
            throw e;
        }
        finish(name, open, node);
        out.say("adopted " + name + "; use belt compose in place of docker compose from now on");
    }

    private OpenAdoption begin(Adoption adoption) throws InterruptedException {
        ExistingProject project = adoption.project();
        ClusterClient manager = manager();
        boolean resumed = ExistingProject.openAdoption(manager, project.name()).isPresent();
        LiveStack live = LiveStack.of(manager).of(project.name());
        if (!resumed && !live.services().isEmpty()) {
            throw superseded(project.name());
        }
        boolean firstRelease =
                live.files().isEmpty()
                        && manager.resources().find(StackReleases.KIND, project.name()).isEmpty();
        var fresh =
                new OpenAdoption(
                        project.node().id(),
                        owner,
                        project.mustRun(adoption.spec()),
                        unclaimed(adoption),
                        /* committed= */ false,
                        firstRelease);
        return manager.resources()
                .change(
                        OpenAdoption.KIND,
                        project.name(),
                        stored ->
                                Optional.of(
                                        stored.filter(each -> each.nodeId().equals(fresh.nodeId()))
                                                .orElse(fresh)
                                                .ownedBy(owner)))
                .orElseThrow();
    }

    private List<String> unclaimed(Adoption adoption) throws InterruptedException {
        var volumes = new ArrayList<>(adoption.claims());
        for (ClaimSummary claim : manager().volumes().claims()) {
            if (volumes.remove(claim.volume())
                    && !claim.nodeId().equals(adoption.project().node().id())) {
                throw adoption.project()
                        .refusal(
                                "the cluster already has volume "
                                        + claim.volume()
                                        + " on "
                                        + claim.hostname())
                        .withRemedy("belt volume ls");
            }
        }
        return volumes;
    }

    private void claim(Adoption adoption) throws InterruptedException {
        var node = new NodeId(adoption.project().node().id());
        List<ClaimChange> changes =
                unclaimed(adoption).stream()
                        .map(volume -> new ClaimChange(volume, 0, node, false, null, true))
                        .toList();
        if (!changes.isEmpty()) {
            manager().volumes().putClaims(changes);
        }
    }

    /// The old node already has the images and any host paths.
    private static StackStep startingOn(NodeSummary node, StackStep step) {
        return step instanceof ServiceStep.CreateService(ServiceSpec spec, Ownership ownership)
                ? new ServiceStep.CreateService(
                        spec.withSettings(spec.settings().withFirstNode(node.id())), ownership)
                : step;
    }

    private static boolean startsProject(StackStep step) {
        return step instanceof NetworkStep || step instanceof ServiceStep;
    }

    /// The leader refuses a fixed subnet until the node has reported that the old network's route is gone.
    private static StackStep awaitingSubnet(StackStep step, StackRun run) {
        return step instanceof NetworkStep.CreateNetwork create && !create.spec().ranges().isEmpty()
                ? new Inserted(step.planned(), () -> retry(ROUTES_TIMEOUT, () -> step.execute(run)))
                : step;
    }

    /// What ran before must be running and healthy after the monitor time.
    private void verify(Adoption adoption, StackPlan plan, OpenAdoption open)
            throws InterruptedException {
        List<String> deployed =
                plan.services().filter(spec -> !OneOff.isOne(spec)).map(ServiceSpec::name).toList();
        convergence.awaitUp(deployed, deployed);
        out.say("verifying the new containers");
        List<String> running =
                open.running().stream().filter(adoption.spec().services()::containsKey).toList();
        convergence.await(running, Progress.NONE, false);
        projects.apply(plan.stack()).awaitHealthy(running);
        for (ServiceSummary service : manager().services().requireAll(running)) {
            if (!service.isJob() && service.running() < service.desired()) {
                throw new BeltException.OperationFailed(
                        ServiceProblem.DOES_NOT_RUN,
                        service.name()
                                + " ran under Docker Compose, but its new container has exited");
            }
        }
    }

    private void finish(String name, OpenAdoption open, AdoptionClient node)
            throws InterruptedException {
        node.finish();
        manager()
                .resources()
                .put(CompletedAdoption.KIND, name, new CompletedAdoption(open.nodeId()));
        manager().resources().remove(OpenAdoption.KIND, name);
    }

    private void recover(ExistingProject project) throws InterruptedException {
        String name = project.name();
        try {
            OpenAdoption open = findUnfinished(name).filter(this::isOwn).orElse(null);
            if (open != null) {
                // The new containers may be overloading the node, so do not wait for its answer.
                NodeSummary node = manager().nodes().require(open.nodeId());
                NodeVolumes answer = manager().volumes().survey(List.of(node.id())).get(node.id());
                if (answer != null) {
                    ExistingProject.requireContainers(manager(), name, node, answer);
                } else if (node.state() == NodeState.DOWN || project.containers().isEmpty()) {
                    throw ExistingProject.notResponding(node, "restore the old containers");
                }
                restore(name, node);
            }
        } catch (BeltException e) {
            out.warn(
                    "the adoption of %s is unfinished: %s. Run this command again to resume it, or belt compose down to return to the old containers"
                            .formatted(name, e.getMessage()));
        }
    }

    /// The project's adoption, if it can still be undone.
    public Optional<OpenAdoption> findUnfinished(String name) throws InterruptedException {
        return ExistingProject.openAdoption(manager(), name).filter(open -> !open.committed());
    }

    /// Removes what an unfinished adoption has created, and starts the old containers. Ignores a request to stop, which may be the reason for the call.
    public void undo(String name) throws InterruptedException {
        OpenAdoption open = findUnfinished(name).orElseThrow(() -> superseded(name));
        NodeSummary node = manager().nodes().require(open.nodeId());
        String purpose = "return project " + name + " to Docker Compose";
        NodeVolumes answer = ExistingProject.awaitAnswer(manager(), node, purpose, out);
        ExistingProject.requireContainers(manager(), name, node, answer);
        restore(name, node);
    }

    private void restore(String name, NodeSummary node) throws InterruptedException {
        ClusterClient manager = manager();
        OpenAdoption open =
                manager.resources()
                        .change(
                                OpenAdoption.KIND,
                                name,
                                stored ->
                                        Optional.of(
                                                stored.filter(each ->
                                                                !each.committed()
                                                                        && each.nodeId()
                                                                                .equals(node.id()))
                                                        .orElseThrow(() -> superseded(name))
                                                        .ownedBy(owner)))
                        .orElseThrow();
        out.say("returning " + name + " to Docker Compose on " + node.hostname());
        // This also stops a deployment that is still running.
        manager.resources()
                .change(
                        StackReleases.KIND,
                        name,
                        stored -> stored.filter(_ -> !open.firstRelease()).map(Adopter::abandon));
        LiveStack created = LiveStack.of(manager).of(name);
        created.services().stream()
                .sorted(RouteExposure.removalOrder())
                .forEach(service -> manager.services().remove(service.id()));
        for (NetworkSummary network : created.networks()) {
            retry(REMOVAL_TIMEOUT, () -> manager.networks().remove(network.id()));
        }
        requireOwn(name);
        apis.ofNode(node).adoption(name).undo();
        requireOwn(name);
        if (open.firstRelease()) {
            created.files().forEach(file -> manager.files().remove(file.kind(), file.id()));
        }
        manager.volumes().claims().stream()
                .filter(claim -> open.claims().contains(claim.volume()))
                .forEach(manager.volumes()::removeClaim);
        manager.resources().remove(OpenAdoption.KIND, name);
        out.say("the containers of Docker Compose are restored");
    }

    /// Marks the deployment as failed. A finished one without services would count as a removed project, whose releases are discarded.
    private static StackReleases abandon(StackReleases releases) {
        return releases.withDeployment(RandomId.next())
                .withFinished(releases.currentSaved() && releases.finished());
    }

    private static void retry(Duration timeout, Action action) throws InterruptedException {
        Deadline deadline = Deadline.in(timeout);
        while (true) {
            try {
                action.run();
                return;
            } catch (BeltException e) {
                if (!deadline.pause(RETRY_INTERVAL)) {
                    throw e;
                }
            }
        }
    }

    /// Another command may have resumed or undone the adoption during a slow step.
    private void requireOwn(String name) throws InterruptedException {
        if (manager().resources().find(OpenAdoption.KIND, name).filter(this::isOwn).isEmpty()) {
            throw superseded(name);
        }
    }

    private boolean isOwn(OpenAdoption open) {
        return open.owner().equals(owner);
    }

    private static BeltException superseded(String name) {
        return new BeltException.Conflict(
                StackProblem.CONCURRENT,
                "another command has taken over the adoption of project " + name);
    }

    /// The node has no task yet that would give it the images of the mounted files.
    private void recordFiles(Adoption adoption, StackPlan plan, AdoptionClient node)
            throws InterruptedException {
        ImageClient images = manager().images();
        for (ServiceSpec spec : plan.services().toList()) {
            List<ProjectMount> mounts = spec.container().projectMounts();
            mounts.stream()
                    .flatMap(mount -> ClusterImage.find(mount.image()).stream())
                    .forEach(image -> images.lend(adoption.project().node().id(), image.digest()));
            if (!mounts.isEmpty()) {
                node.recordFiles(spec);
            }
        }
    }

    private ClusterClient manager() throws InterruptedException {
        return apis.recentManager();
    }
}
