package belt.control.ops;

import belt.core.Bytes;
import belt.model.Cluster;
import belt.model.StoredFile;
import belt.model.StoredResource;
import belt.pki.storage.DataKey;
import belt.store.Action;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.TxResult;
import belt.store.View;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Rotates the key that encrypts secrets, configs and resources; only on the leader. Earlier keys stay in the ring, so neither a crash
/// nor a concurrent write can make content unreadable.
public final class DataKeyOps {
    private static final Logger LOG = LoggerFactory.getLogger(DataKeyOps.class);

    private final Store store;
    private final Commit commit;
    private final SecureRandom random = new SecureRandom();

    public DataKeyOps(Store store, Proposer proposer) {
        this.store = store;
        this.commit = new Commit(proposer);
    }

    public void rotate() {
        addKey();
        for (StoredFile listed : store.read(view -> List.copyOf(view.files()))) {
            commitLatest(view ->
                    view.file(listed.id())
                            .map(file ->
                                    new Action.ResealFile(
                                            file.id(),
                                            file.meta().version(),
                                            reseal(view, file.sealed(), file.id()))));
        }
        for (StoredResource listed : store.read(View::sealedResources)) {
            commitLatest(view ->
                    view.sealedResources().stream()
                            .filter(each -> each.secretId().equals(listed.secretId()))
                            .findFirst()
                            .map(each ->
                                    new Action.ResealResource(
                                            each.kind(),
                                            each.name(),
                                            each.meta().version(),
                                            reseal(view, each.sealed(), each.secretId()))));
        }
        LOG.info("data encryption key rotated");
    }

    private void addKey() {

        commitLatest(view -> {
            Cluster cluster = cluster(view);
            DataKey key = DataKey.create(random);
            DataKey ring =
                    cluster.dataKey().reveal().isEmpty()
                            ? key
                            : key.withFallback(DataKey.of(cluster.dataKey()));
            return Optional.of(
                    new Action.PutCluster(
                            cluster.withDataKey(ring.text()), cluster.meta().version()));
        });
    }

    private void commitLatest(Function<View, Optional<Action>> change) {
        Optional<Action> action = store.read(change);
        while (action.isPresent() && commit.of(action.get()) instanceof TxResult.Conflict) {
            action = store.read(change);
        }
    }

    private Bytes reseal(View view, Bytes sealed, String owner) {
        DataKey ring = DataKey.of(cluster(view).dataKey());
        return ring.seal(ring.open(sealed, owner), owner, random);
    }

    private static Cluster cluster(View view) {
        return Optional.ofNullable(view.cluster()).orElseThrow(SwarmTexts::noCluster);
    }
}
