package belt.control.ops;

import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.model.Edit;
import belt.model.PastChange;
import belt.store.Action;
import belt.store.ChangeAuthor;
import belt.store.EntryCodec;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.TxResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Proposes a requested change and waits for the outcome.
public final class Commit {
    /// Docker's daemon waits 20 s for a change (swarm-semantics §6.1).
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /// The specs of a larger change are not kept in the history, which every manager holds in memory.
    private static final int MAX_EDIT = 1 << 16;

    private final Proposer proposer;
    private final @Nullable Store store;

    /// For changes that are not kept in the cluster's history.
    public Commit(Proposer proposer) {
        this.proposer = proposer;
        this.store = null;
    }

    /// For changes that are.
    Commit(Proposer proposer, Store store) {
        this.proposer = proposer;
        this.store = store;
    }

    /// @throws BeltException.StillRunning if the log did not answer in time; the change may still be committed
    public TxResult of(Action... actions) {
        try {
            return proposer.propose(withHistory(List.of(actions)))
                    .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new BeltException.OperationFailed(
                    CoreProblem.INTERRUPTED, "interrupted while storing the change");
        } catch (TimeoutException e) {
            throw new BeltException.StillRunning(
                    CoreProblem.DEADLINE,
                    "rpc error: code = DeadlineExceeded desc = context deadline exceeded");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof BeltException problem) {
                throw problem;
            }
            throw new BeltException.Bug("a proposal failed: " + e.getCause(), e);
        }
    }

    /// The same with a record of what is changed, if somebody asked for it.
    private List<Action> withHistory(List<Action> actions) {
        Optional<ChangeAuthor> author = ChangeAuthor.current();
        if (store == null || author.isEmpty()) {
            return actions;
        }
        Optional<Edit> edit = store.read(view -> Edits.of(view, actions));
        if (edit.isEmpty()) {
            return actions;
        }
        var all = new ArrayList<>(actions);
        Action whole = record(author.get(), edit.get());
        boolean fits = EntryCodec.size(List.of(whole)) <= MAX_EDIT;
        all.add(fits ? whole : record(author.get(), Edits.withoutSpecs(edit.get())));
        return all;
    }

    /// The action that adds an entry to the history; empty without an author.
    static Optional<Action> historyEntry(Edit edit) {
        return ChangeAuthor.current().map(author -> record(author, edit));
    }

    static Action record(ChangeAuthor author, Edit edit) {
        return new Action.RecordChange(
                new PastChange(
                        0,
                        Instant.EPOCH,
                        author.name(),
                        author.command(),
                        edit,
                        author.deployment()));
    }
}
