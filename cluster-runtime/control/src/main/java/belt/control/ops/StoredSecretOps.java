package belt.control.ops;

import belt.control.problem.ControlProblem;
import belt.control.secret.StoredSecrets;
import belt.control.secret.ValueHistories;
import belt.core.BeltException;
import belt.core.ByteSize;
import belt.core.Bytes;
import belt.core.RandomId;
import belt.core.Secret;
import belt.model.Cluster;
import belt.model.Edit;
import belt.model.Node;
import belt.model.SecretReferences;
import belt.model.StoredResource;
import belt.model.state.StoredSecret;
import belt.pki.storage.DataKey;
import belt.store.Action;
import belt.store.ChangeAuthor;
import belt.store.Store;
import belt.store.TxResult;
import belt.store.View;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Sets and removes stored secrets; only on the leader.
public final class StoredSecretOps {
    private static final long MAX_TOTAL_BYTES = 16 << 20;

    private final Store store;
    private final Commit commit;
    private final Object references;
    private final SecureRandom random = new SecureRandom();

    /// @param references held while a service that uses a stored secret is written
    StoredSecretOps(Store store, Commit commit, Object references) {
        this.store = store;
        this.commit = commit;
        this.references = references;
    }

    public boolean hasValue(String project, String name, Secret value) {
        return store.read(view -> {
            var secrets = new StoredSecrets(view, project);
            return secrets.find(name).map(secrets::value).filter(value::equals).isPresent();
        });
    }

    /// @return false if another write came first
    public boolean set(String project, String name, Secret value) {
        return isCommitted(project, name, view -> setting(view, project, name, value));
    }

    private List<Action> setting(View view, String project, String name, Secret value) {
        Bytes content = Bytes.of(value.reveal().getBytes(StandardCharsets.UTF_8));
        requireSupport(view, name, content.length());
        Cluster cluster = Optional.ofNullable(view.cluster()).orElseThrow(SwarmTexts::noCluster);
        boolean keyless = cluster.dataKey().reveal().isEmpty();
        DataKey key = keyless ? DataKey.create(random) : DataKey.of(cluster.dataKey());
        Optional<StoredResource> stored = new StoredSecrets(view, project).find(name);
        var secret =
                new StoredSecret(
                        project,
                        name,
                        stored.map(StoredSecret.KIND::decode).map(StoredSecret::version).orElse(0L)
                                + 1,
                        ChangeAuthor.current().map(ChangeAuthor::name).orElse(""));
        String id = stored.map(StoredResource::secretId).orElseGet(RandomId::next);
        var actions = new ArrayList<Action>();
        if (keyless) {
            actions.add(
                    new Action.PutCluster(
                            cluster.withDataKey(key.text()), cluster.meta().version()));
        }
        actions.add(
                new Action.PutResource(
                        StoredSecret.KIND
                                .encode(StoredSecret.resourceName(project, name), secret)
                                .withSecret(id, key.seal(content, id, random)),
                        stored.map(each -> each.meta().version()).orElse(0L)));
        actions.addAll(new ValueHistories(view).noting(secret, value, key));
        actions.addAll(new PreviewChecks(view).admitStoredSecret(project, name));
        return actions;
    }

    /// An older leader would pass the references in a file on as they are.
    private static void requireSupport(View view, String name, int bytes) {
        for (Node manager : view.managers()) {
            if (!manager.description().features().contains(SecretReferences.FEATURE)) {
                throw new BeltException.InvalidInput(
                        ControlProblem.MANAGER_TOO_OLD,
                        "manager "
                                + manager.description().hostname()
                                + " is too old for stored secrets: run belt upgrade first");
            }
        }
        long used =
                view.resources(StoredSecret.KIND).stream()
                        .mapToLong(each -> each.sealed().length())
                        .sum();
        if (used + bytes > MAX_TOTAL_BYTES) {
            throw new BeltException.InvalidInput(
                    ControlProblem.FILES_TOO_LARGE,
                    "%s does not fit: the stored secrets of all projects may have %s"
                            .formatted(name, new ByteSize(MAX_TOTAL_BYTES)));
        }
    }

    /// @return false if another write came first
    /// @throws BeltException.Conflict if a service uses it
    public boolean remove(String project, String name) {
        synchronized (references) {
            return isCommitted(
                    project, name, view -> removing(new StoredSecrets(view, project), name));
        }
    }

    private static List<Action> removing(StoredSecrets secrets, String name) {
        StoredResource stored = secrets.require(name);
        List<String> users =
                secrets.users(name).stream()
                        .map(service -> service.spec().name())
                        .sorted()
                        .toList();
        if (!users.isEmpty()) {
            throw new BeltException.Conflict(
                    ControlProblem.FILE_IN_USE,
                    "the stored secret " + name + " is used by " + String.join(", ", users));
        }
        return List.of(
                new Action.RemoveResource(stored.kind(), stored.name(), stored.meta().version()));
    }

    private boolean isCommitted(String project, String name, Function<View, List<Action>> change) {
        var actions = new ArrayList<>(store.read(change));
        Commit.historyEntry(
                        new Edit.OfLarge(
                                Edit.STORED_SECRET, StoredSecret.resourceName(project, name)))
                .ifPresent(actions::add);
        return commit.of(actions.toArray(Action[]::new)) instanceof TxResult.Committed;
    }
}
