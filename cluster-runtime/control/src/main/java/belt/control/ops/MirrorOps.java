package belt.control.ops;

import belt.control.problem.ControlProblem;
import belt.core.BeltException;
import belt.core.Bytes;
import belt.core.RandomId;
import belt.model.Cluster;
import belt.model.FileKind;
import belt.model.Meta;
import belt.model.MirrorLease;
import belt.model.StoredFile;
import belt.pki.storage.DataKey;
import belt.store.Action;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.TxResult;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;

/// The mirror of the operators' folder and its lease; only on the leader. Both are stored as secrets, which managers of every
/// release can replicate. What the parts hold is the business of `belt`.
public final class MirrorOps {
    /// No part can have this name.
    private static final String LEASE = StoredFile.MIRROR + ".lease";

    private static final String HOLDER = "holder";
    private static final String WHO = "who";
    private static final String COMMAND = "command";
    private static final String MILLIS = "millis";

    private final Store store;
    private final Commit commit;
    private final InstantSource clock;
    private final SecureRandom random = new SecureRandom();

    public MirrorOps(Store store, Proposer proposer, InstantSource clock) {
        this.store = store;
        this.commit = new Commit(proposer);
        this.clock = clock;
    }

    /// Grants the lease unless somebody else has it.
    ///
    /// @param former a holder that is known to have ended; empty for none
    /// @return the lease that holds now: the wanted one, or the other's
    public MirrorLease lease(MirrorLease wanted, String former) {
        while (true) {
            Optional<StoredFile> stored = find(LEASE);
            Optional<MirrorLease> other =
                    stored.map(this::read)
                            .filter(each -> each.left().isPositive())
                            .filter(each ->
                                    !each.holder().equals(wanted.holder())
                                            && !each.holder().equals(former));
            if (other.isPresent()) {
                return other.get();
            }
            if (store(wanted, stored, Map.of()) instanceof TxResult.Committed) {
                return wanted;
            }
        }
    }

    /// Renews the lease and replaces parts, in one transaction. A lease that has run out counts while nobody else has had it.
    ///
    /// @param time of the lease from now on; zero gives it back
    /// @param parts by name; one without content is removed
    /// @return the version of what was written
    /// @throws BeltException.Conflict if somebody else has taken the lease since
    public long write(String holder, Duration time, Map<String, Bytes> parts) {
        while (true) {
            Optional<StoredFile> stored = find(LEASE);
            Optional<MirrorLease> last = stored.map(this::read);
            if (last.filter(each -> each.holder().equals(holder)).isEmpty()) {
                throw new BeltException.Conflict(
                        ControlProblem.LEASE_LOST,
                        last.map(each ->
                                        "the lease went to '"
                                                + each.command()
                                                + "' of "
                                                + each.who())
                                .orElse("the cluster knows no such lease"));
            }
            var renewed = new MirrorLease(holder, last.get().who(), last.get().command(), time);
            if (store(renewed, stored, parts) instanceof TxResult.Committed(long version)) {
                return version;
            }
        }
    }

    private Optional<StoredFile> find(String name) {
        return store.read(view -> view.fileByName(FileKind.SECRET, name));
    }

    /// A leader whose clock is behind the last one's does not make a lease longer than it was asked for.
    private MirrorLease read(StoredFile file) {
        Map<String, String> labels = file.labels();
        Duration time = Duration.ofMillis(Long.parseLong(labels.getOrDefault(MILLIS, "0")));
        Duration age = Duration.between(file.meta().updatedAt(), clock.instant()).abs();
        return new MirrorLease(
                labels.getOrDefault(HOLDER, ""),
                labels.getOrDefault(WHO, ""),
                labels.getOrDefault(COMMAND, ""),
                time.minus(age));
    }

    /// The version of the lease's file fences the parts.
    private TxResult store(MirrorLease lease, Optional<StoredFile> seen, Map<String, Bytes> parts) {
        Cluster cluster =
                store.read(view -> Optional.ofNullable(view.cluster()))
                        .orElseThrow(SwarmTexts::noCluster);
        boolean keyless = cluster.dataKey().reveal().isEmpty();
        DataKey key = keyless ? DataKey.create(random) : DataKey.of(cluster.dataKey());
        var actions = new ArrayList<Action>();
        if (keyless || store.read(view -> view.files().isEmpty())) { // as for the first secret
            actions.add(
                    new Action.PutCluster(
                            cluster.withDataKey(key.text()), cluster.meta().version()));
        }
        Map<String, String> labels =
                Map.of(
                        HOLDER,
                        lease.holder(),
                        WHO,
                        lease.who(),
                        COMMAND,
                        lease.command(),
                        MILLIS,
                        Long.toString(lease.left().toMillis()));
        actions.add(put(LEASE, seen, labels, Bytes.empty(), key));
        parts.forEach((part, content) -> {
            String name = StoredFile.MIRROR + part;
            if (content.length() > 0) {
                actions.add(put(name, find(name), Map.of(), content, key));
            } else {
                find(name).ifPresent(file -> actions.add(new Action.RemoveFile(file.id())));
            }
        });
        return commit.of(actions.toArray(Action[]::new));
    }

    private Action put(
            String name,
            Optional<StoredFile> seen,
            Map<String, String> labels,
            Bytes content,
            DataKey key) {
        String id = seen.map(StoredFile::id).orElseGet(RandomId::next);
        return new Action.PutFile(
                new StoredFile(
                        FileKind.SECRET,
                        id,
                        Meta.NEW,
                        name,
                        labels,
                        "",
                        key.seal(content, id, random)),
                seen.map(file -> file.meta().version()).orElse(0L));
    }
}
