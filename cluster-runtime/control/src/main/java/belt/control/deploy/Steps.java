package belt.control.deploy;

import belt.control.secret.StoredSecrets;
import belt.control.secret.ValueHistories;
import belt.control.wait.Failed;
import belt.control.wait.JobRun;
import belt.core.BeltException;
import belt.model.ClaimChange;
import belt.model.ContainerReuse;
import belt.model.Network;
import belt.model.NetworkSpec;
import belt.model.ServiceSpec;
import belt.model.StoredResource;
import belt.model.VolumeClaim;
import belt.model.deploy.AdoptionOrder;
import belt.model.deploy.DeploymentState;
import belt.model.deploy.Failure;
import belt.model.deploy.Report;
import belt.model.deploy.request.DeploymentRequest;
import belt.model.deploy.request.DeploymentStep;
import belt.model.deploy.request.DeploymentStep.Await;
import belt.model.deploy.request.DeploymentStep.BeginAdoption;
import belt.model.deploy.request.DeploymentStep.CommitAdoption;
import belt.model.deploy.request.DeploymentStep.CreateFile;
import belt.model.deploy.request.DeploymentStep.CreateNetwork;
import belt.model.deploy.request.DeploymentStep.CreateService;
import belt.model.deploy.request.DeploymentStep.FinishAdoption;
import belt.model.deploy.request.DeploymentStep.FinishRelease;
import belt.model.deploy.request.DeploymentStep.KeepCreated;
import belt.model.deploy.request.DeploymentStep.NameImage;
import belt.model.deploy.request.DeploymentStep.OrderNode;
import belt.model.deploy.request.DeploymentStep.ReassignClaims;
import belt.model.deploy.request.DeploymentStep.RelabelFile;
import belt.model.deploy.request.DeploymentStep.ReleaseClaim;
import belt.model.deploy.request.DeploymentStep.ReleasePorts;
import belt.model.deploy.request.DeploymentStep.RemoveFile;
import belt.model.deploy.request.DeploymentStep.RemoveNetwork;
import belt.model.deploy.request.DeploymentStep.RemoveSecret;
import belt.model.deploy.request.DeploymentStep.RemoveService;
import belt.model.deploy.request.DeploymentStep.RenewSecrets;
import belt.model.deploy.request.DeploymentStep.ReplaceNetwork;
import belt.model.deploy.request.DeploymentStep.RerunJob;
import belt.model.deploy.request.DeploymentStep.ReserveClaim;
import belt.model.deploy.request.DeploymentStep.RestartService;
import belt.model.deploy.request.DeploymentStep.SetSecret;
import belt.model.deploy.request.DeploymentStep.SkipUnlessReplaced;
import belt.model.deploy.request.DeploymentStep.StoreReleases;
import belt.model.deploy.request.DeploymentStep.StoreTags;
import belt.model.deploy.request.DeploymentStep.UndoAdoption;
import belt.model.deploy.request.DeploymentStep.UpdateService;
import belt.model.image.ClusterImage;
import belt.model.state.ImageTags;
import belt.model.state.StackReleases;
import belt.store.Action;
import belt.store.Proposer;
import belt.store.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Executes and undoes the steps that change objects. Each call makes at most one transaction for a step, which also stores how far the
/// deployment is. Methods that return false have to wait.
record Steps(
        ObjectWrites objects,
        NodeSessions nodes,
        StateWriter writer,
        DeploymentRequest request,
        StepClock patience) {
    /// During an adoption, a fixed subnet is refused until the node has reported that the old network's route is gone.
    private static final Duration ROUTES_TIMEOUT = Duration.ofSeconds(25);

    private static final Duration NAMING_TIMEOUT = Duration.ofSeconds(30);

    private <T> T read(Function<View, T> look) {
        return objects.store().read(look);
    }

    private Adoption adoption() {
        boolean sawOldContainers =
                request.steps().stream()
                        .anyMatch(step ->
                                step instanceof OrderNode(AdoptionOrder.Prepare(var what))
                                        && !what.containers().isEmpty());
        return new Adoption(objects, nodes, writer, patience, sawOldContainers);
    }

    /// The services that the steps from the current one on create or update.
    List<String> remaining() {
        return request.steps().stream()
                .skip(writer.state().next())
                .flatMap(step -> step.deployed().stream())
                .map(ServiceSpec::name)
                .toList();
    }

    boolean execute(DeploymentStep step) throws InterruptedException {
        List<Action> risk = read(view -> new DataRisks(view, request).before(step));
        if (!risk.isEmpty()) {
            writer.store(writer.state(), risk);
            return true;
        }

        Proposer log = writer.advancing();
        switch (step) {
            case CreateService(var spec) -> objects.create(log, spec);
            case UpdateService(var id, var spec) -> {
                // Somebody may have started it since the deployment began.
                if (request.migrations().contains(spec.name())
                        && read(view -> view.service(id).filter(job -> JobRun.isRunning(view, job)))
                                .isPresent()) {
                    patience.requireTime(spec.name() + " has completed");
                    return false;
                }
                objects.update(log, id, spec);
            }
            case RemoveService(var id) ->
                    ifPresent(read(view -> view.service(id)), _ -> objects.removeService(log, id));
            case ReleasePorts(var id, var ports) -> objects.releasePorts(log, id, ports);
            case RestartService(var id) ->
                    objects.change(log, objects.require(id), ServiceSpec::restarted);
            case RerunJob(var id) ->
                    ifPresent(
                            read(view ->
                                    view.service(id).filter(job -> JobRun.of(view, job).failed())),
                            job -> objects.change(log, job, ServiceSpec::forceUpdated));
            case SkipUnlessReplaced(var before, int steps) ->
                    writer.store(
                            writer.state()
                                    .at(
                                            writer.state().next()
                                                    + 1
                                                    + (before.stream().anyMatch(this::isReplaced)
                                                            ? 0
                                                            : skippable(steps))));
            case KeepCreated _, DeploymentStep.PlaceClaim _ -> writer.advance();
            case Await _ -> throw new IllegalArgumentException("a wait changes no object");
            case CreateNetwork(var spec) -> {
                return createNetwork(log, spec);
            }
            case RemoveNetwork(var id) -> {
                Network network = read(view -> view.network(id)).orElse(null);
                if (network != null) {
                    return patience.removeNetwork(objects, log, network);
                }
                writer.advance();
            }
            case ReplaceNetwork replacement -> {
                return new NetworkReplacement(objects, writer, replacement, patience)
                        .proceed(Set.copyOf(remaining()));
            }
            case CreateFile(var spec) -> objects.files(log).create(spec);
            case RelabelFile(var id, var labels) ->
                    objects.files(log)
                            .relabel(
                                    id,
                                    read(view -> view.file(id))
                                            .map(file -> file.meta().version())
                                            .orElse(0L),
                                    labels);
            case RemoveFile(var id) ->
                    ifPresent(read(view -> view.file(id)), _ -> objects.files(log).remove(id));
            case ReserveClaim claim -> reserve(claim);
            case ReleaseClaim(var volume) ->
                    ifPresent(
                            objects.findUnlistedClaim(volume),
                            claim -> objects.claims(log).remove(volume, claim.meta().version()));
            case ReassignClaims reassignment -> reassign(reassignment);
            case DeploymentStep.ReturnData data -> {
                return new DataReturn(objects, writer, data, patience).proceed();
            }
            case StoreReleases(var releases) -> storeReleases(releases);
            case FinishRelease(var deployment) -> {
                List<Action> actions =
                        read(view -> new Releases(view, request.stack()).finish(deployment, true));
                writer.store(
                        writer.state()
                                .advanced()
                                .withFinishedRelease(actions.isEmpty() ? "" : deployment),
                        actions);
            }
            case StoreTags(var tags) ->
                    writer.store(
                            writer.state().advanced(),
                            read(view -> List.of(storingTags(view, tags))));
            case NameImage(var reference) -> {
                return name(ClusterImage.find(reference).orElseThrow());
            }
            case SetSecret(var name, var value) -> {
                if (objects.services().secrets().hasValue(request.stack(), name, value)) {
                    writer.store(
                            writer.state()
                                    .advanced()
                                    .noting(Report.Line.note(name + " already has this value")));
                } else {
                    objects.setSecret(log, request.stack(), name, value);
                }
            }
            case RemoveSecret(var name) ->
                    ifPresent(
                            read(view -> new StoredSecrets(view, request.stack()).find(name)),
                            _ -> objects.removeSecret(log, request.stack(), name));
            case RenewSecrets(var id, var names) ->
                    ifPresent(
                            read(view ->
                                    view.service(id)
                                            .filter(service ->
                                                    !service.spec().job()
                                                            && new StoredSecrets(
                                                                            view, request.stack())
                                                                    .isBehind(service, names))),
                            service -> objects.renewSecrets(log, service));
            case DeploymentStep.TakeSnapshot(var volumes) -> {
                return new SnapshotTaking(objects.store(), writer, patience).proceed(volumes);
            }
            case BeginAdoption begin -> adoption().begin(begin);
            case OrderNode(var order) -> {
                return adoption().order(order);
            }
            case CommitAdoption commit -> adoption().commit(commit);
            case FinishAdoption _ -> {
                return adoption().finish();
            }
            case UndoAdoption _ -> {
                return adoption().undo(writer.state().advanced());
            }
        }
        return true;
    }

    private boolean name(ClusterImage image) {
        if (nodes.name(image)) {
            writer.advance();
        } else if (patience.exceeds(NAMING_TIMEOUT)) {
            writer.store(
                    writer.state()
                            .advanced()
                            .noting(
                                    Report.Line.warning(
                                            "no manager has image "
                                                    + image.name()
                                                    + ", so the next deployment builds it")));
        } else {
            return false;
        }
        return true;
    }

    /// Without its object, the step is done.
    private <T> void ifPresent(Optional<T> object, Consumer<T> change) {
        object.ifPresentOrElse(change, writer::advance);
    }

    /// An undo relies on every step that creates an object having run.
    private int skippable(int steps) {
        return (int)
                request.steps().stream()
                        .skip(writer.state().next() + 1L)
                        .limit(steps)
                        .takeWhile(step -> step instanceof Await || step instanceof RestartService)
                        .count();
    }

    private boolean isReplaced(ServiceSpec before) {
        return objects.findService(before.name())
                .filter(now -> !ContainerReuse.isSameDefinition(before, now.spec()))
                .isPresent();
    }

    private boolean createNetwork(Proposer log, NetworkSpec spec) {
        try {
            return objects.createNetwork(log, spec);
        } catch (BeltException.InvalidInput e) {
            if (spec.ranges().isEmpty()
                    || !adoption().isUndoable()
                    || patience.exceeds(ROUTES_TIMEOUT)) {
                throw e;
            }
            return false;
        }
    }

    private void reserve(ReserveClaim step) {
        if (read(view -> view.claim(step.volume())).isPresent()) {
            writer.advance();
            return;
        }
        putClaims(
                writer.state().advanced().withClaimed(step.volume()),
                List.of(new ClaimChange(step.volume(), 0, step.node(), null, step.adopt())));
    }

    private void reassign(ReassignClaims step) {
        List<VolumeClaim> claims =
                read(view ->
                        step.volumes().stream()
                                .flatMap(volume -> view.claim(volume).stream())
                                .filter(claim -> claim.node().equals(step.from()))
                                .toList());
        DeploymentState next = writer.state().advanced();
        String to = read(view -> Adoption.hostname(view, step.to()));
        for (VolumeClaim claim : claims) {
            if (claim.moving()) {
                throw new Failed(
                        new Failure(
                                        Failure.Kind.VOLUME_MOVING,
                                        "volume "
                                                + claim.volume()
                                                + " is being moved by another command")
                                .withRemedy(
                                        "belt volume move --no-copy " + claim.volume() + " " + to));
            }
            next =
                    next.noting(
                            Report.Line.note(
                                    "volume %s is now claimed on %s, without the data from %s"
                                            .formatted(claim.volume(), to, claim.hostname())));
        }
        putClaims(
                next,
                claims.stream()
                        .map(claim ->
                                new ClaimChange(
                                        claim.volume(),
                                        claim.meta().version(),
                                        step.to(),
                                        null,
                                        true))
                        .toList());
    }

    private void putClaims(DeploymentState next, List<ClaimChange> changes) {
        try {
            objects.claims(writer.storing(next)).put(changes);
        } catch (BeltException.Conflict e) {
            // Unless a claim has just changed, a restore or a move has reserved it.
            boolean changed =
                    read(view ->
                            changes.stream()
                                    .anyMatch(each ->
                                            view.claim(each.volume())
                                                            .map(claim -> claim.meta().version())
                                                            .orElse(0L)
                                                    != each.version()));
            throw changed
                    ? new StateWriter.Stale()
                    : new Failed(
                            Failure.of(e)
                                    .withKind(Failure.Kind.VOLUME_MOVING)
                                    .withRemedy("belt op ls"));
        }
    }

    /// Without room, keeping the older releases would make a rollback skip one.
    private void storeReleases(@Nullable StackReleases sent) {
        StackReleases next =
                sent == null
                        ? null
                        : read(view ->
                                new Releases(view, request.stack())
                                        .logged(sent, request.id(), writer.state().header()));
        boolean fits =
                next == null || read(view -> new Releases(view, request.stack()).hasRoomFor(next));
        DeploymentState state = writer.state().advanced();
        writer.store(
                fits
                        ? state
                        : state.noting(
                                Report.Line.warning(
                                        "this deployment of stack "
                                                + request.stack()
                                                + " cannot be rolled back: the cluster has no room for its releases")),
                read(view -> {
                    var releases = new Releases(view, request.stack());
                    var actions = new ArrayList<>(releases.recordUnfinished(request.id()));
                    if (next == null) {
                        actions.addAll(new ValueHistories(view).forgetting(request.stack()));
                    }
                    actions.addAll(
                            releases.replace(
                                    fits
                                            ? Optional.ofNullable(next)
                                            : releases.find().flatMap(StackReleases::expired)));
                    return actions;
                }));
    }

    private static Action storingTags(View view, List<ImageTags.Entry> entries) {
        Optional<StoredResource> stored = view.resource(ImageTags.KIND, ImageTags.NAME);
        ImageTags tags = stored.map(ImageTags.KIND::decode).orElse(ImageTags.NONE);
        for (ImageTags.Entry entry : entries) {
            tags = tags.with(entry);
        }
        return new Action.PutResource(
                ImageTags.KIND.encode(ImageTags.NAME, tags),
                stored.map(each -> each.meta().version()).orElse(0L));
    }

    /// Takes the next step back after a failure: an adoption as a whole, a network that is being replaced, and then the objects that were
    /// created since the last step that {@link DeploymentStep#keepsCreated keeps} them.
    ///
    /// @return empty if nothing is left to do
    Optional<Boolean> undo(Failure failure) throws InterruptedException {
        DeploymentState state = writer.state();
        if (adoption().isUndoable()) {
            // The usual remedy names a service that no longer exists.
            boolean didNotRun =
                    failure.kind() == Failure.Kind.DOES_NOT_RUN
                            || failure.kind() == Failure.Kind.TIMED_OUT;
            return Optional.of(
                    adoption()
                            .undo(
                                    state.at(0)
                                            .failing(
                                                    didNotRun
                                                            ? failure.withKind(
                                                                            Failure.Kind
                                                                                    .DOES_NOT_RUN)
                                                                    .withRemedy(
                                                                            "belt compose config")
                                                            : failure)));
        }
        if (state.next() == 0 || state.next() >= request.steps().size()) {
            return Optional.empty();
        }
        for (DeploymentStep step : request.steps().subList(0, state.next() + 1)) {
            if (step instanceof DeploymentStep.ReturnData data) {
                Optional<Boolean> settled =
                        new DataReturn(objects, writer, data, patience).undo(failure);
                if (settled.isPresent()) {
                    return settled;
                }
            }
        }
        DeploymentStep current = request.steps().get(state.next());
        if (current instanceof ReplaceNetwork step
                && objects.findNetwork(step.interim().name()).isPresent()) {
            String restored =
                    "the services of network " + step.spec().name() + " have been started again";
            return Optional.of(
                    new NetworkReplacement(objects, writer, step, patience)
                            .restore(state.failing(failure.leaving(restored))));
        }
        // Dependents must not start without the dependency that has failed.
        if ((failure.isStop() || !(current instanceof Await))
                && NetworkReplacement.startOne(objects, writer, _ -> true)) {
            return Optional.of(true);
        }
        for (int index = state.next() - 1;
                !failure.isStop() && index >= 0 && !request.steps().get(index + 1).keepsCreated();
                index--) {
            DeploymentStep step = request.steps().get(index);
            if (remove(
                    step,
                    writer.storing(
                            state.at(index)
                                    .failing(
                                            failure.leaving(
                                                    "the objects that this command created have been removed"))))) {
                return Optional.of(true);
            }
        }
        return Optional.empty();
    }

    /// @return whether the step had created an object
    private boolean remove(DeploymentStep step, Proposer log) {
        Optional<Runnable> removal =
                switch (step) {
                    case CreateService(var spec) ->
                            objects.findService(spec.name())
                                    .map(service -> () -> objects.removeService(log, service.id()));
                    case CreateNetwork(var spec) ->
                            objects.findNetwork(spec.name())
                                    .map(network ->
                                            () -> objects.removeNetwork(log, network, true));
                    case CreateFile(var spec) ->
                            read(view -> view.fileByName(spec.kind(), spec.name()))
                                    .map(file -> () -> objects.files(log).remove(file.id()));
                    case ReserveClaim claim
                            when writer.state().traces().claimed().contains(claim.volume()) ->
                            objects.findUnlistedClaim(claim.volume())
                                    .map(stored ->
                                            () ->
                                                    objects.claims(log)
                                                            .remove(
                                                                    stored.volume(),
                                                                    stored.meta().version()));
                    default -> Optional.empty();
                };
        removal.ifPresent(Runnable::run);
        return removal.isPresent();
    }

    /// What remains when {@link #undo} fails too.
    String leftAfter(Failure problem) {
        if (adoption().isUndoable()) {
            return "the adoption of %s is unfinished: %s. Run this command again to resume it, or belt compose down to return to the old containers"
                    .formatted(request.stack(), problem.message());
        }
        return (writer.state().traces().stopped().isEmpty()
                        ? "the stack remains partially deployed: "
                        : "services may remain stopped until the next deployment: ")
                + problem.message();
    }
}
