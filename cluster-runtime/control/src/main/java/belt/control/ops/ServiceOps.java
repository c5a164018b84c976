package belt.control.ops;

import belt.control.orchestrator.SpecRules;
import belt.control.secret.StoredSecrets;
import belt.control.secret.ValueHistories;
import belt.control.update.UpdateTexts;
import belt.core.RandomId;
import belt.core.Secret;
import belt.model.ContainerFeatures;
import belt.model.Meta;
import belt.model.Node;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.UpdateStatus;
import belt.model.setting.RunState;
import belt.store.Action;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.TxResult;
import belt.store.View;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Requested changes of services; only on the leader. The content of a spec is validated before; these rules need the
/// cluster's state.
public final class ServiceOps {
    private static final int MAX_ATTEMPTS = 10;

    private final Store store;
    private final Commit commit;
    private final PortChoice ports;
    private final TaskCapacity capacity;
    private final InstantSource clock;

    /// Held while a service with routes or stored secrets is stored, or such a secret is removed: the log does not know their conflicts.
    private final Object conflicts;

    /// With the capacity of this process.
    public ServiceOps(Store store, Proposer proposer, PortChoice ports, InstantSource clock) {
        this(store, proposer, ports, TaskCapacity.ofThisHeap(), clock);
    }

    ServiceOps(
            Store store,
            Proposer proposer,
            PortChoice ports,
            TaskCapacity capacity,
            InstantSource clock) {
        this(store, proposer, ports, capacity, clock, new Object());
    }

    private ServiceOps(
            Store store,
            Proposer proposer,
            PortChoice ports,
            TaskCapacity capacity,
            InstantSource clock,
            Object conflicts) {
        this.conflicts = conflicts;
        this.capacity = capacity;
        this.clock = clock;
        this.store = store;
        this.commit = new Commit(proposer, store);
        this.ports = ports;
    }

    /// The same operations for a proposer that adds to their transactions.
    public ServiceOps through(Proposer other) {
        return new ServiceOps(store, other, ports, capacity, clock, conflicts);
    }

    /// With the same proposer.
    public StoredSecretOps secrets() {
        return new StoredSecretOps(store, commit, conflicts);
    }

    /// @throws belt.core.BeltException.InvalidInput if the cluster cannot hold the service's tasks
    public void requireCapacity(ServiceSpec spec) {
        store.read(view -> {
            capacity.check(view, spec);
            return spec;
        });
    }

    /// Creates a service.
    ///
    /// @throws belt.core.BeltException.Conflict if the name is taken
    public ServiceId create(ServiceSpec sent) {
        SpecRules.check(sent);
        ServiceSpec spec = store.read(view -> NetworkReferences.resolve(view, sent.bounded()));
        var id = new ServiceId(RandomId.next());
        Service service =
                store.read(view -> {
                    if (view.serviceByName(spec.name()).isPresent()) {
                        throw SwarmTexts.nameTaken(spec.name());
                    }
                    checkReferences(view, id, spec);
                    return fitting(
                            view,
                            new Service(
                                    id,
                                    Meta.NEW,
                                    spec,
                                    0,
                                    null,
                                    0,
                                    ports.choose(view, id, spec),
                                    null,
                                    0));
                });
        if (!isStored(service, 0, false)) {
            throw SwarmTexts.nameTaken(spec.name());
        }
        return id;
    }

    /// Replaces a service's spec.
    ///
    /// @param version the version that the caller saw
    /// @throws belt.core.BeltException.Conflict if it was changed in the meantime
    public void update(ServiceId id, long version, ServiceSpec sent) {
        SpecRules.check(sent);
        ServiceSpec spec = store.read(view -> NetworkReferences.resolve(view, sent.bounded()));
        change(
                id,
                version,
                true,
                (view, before) -> {
                    if (!before.spec().name().equals(spec.name())) {
                        throw SwarmTexts.unsupported("renaming services is not supported");
                    }
                    if (before.spec().mode().getClass() != spec.mode().getClass()) {
                        throw SwarmTexts.unsupported("service mode change is not allowed");
                    }

                    checkReferences(view, id, spec);
                    return fitting(
                            view,
                            changed(
                                            before,
                                            spec.withImageOf(before.spec())
                                                    .withRestartOf(before.spec())
                                                    .keepingRotationsOf(before.spec()))
                                    .withPorts(ports.choose(view, id, spec)));
                });
    }

    /// Changes a service that the caller has read at this version. The control loops write the update status to the
    /// same object, which is no conflict as long as the spec is still the one that the caller has read.
    ///
    /// @param releasesClaims false for a rollback, which restores an older spec while the data stays where it is
    private void change(
            ServiceId id,
            long version,
            boolean releasesClaims,
            BiFunction<View, Service, Service> edit) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            boolean stored =
                    store.read(
                                    view -> {
                                        Service before =
                                                view.service(id)
                                                        .orElseThrow(() ->
                                                                SwarmTexts.serviceNotFound(
                                                                        id.value()));
                                        long now = before.meta().version();
                                        if (version < before.specVersion() || version > now) {
                                            throw SwarmTexts.outOfSequence();
                                        }
                                        return new Edited(edit.apply(view, before), now);
                                    })
                            .isStoredBy(this, releasesClaims);
            if (stored) {
                return;
            }
        }
        throw SwarmTexts.outOfSequence();
    }

    /// @param version the version that it was made from
    private record Edited(Service after, long version) {
        boolean isStoredBy(ServiceOps ops, boolean releasesClaims) {
            return ops.isStored(after, version, releasesClaims);
        }
    }

    /// Every change of a job starts a new run, without a rolling update; of one with a schedule only a forced update does.
    private static Service changed(Service before, ServiceSpec sent) {
        ServiceSpec spec = sent.withRunState(sent.runState().after(before.spec().runState()));
        Service after = withSpec(before, spec);
        boolean forced = spec.task().forceUpdate() > before.spec().task().forceUpdate();
        return spec.mode().isJob() && !spec.stopped() && (forced || spec.schedule().isEmpty())
                ? after.withNextRun()
                : after;
    }

    /// A service with a new spec, for which a new update starts. The same spec again, with other credentials or not,
    /// resumes a paused update, and does not affect a running one: both keep the spec to roll back to. Else it becomes the previous
    /// spec too, which clients compare with the current one to see whether anything changed.
    private static Service withSpec(Service before, ServiceSpec spec) {
        if (!before.spec().asksForTheSameAs(spec)) {
            return before.withSpec(spec).withUpdateStatus(null);
        }
        Service same = before.withRegistryAuth(spec.registryAuth());
        UpdateStatus status = before.updateStatus();
        if (isUnderWay(status)) {
            return same;
        }
        boolean paused = status != null && status.state() == UpdateStatus.State.PAUSED;
        if (status != null && status.isRotation()) {
            return same.withUpdateStatus(UpdateTexts.rotating(status.startedAt()));
        }
        return (paused ? same : same.withSpec(same.spec())).withUpdateStatus(null);
    }

    private static boolean isUnderWay(@Nullable UpdateStatus status) {
        return status != null
                && (status.state() == UpdateStatus.State.UPDATING
                        || status.state() == UpdateStatus.State.ROLLBACK_STARTED);
    }

    /// Replaces a service's tasks, so that they get the current values of their stored secrets. Its previous spec is not affected.
    ///
    /// @param version the version that the caller saw
    public void renewSecrets(ServiceId id, long version) {
        change(
                id,
                version,
                false,
                (_, before) ->
                        before.withSameSpec(before.spec().forceUpdated())
                                .withUpdateStatus(UpdateTexts.rotating(clock.instant())));
    }

    /// Replaces a service's registry login. Its tasks, its update and its previous spec are not affected.
    ///
    /// @param version the version that the caller saw
    public void storeLogin(ServiceId id, long version, Secret login) {
        change(id, version, false, (_, before) -> before.withRegistryAuth(login));
    }

    /// Restores the previous spec.
    ///
    /// @param version the version that the caller saw
    public void rollback(ServiceId id, long version) {
        change(
                id,
                version,
                false,
                (view, before) -> {
                    ServiceSpec previous = before.previousSpec();
                    if (previous == null) {
                        throw SwarmTexts.noPreviousSpec(id.value());
                    }
                    checkReferences(view, id, previous);
                    return fitting(
                            view,
                            changed(before, previous.restoredOver(before.spec()))
                                    .withUpdateStatus(
                                            previous.mode().isJob()
                                                    ? null
                                                    : UpdateTexts.requested(clock.instant()))
                                    .withPorts(ports.choose(view, id, previous)));
                });
    }

    /// @return false if the name was taken, or the version has changed in the meantime
    /// @throws belt.core.BeltException if a secret, config or network was removed in the meantime
    private boolean isStored(Service service, long version, boolean releasesClaims) {
        if (!service.spec().hasRoutes()
                && store.read(view -> StoredSecrets.usedBy(view, service.spec())).isEmpty()) {
            return isCommitted(service, version, releasesClaims);
        }
        synchronized (conflicts) {
            store.read(view -> {
                RouteChecks.check(view, service.id(), service.spec());
                StoredSecrets.check(view, service.spec());
                return true;
            });
            return isCommitted(service, version, releasesClaims);
        }
    }

    private boolean isCommitted(Service service, long version, boolean releasesClaims) {
        String stack = service.spec().project();
        boolean stored;
        long preview;
        do {
            preview = previewVersion(stack);
            stored =
                    commit.of(store.read(view -> storing(view, service, version, releasesClaims)))
                            instanceof TxResult.Committed;
        } while (!stored && preview != previewVersion(stack));
        if (!stored) {
            store.read(view -> {
                checkReferences(view, service.id(), service.spec());
                return true;
            });
        }
        return stored;
    }

    private long previewVersion(String stack) {
        return store.read(view -> new PreviewChecks(view).version(stack));
    }

    private Service fitting(View view, Service service) {
        capacity.check(view, service.spec());
        return service;
    }

    private static void checkReferences(View view, ServiceId id, ServiceSpec spec) {
        FileReferences.check(view, spec);
        StoredSecrets.check(view, spec);
        NetworkReferences.check(view, id, spec);
        RouteChecks.check(view, id, spec);
        var features = new ArrayList<>(ContainerFeatures.CURRENT.requiredBy(spec.container()));
        if (spec.stopped()) {
            features.add(RunState.FEATURE);
        }
        for (String feature : features) {
            for (Node manager : view.managers()) {
                if (!manager.description().features().contains(feature)) {
                    throw SwarmTexts.managerTooOld("service", "the setting " + feature, manager);
                }
            }
        }
    }

    /// The transaction that stores the service unless something that it refers to was removed since it was checked.
    private Action[] storing(View view, Service service, long version, boolean releasesClaims) {
        var actions = new ArrayList<Action>();
        actions.add(new Action.PutService(service, version));
        List<String> files = FileReferences.ids(service.spec());
        if (!files.isEmpty()) {
            actions.add(new Action.RequireFiles(files));
        }
        List<String> networks = NetworkReferences.ids(service.spec());
        if (!networks.isEmpty()) {
            actions.add(new Action.RequireNetworks(networks));
        }
        actions.addAll(new PreviewChecks(view).admit(service, clock.instant()));
        actions.addAll(PortUses.record(view, service));
        actions.addAll(new ValueHistories(view).noting(service));
        actions.addAll(ServiceClaims.created(view, service));
        List<Action.RemoveClaim> released =
                releasesClaims ? ServiceClaims.released(view, service) : List.of();
        ServiceClaims.requireSingleWriter(view, service, released);
        actions.addAll(released);
        return actions.toArray(Action[]::new);
    }

    /// Removes a service; its tasks stop soon after.
    public void remove(ServiceId id) {
        Service service =
                store.read(view -> view.service(id))
                        .orElseThrow(() -> SwarmTexts.serviceNotFound(id.value()));
        String stack = service.spec().project();
        long preview;
        do {
            preview = previewVersion(stack);
        } while (commit.of(store.read(view -> removing(view, service))) instanceof TxResult.Conflict
                && preview != previewVersion(stack));
    }

    private Action[] removing(View view, Service service) {
        var actions = new ArrayList<Action>(List.of(new Action.RemoveService(service.id())));
        actions.addAll(RepositoryRequests.removedWith(view, service.id()));
        actions.addAll(new PreviewChecks(view).removing(service, clock.instant()));
        return actions.toArray(Action[]::new);
    }

    /// Deletes the records of tasks that are stopping, without waiting for them to end.
    public void deleteTasks(List<Long> numbers) {
        commit.of(new Action.RemoveTasks(numbers));
    }
}
