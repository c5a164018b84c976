package belt.control.deploy;

import belt.control.wait.Failed;
import belt.core.RandomId;
import belt.core.StackLabel;
import belt.model.Network;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.NodeVolumes;
import belt.model.RelayedQuery;
import belt.model.Service;
import belt.model.StoredFile;
import belt.model.TaskState;
import belt.model.TypedResource;
import belt.model.VolumeWriters;
import belt.model.deploy.AdoptionOrder;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.Failure;
import belt.model.deploy.Report;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.deploy.request.DeploymentStep;
import belt.model.exposure.RouteComparison;
import belt.model.state.CompletedAdoption;
import belt.model.state.OpenAdoption;
import belt.model.state.StackReleases;
import belt.store.Action;
import belt.store.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The steps that replace the containers of Docker Compose, and that restore them. Methods that return false have to wait.
///
/// @param sawOldContainers whether the plan found containers of Docker Compose
record Adoption(
        ObjectWrites objects,
        NodeSessions nodes,
        StateWriter writer,
        StepClock patience,
        boolean sawOldContainers) {
    /// How long a node may take to connect, for example to a new leader.
    private static final Duration RECONNECT = Duration.ofSeconds(30);

    /// Ignores the record of a node that has been removed.
    private Optional<TypedResource<OpenAdoption>> find() {
        return objects.store()
                .read(view ->
                        view.resource(OpenAdoption.KIND, project())
                                .map(OpenAdoption.KIND::typed)
                                .filter(open ->
                                        view.node(new NodeId(open.value().nodeId())).isPresent()));
    }

    private String project() {
        return writer.stack();
    }

    private TypedResource<OpenAdoption> require() {
        return find().orElseThrow(() ->
                new Failed(
                        new Failure(
                                Failure.Kind.CANNOT_ADOPT,
                                "the node of project "
                                        + project()
                                        + " was removed during its adoption")));
    }

    /// Whether this deployment has begun an adoption that can still be undone.
    boolean isUndoable() {
        return find().filter(open ->
                        open.value().owner().equals(writer.id()) && !open.value().committed())
                .isPresent();
    }

    /// Continues an unfinished adoption of the same node.
    void begin(DeploymentStep.BeginAdoption step) {
        Optional<OpenAdoption> earlier = find().map(TypedResource::value);
        writer.store(
                writer.state().advanced(),
                objects.store().read(view -> beginning(view, step, earlier)));
    }

    private List<Action> beginning(
            View view, DeploymentStep.BeginAdoption step, Optional<OpenAdoption> earlier) {
        if (earlier.map(OpenAdoption::committed).orElseGet(() -> !services(view).isEmpty())) {
            throw new Failed(
                    new Failure(
                            Failure.Kind.OUTDATED,
                            "another command has adopted or deployed project " + project()));
        }
        String hostname = hostname(view, step.node());
        if (view.node(step.node())
                .filter(node -> node.description().features().contains(DeploymentRequest.FEATURE))
                .isEmpty()) {
            throw new Failed(
                    new Failure(
                                    Failure.Kind.CANNOT_ADOPT,
                                    "cannot adopt project %s on %s: its beltd is too old"
                                            .formatted(project(), hostname))
                            .withRemedy("belt upgrade"));
        }
        for (String volume : step.claims()) {
            view.claim(volume)
                    .filter(claim -> !claim.node().equals(step.node()))
                    .ifPresent(claim -> {
                        throw new Failed(
                                new Failure(
                                                Failure.Kind.CANNOT_ADOPT,
                                                "cannot adopt project %s on %s: the cluster already has volume %s on %s"
                                                        .formatted(
                                                                project(),
                                                                hostname,
                                                                volume,
                                                                hostname(view, claim.node())))
                                        .withRemedy("belt volume ls"));
                    });
        }
        var fresh =
                new OpenAdoption(
                        step.node().value(),
                        writer.id(),
                        step.running(),
                        step.claims().stream()
                                .filter(volume -> view.claim(volume).isEmpty())
                                .toList(),
                        /* committed= */ false,
                        files(view).isEmpty()
                                && view.resource(StackReleases.KIND, project()).isEmpty());
        OpenAdoption open =
                earlier.filter(each -> each.nodeId().equals(fresh.nodeId()))
                        .orElse(fresh)
                        .ownedBy(writer.id());
        return List.of(
                new Action.PutResource(
                        OpenAdoption.KIND.encode(project(), open), Action.ANY_VERSION));
    }

    boolean order(AdoptionOrder order) throws InterruptedException {
        var node = new NodeId(require().value().nodeId());
        if (order instanceof AdoptionOrder.Stop) {
            say("stopping the containers of Docker Compose on " + hostname(node));
        }
        if (!send(node, order)) {
            return false;
        }
        writer.advance();
        return true;
    }

    private boolean send(NodeId node, AdoptionOrder order) throws InterruptedException {
        writer.requireCurrent();
        RelayedQuery.Reply reply = nodes.order(node, project(), order);
        if (reply.status() == RelayedQuery.NO_RESPONSE) {
            return awaitNode(node);
        }
        if (reply.status() != 200) {
            throw new Failed(new Failure(Failure.Kind.FAILED, reply.body()));
        }
        return true;
    }

    private boolean awaitNode(NodeId node) {
        if (patience.exceeds(
                RECONNECT.compareTo(patience.limit().duration()) < 0
                        ? RECONNECT
                        : patience.limit().duration())) {
            throw new Failed(
                    new Failure(
                                    Failure.Kind.FAILED,
                                    "node " + hostname(node) + " is not responding")
                            .withDetail(
                                    "start or repair the node; if it is lost, remove it from the cluster")
                            .withRemedy("belt why " + hostname(node)));
        }
        return false;
    }

    void commit(DeploymentStep.CommitAdoption step) {
        for (String name : step.running()) {
            if (objects.store()
                    .read(view ->
                            view.serviceByName(name)
                                    .filter(each ->
                                            !each.spec().job()
                                                    && view.countOf(each.id(), TaskState.RUNNING)
                                                            < each.spec().replicas()))
                    .isPresent()) {
                throw new Failed(
                        new Failure(
                                Failure.Kind.DOES_NOT_RUN,
                                name
                                        + " ran under Docker Compose, but its new container has exited"));
            }
        }
        TypedResource<OpenAdoption> open = require();
        writer.store(
                writer.state().advanced(),
                List.of(
                        new Action.PutResource(
                                OpenAdoption.KIND.encode(project(), open.value().commit()),
                                open.meta().version())));
    }

    boolean finish() throws InterruptedException {
        TypedResource<OpenAdoption> open = require();
        if (!open.value().committed()) {
            throw new Failed(
                    new Failure(
                            Failure.Kind.OUTDATED,
                            "the adoption of project " + project() + " has not been verified"));
        }
        if (!send(new NodeId(open.value().nodeId()), new AdoptionOrder.Finish())) {
            return false;
        }
        writer.store(
                writer.state().advanced(),
                List.of(
                        new Action.PutResource(
                                CompletedAdoption.KIND.encode(
                                        project(), new CompletedAdoption(open.value().nodeId())),
                                Action.ANY_VERSION),
                        new Action.RemoveResource(
                                OpenAdoption.KIND.name(), project(), open.meta().version())));
        return true;
    }

    /// Removes what an uncommitted adoption has created, and starts the old containers. Every part can be repeated.
    ///
    /// @param undone the state to store at the end
    boolean undo(DeploymentState undone) throws InterruptedException {
        TypedResource<OpenAdoption> open =
                find().filter(each -> !each.value().committed()).orElse(null);
        if (open == null) {
            writer.store(undone);
            return true;
        }
        var node = new NodeId(open.value().nodeId());
        List<Service> services = objects.store().read(this::services);
        if (!services.isEmpty() && !hasOldContainers(node)) {
            return awaitNode(node);
        }
        say("returning " + project() + " to Docker Compose on " + hostname(node));
        services.stream()
                .sorted(Comparator.comparing(Service::spec, RouteComparison.REMOVAL_ORDER))
                .forEach(service -> objects.removeService(writer.staying(), service.id()));
        for (Network network :
                objects.store()
                        .read(view ->
                                view.networks().stream()
                                        .filter(each -> belongs(each.spec().labels()))
                                        .toList())) {
            if (!patience.removeNetwork(objects, writer.staying(), network)) {
                return false;
            }
        }
        if (!send(node, new AdoptionOrder.Undo())) {
            return false;
        }
        if (open.value().firstRelease()) {
            objects.store()
                    .read(this::files)
                    .forEach(file -> objects.files(writer.staying()).remove(file.id()));
        }
        for (String volume : open.value().claims()) {
            objects.store()
                    .read(view -> view.claim(volume))
                    .ifPresent(claim ->
                            objects.claims(writer.staying())
                                    .remove(volume, claim.meta().version()));
        }
        writer.store(
                undone.noting(Report.Line.note("the containers of Docker Compose are restored")),
                objects.store().read(view -> ending(view, open)));
        return true;
    }

    /// The releases are marked as failed. A finished deployment without services would count as a removed project, whose releases are
    /// discarded.
    private List<Action> ending(View view, TypedResource<OpenAdoption> open) {
        var releases = new Releases(view, project());
        var actions =
                new ArrayList<>(
                        releases.replace(
                                releases.find()
                                        .filter(_ -> !open.value().firstRelease())
                                        .map(stored ->
                                                stored.withDeployment(RandomId.next())
                                                        .withFinished(
                                                                stored.currentSaved()
                                                                        && stored.finished()))));
        actions.add(
                new Action.RemoveResource(
                        OpenAdoption.KIND.name(), project(), open.meta().version()));
        return actions;
    }

    /// Without the old containers, an undo would leave nothing running, and detach the bind directories. The new containers may be
    /// overloading the node, so it need not answer if the plan found the old ones.
    ///
    /// @return false if that is unknown
    private boolean hasOldContainers(NodeId node) throws InterruptedException {
        Optional<NodeVolumes> answer = nodes.survey(node);
        if (answer.isEmpty()) {
            return sawOldContainers
                    && objects.store()
                            .read(view -> view.node(node))
                            .filter(each -> each.status().state() != NodeState.DOWN)
                            .isPresent();
        }
        if (Objects.requireNonNullElse(answer.get().writers(), VolumeWriters.NONE)
                .compose()
                .stream()
                .noneMatch(each -> each.project().equals(project()))) {
            throw new Failed(
                    new Failure(
                                    Failure.Kind.CANNOT_ADOPT,
                                    "cannot return project %s to Docker Compose: its old containers on %s were removed"
                                            .formatted(project(), hostname(node)))
                            .withRemedy("belt compose up -d"));
        }
        return true;
    }

    private List<Service> services(View view) {
        return view.services().stream().filter(each -> belongs(each.spec().labels())).toList();
    }

    private List<StoredFile> files(View view) {
        return view.files().stream().filter(each -> belongs(each.labels())).toList();
    }

    private boolean belongs(Map<String, String> labels) {
        return project().equals(labels.get(StackLabel.NAME));
    }

    private void say(String text) {
        patience.lines().add(Report.Line.note(text));
    }

    private String hostname(NodeId node) {
        return objects.store().read(view -> hostname(view, node));
    }

    static String hostname(View view, NodeId node) {
        return view.node(node).map(each -> each.description().hostname()).orElse(node.value());
    }
}
