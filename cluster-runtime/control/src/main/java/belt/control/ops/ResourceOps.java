package belt.control.ops;

import belt.control.problem.ControlProblem;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.RandomId;
import belt.model.Cluster;
import belt.model.Edit;
import belt.model.Meta;
import belt.model.Node;
import belt.model.ResourceChange;
import belt.model.ResourceType;
import belt.model.StoredResource;
import belt.model.TypedResource;
import belt.model.dns.DnsSettings;
import belt.model.kernel.KernelSettings;
import belt.model.state.GroupPolicy;
import belt.model.state.Maintenance;
import belt.model.state.ProxySettings;
import belt.model.state.SecretForm;
import belt.pki.storage.DataKey;
import belt.store.Action;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.TxResult;
import belt.store.View;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Writes belt's own state on the leader.
public final class ResourceOps {
    private final Store store;
    private final Commit commit;
    private final SecureRandom random = new SecureRandom();

    public ResourceOps(Store store, Proposer proposer) {
        this.store = store;
        this.commit = new Commit(proposer);
    }

    public <T extends Record> List<TypedResource<T>> list(ResourceType<T> type) {
        return store.read(view -> List.copyOf(view.resources(type))).stream()
                .map(type::typed)
                .toList();
    }

    public <T extends Record> Optional<TypedResource<T>> find(ResourceType<T> type, String name) {
        return store.read(view -> view.resource(type, name)).map(type::typed);
    }

    /// The decrypted secret content.
    public Bytes secret(StoredResource resource) {
        return DataKey.of(store.read(ResourceOps::cluster).dataKey())
                .open(resource.sealed(), resource.secretId());
    }

    /// @throws BeltException.Conflict if the resource does not have the expected version
    public void apply(ResourceChange change) {
        if (tryApply(List.of(change)).isEmpty()) {
            throw SwarmTexts.outOfSequence();
        }
    }

    /// Applies all changes or none.
    ///
    /// @return the new version; empty if a resource does not have the expected version
    public OptionalLong tryApply(List<ResourceChange> changes) {
        while (true) {

            Optional<List<Action>> actions = store.read(view -> transaction(view, changes));
            if (actions.isEmpty()) {
                return OptionalLong.empty();
            }
            if (commit.of(actions.get().toArray(Action[]::new))
                    instanceof TxResult.Committed(long version)) {
                return OptionalLong.of(version);
            }
        }
    }

    private Optional<List<Action>> transaction(View view, List<ResourceChange> changes) {
        if (changes.stream()
                .anyMatch(each ->
                        view.resource(each.type(), each.name())
                                        .map(stored -> stored.meta().version())
                                        .orElse(0L)
                                != each.expectedVersion())) {
            return Optional.empty();
        }
        Cluster cluster = cluster(view);
        boolean keyless = cluster.dataKey().reveal().isEmpty();
        DataKey key = keyless ? DataKey.create(random) : DataKey.of(cluster.dataKey());
        boolean storesKey = keyless && changes.stream().anyMatch(each -> each.secret() != null);
        var actions = new ArrayList<Action>();
        if (storesKey || changes.stream().anyMatch(each -> each.type().equals(GroupPolicy.KIND))) {
            actions.add(
                    new Action.PutCluster(
                            cluster.withDataKey(key.text()), cluster.meta().version()));
        }
        for (ResourceChange change : changes) {
            Bytes payload = change.payload();
            if (payload != null) {
                requireSupport(view, change);
                actions.add(put(view, change, payload, key));
            } else {
                view.resource(change.type(), change.name())
                        .ifPresent(stored -> actions.add(remove(view, change.type(), stored)));
            }
        }

        for (ResourceChange change : changes) {
            findHistoryKind(view, change)
                    .flatMap(kind -> Commit.historyEntry(new Edit.OfLarge(kind, change.name())))
                    .ifPresent(actions::add);
            RepositoryRequests.findDownload(change)
                    .flatMap(Commit::historyEntry)
                    .ifPresent(actions::add);
        }
        return Optional.of(actions);
    }

    /// An older manager would serve the application again as soon as it leads.
    private static void requireSupport(View view, ResourceChange change) {
        if (!change.type().equals(Maintenance.KIND)) {
            return;
        }
        for (Node manager : view.managers()) {
            if (!manager.description().features().contains(Maintenance.FEATURE)) {
                throw new BeltException.InvalidInput(
                        ControlProblem.MANAGER_TOO_OLD,
                        "manager "
                                + manager.description().hostname()
                                + " is too old for maintenance pages: run belt upgrade first");
            }
        }
    }

    private static Optional<String> findHistoryKind(View view, ResourceChange change) {
        if (change.type().equals(Maintenance.KIND)) {
            return Optional.of(
                    change.payload() == null ? Edit.MAINTENANCE_OFF : Edit.MAINTENANCE_ON);
        }
        return isSettingsEdit(view, change) ? Optional.of(Edit.SETTINGS) : Optional.empty();
    }

    private static boolean isSettingsEdit(View view, ResourceChange change) {
        return List.of(DnsSettings.KIND, KernelSettings.KIND, ProxySettings.KIND)
                        .contains(change.type())
                && (change.secret() != null
                        || !view.resource(change.type(), change.name())
                                .map(StoredResource::payload)
                                .equals(Optional.ofNullable(change.payload())));
    }

    private Action put(View view, ResourceChange change, Bytes payload, DataKey key) {
        Optional<StoredResource> stored = view.resource(change.type(), change.name());
        String id = stored.map(StoredResource::secretId).orElse("");
        Bytes sealed = stored.map(StoredResource::sealed).orElse(Bytes.empty());
        Bytes secret = change.secret();
        if (secret != null) {
            id = id.isEmpty() ? RandomId.next() : id;
            sealed = key.seal(secret, id, random);
        }
        var resource =
                new StoredResource(
                        change.type().name(), change.name(), Meta.NEW, payload, id, sealed);
        return new Action.PutResource(resource, change.expectedVersion());
    }

    private static Action remove(View view, ResourceType<?> type, StoredResource stored) {
        List<String> users =
                view.usersOf(stored.secretId()).stream()
                        .map(service -> service.spec().name())
                        .sorted()
                        .toList();
        if (!users.isEmpty()) {
            throw SwarmTexts.fileInUse(SecretForm.find(type).orElseThrow().toSecret(stored), users);
        }
        return new Action.RemoveResource(stored.kind(), stored.name(), stored.meta().version());
    }

    private static Cluster cluster(View view) {
        return Optional.ofNullable(view.cluster()).orElseThrow(SwarmTexts::noCluster);
    }
}
