package belt.control.ops;

import belt.control.problem.ControlProblem;
import belt.core.BeltException;
import belt.core.ByteSize;
import belt.core.Bytes;
import belt.core.RandomId;
import belt.model.Cluster;
import belt.model.FileSpec;
import belt.model.Meta;
import belt.model.ResourceChange;
import belt.model.Service;
import belt.model.StoredFile;
import belt.model.state.SecretForm;
import belt.pki.storage.DataKey;
import belt.store.Action;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.SystemState;
import belt.store.TxResult;
import belt.store.View;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Requested changes of secrets and configs; only on the leader. Their content leaves this class encrypted.
public final class FileOps {
    private final Store store;
    private final Commit commit;
    private final ResourceOps resources;
    private final ByteSize capacity;
    private final SecureRandom random = new SecureRandom();

    public FileOps(Store store, Proposer proposer) {
        this(store, proposer, Runtime.getRuntime().maxMemory());
    }

    /// Secrets and configs may use an eighth of the heap, because writing a snapshot takes several copies of them.
    FileOps(Store store, Proposer proposer, long heapBytes) {
        this.capacity = new ByteSize(heapBytes / 8);
        this.store = store;
        this.resources = new ResourceOps(store, proposer);
        this.commit = new Commit(proposer, store);
    }

    /// Stores a secret or config.
    ///
    /// @return its id
    /// @throws belt.core.BeltException.Conflict if the name is taken
    /// @throws belt.core.BeltException.InvalidInput if it does not fit
    public String create(FileSpec spec) {
        if (SecretForm.find(spec.kind(), spec.name(), spec.labels()).isPresent()) {
            throw new BeltException.InvalidInput(
                    ControlProblem.INVALID_SPEC,
                    "secret "
                            + spec.name()
                            + " cannot be created: its name or labels are reserved for belt");
        }
        String id = RandomId.next();
        while (true) {
            Cluster cluster = store.read(view -> clusterFor(view, spec));
            boolean keyless = cluster.dataKey().reveal().isEmpty();
            DataKey key = keyless ? DataKey.create(random) : DataKey.of(cluster.dataKey());
            var file =
                    new StoredFile(
                            spec.kind(),
                            id,
                            Meta.NEW,
                            spec.name(),
                            spec.labels(),
                            spec.template(),
                            key.seal(spec.content(), id, random));
            var actions = new ArrayList<Action>();
            if (keyless) {
                actions.add(
                        new Action.PutCluster(
                                cluster.withDataKey(key.text()), cluster.meta().version()));
            }
            actions.add(new Action.PutFile(file, 0));
            actions.addAll(store.read(view -> new PreviewChecks(view).admit(spec)));
            if (commit.of(actions.toArray(Action[]::new)) instanceof TxResult.Committed) {
                return id;
            }
            // the name was taken in the meantime, which the next check reports, or the cluster got
            // its key
        }
    }

    private Cluster clusterFor(View view, FileSpec spec) {
        if (view.fileByName(spec.kind(), spec.name()).isPresent()) {
            throw SwarmTexts.fileNameTaken(spec.kind(), spec.name());
        }
        long free =
                capacity.bytes()
                        - view.files().stream().mapToLong(file -> file.sealed().length()).sum();
        if (spec.content().length() > free) {
            throw SwarmTexts.filesTooLarge(spec, new ByteSize(Math.max(0, free)), capacity);
        }
        return Optional.ofNullable(view.cluster()).orElseThrow(SwarmTexts::noCluster);
    }

    /// Replaces the labels; nothing else of a secret or config ever changes.
    ///
    /// @param version the version that the caller saw
    public void relabel(String id, long version, Map<String, String> labels) {
        StoredFile file =
                store.read(view -> view.file(id)).orElseThrow(() -> SwarmTexts.fileNotFound(id));
        var actions =
                new ArrayList<>(
                        store.read(view -> new PreviewChecks(view).admitRelabeling(file, labels)));
        actions.addFirst(new Action.PutFile(file.withLabels(labels), version));
        if (file.meta().version() != version
                || commit.of(actions.toArray(Action[]::new)) instanceof TxResult.Conflict) {
            throw SwarmTexts.outOfSequence();
        }
    }

    /// Removes a secret or config that no service refers to.
    ///
    /// @throws belt.core.BeltException.InvalidInput if one does; the message names it
    public void remove(String id) {
        StoredFile file =
                store.read(view -> SystemState.findFile(view, id))
                        .orElseThrow(() -> SwarmTexts.fileNotFound(id));
        Optional<SecretForm> form = SecretForm.find(file);
        if (form.isPresent()) {
            resources.apply(
                    ResourceChange.remove(
                            form.get().type(),
                            form.get().resourceName(file),
                            file.meta().version()));
            return;
        }
        List<String> routed = store.read(view -> RouteChecks.usersOf(view, file));
        if (!routed.isEmpty()) {
            throw SwarmTexts.fileInUse(file, routed);
        }
        while (commit.of(new Action.RemoveFile(id)) instanceof TxResult.Conflict) {
            List<String> users =
                    store.read(view ->
                            view.usersOf(id).stream()
                                    .map(Service::spec)
                                    .map(spec -> spec.name())
                                    .sorted()
                                    .toList());
            if (!users.isEmpty()) {
                throw SwarmTexts.fileInUse(file, users);
            }
        }
    }

    /// The decrypted content of a secret or config.
    public Bytes content(StoredFile file) {
        Cluster cluster =
                store.read(view -> Optional.ofNullable(view.cluster()))
                        .orElseThrow(SwarmTexts::noCluster);
        return DataKey.of(cluster.dataKey()).open(file.sealed(), file.id());
    }
}
