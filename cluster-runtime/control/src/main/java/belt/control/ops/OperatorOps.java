package belt.control.ops;

import belt.core.BeltException;
import belt.model.AccessEvent;
import belt.model.Cluster;
import belt.model.Edit;
import belt.model.OperatorCertificate;
import belt.model.PastChange;
import belt.store.Action;
import belt.store.ChangeAuthor;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.TxResult;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The operators' certificates that the cluster knows of; only on the leader.
public final class OperatorOps {
    private static final Logger LOG = LoggerFactory.getLogger(OperatorOps.class);

    /// How long an expired certificate is listed.
    static final Duration LISTED = Duration.ofDays(30);

    /// Repeated downloads within this time share a history entry, so that they do not displace other changes.
    private static final Duration REPEAT_WINDOW = Duration.ofDays(1);

    private record Change(List<OperatorCertificate> operators, @Nullable Edit entry) {}

    private final Store store;
    private final Commit commit;
    private final InstantSource clock;

    public OperatorOps(Store store, Proposer proposer, InstantSource clock) {
        this.store = store;
        this.commit = new Commit(proposer);
        this.clock = clock;
    }

    /// Adds a certificate; has no effect if its serial number is known.
    public void add(OperatorCertificate certificate) {
        change(known -> {
            if (find(known, certificate.serial()).isPresent()) {
                return new Change(known, null);
            }
            Optional<OperatorCertificate> creator = find(known, certificate.creatorSerial());
            if (creator.filter(each -> each.revoked() != null).isPresent()) {
                // The creator was revoked after this request was authorized.
                throw SwarmTexts.outOfSequence();
            }
            var all = new ArrayList<>(known);
            all.add(
                    creator.map(each -> certificate.createdBy(each.name(), each.serial()))
                            .orElseGet(() ->
                                    certificate.createdBy(
                                            ChangeAuthor.current()
                                                    .map(ChangeAuthor::name)
                                                    .orElse(""),
                                            "")));
            // A creator stays listed, so that revoking it still reaches the operators it created.
            Set<String> creators =
                    all.stream()
                            .map(OperatorCertificate::creatorSerial)
                            .collect(Collectors.toSet());
            Instant oldest = clock.instant().minus(LISTED);
            all.subList(0, known.size())
                    .removeIf(each ->
                            each.expires().isBefore(oldest) && !creators.contains(each.serial()));
            boolean renewal =
                    known.stream()
                            .anyMatch(each ->
                                    each.revoked() == null
                                            && each.name().equals(certificate.name())
                                            && each.role().equals(certificate.role()));
            return new Change(
                    all,
                    (renewal ? AccessEvent.OPERATOR_RENEWED : AccessEvent.OPERATOR_CREATED)
                            .edit(certificate.name()));
        });
        LOG.info(
                "operator {} has a certificate with role {}",
                certificate.name(),
                certificate.role());
    }

    /// Revokes a certificate; has no effect if it is revoked.
    ///
    /// @throws belt.core.BeltException.NotFound if it is not known
    public void revoke(String serial) {
        change(known -> {
            OperatorCertificate found =
                    find(known, serial).orElseThrow(() -> SwarmTexts.operatorNotFound(serial));
            if (found.revoked() != null) {
                return new Change(known, null);
            }
            LOG.info("revoking certificate {} of operator {}", serial, found.name());
            var revoked = found.revokedAt(clock.instant());
            return new Change(
                    known.stream().map(each -> each.equals(found) ? revoked : each).toList(),
                    AccessEvent.OPERATOR_REVOKED.edit(found.name()));
        });
    }

    /// Records that the current author receives the cluster's keys. A failure is only logged, because a cluster that cannot store
    /// changes is the one that most needs a backup or a repair.
    ///
    /// @param serial of the author's certificate; empty for none
    public void recordDownload(AccessEvent event, String serial) {
        String author = ChangeAuthor.current().map(ChangeAuthor::name).orElse("");
        Edit entry = event.edit(author);
        try {
            change(known ->
                    new Change(
                            known.stream()
                                    .map(each ->
                                            each.serial().equals(serial)
                                                            && each.keysReceived() == null
                                                    ? each.withKeysReceived(clock.instant())
                                                    : each)
                                    .toList(),
                            isRepeated(event, entry) ? null : entry));
        } catch (BeltException e) {
            LOG.warn(
                    "download of the cluster's keys by {} was not recorded: {}",
                    author,
                    e.getMessage());
        }
    }

    /// Records that the current author has rotated a key.
    public void recordRotation(String key) {
        change(known -> new Change(known, AccessEvent.KEY_ROTATION.edit(key)));
    }

    /// A backup only counts as repeated if nothing has changed since the previous one.
    private boolean isRepeated(AccessEvent event, Edit entry) {
        Instant since = clock.instant().minus(REPEAT_WINDOW);
        List<PastChange> history = store.read(view -> List.copyOf(view.history()));
        return history.reversed().stream()
                .limit(event == AccessEvent.BACKUP ? 1 : history.size())
                .anyMatch(each -> each.edit().equals(entry) && each.at().isAfter(since));
    }

    private static Optional<OperatorCertificate> find(
            List<OperatorCertificate> known, String serial) {
        return known.stream().filter(each -> each.serial().equals(serial)).findFirst();
    }

    /// Repeats the change if another one of the cluster came first.
    private void change(Function<List<OperatorCertificate>, Change> change) {
        while (true) {
            Cluster cluster =
                    store.read(view -> Optional.ofNullable(view.cluster()))
                            .orElseThrow(SwarmTexts::noCluster);
            Change after = change.apply(cluster.operators());
            var actions = new ArrayList<Action>();
            if (!after.operators().equals(cluster.operators())) {
                actions.add(
                        new Action.PutCluster(
                                cluster.withOperators(after.operators()),
                                cluster.meta().version()));
            }
            Edit entry = after.entry();
            if (entry != null) {
                Commit.historyEntry(entry).ifPresent(actions::add);
            }
            if (actions.isEmpty()
                    || commit.of(actions.toArray(Action[]::new)) instanceof TxResult.Committed) {
                return;
            }
        }
    }
}
