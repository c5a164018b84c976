package belt.control.migration;

import belt.core.BeltException;
import belt.store.Action;
import belt.store.Entry;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.TxResult;
import belt.store.View;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings the state that an earlier release stored into the current form. A new leader does this before it runs a control loop or serves
/// a request. The changes go through the log, so managers of the previous release apply them alike.
public final class StateMigration {
    private static final Logger LOG = LoggerFactory.getLogger(StateMigration.class);

    /// Finds its work in the state, so the next leader continues an interrupted migration.
    ///
    /// @param transactions independent of each other, and none if the state is current. They use only actions that the previous release
    ///     knows, and start or stop no task
    private record Step(String name, Function<View, Stream<List<Action>>> transactions) {
        List<List<Action>> find(View view) {
            return transactions.apply(view).toList();
        }
    }

    /// A proposal whose outcome was unknown can still be committed, and conflict with its repetition.
    private static final int ATTEMPTS = 3;

    private static final List<Step> STEPS =
            List.of(
                    new Step("labels and secrets", LabelsAndSecrets::transactions),
                    new Step("allocated ports", PortHistory::transactions),
                    new Step("keys owned by belt.yaml", OwnedKeys::transactions),
                    new Step("unfinished drains", EvacuatedLabel::transactions),
                    new Step("backup jobs", BackupJobs::transactions));

    private StateMigration() {}

    /// Migrates the leader's state.
    ///
    /// @throws BeltException if the log rejects a proposal, as after a loss of leadership
    public static void run(Store store, Proposer proposer) {
        runSteps(
                store,
                transactions -> {
                    var proposed = transactions.stream().map(proposer::propose).toList();
                    return proposed.stream().map(StateMigration::await).toList();
                });
    }

    /// Migrates a backup that has no log yet.
    public static void run(Store backup, Instant now) {
        runSteps(backup, transactions -> backup.apply(new Entry(now, transactions)));
    }

    private static void runSteps(Store store, Function<List<List<Action>>, List<TxResult>> commit) {
        for (Step step : STEPS) {
            List<List<Action>> transactions = store.read(step::find);
            for (int attempt = 1; !transactions.isEmpty(); attempt++) {
                LOG.info("migrating the state of an earlier release: {}", step.name());
                List<TxResult> results = commit.apply(transactions);
                transactions = store.read(step::find);
                if (!transactions.isEmpty() && attempt == ATTEMPTS) {
                    throw new BeltException.Bug("cannot migrate " + step.name() + ": " + results);
                }
            }
        }
    }

    private static TxResult await(CompletableFuture<TxResult> proposal) {
        try {
            return proposal.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof BeltException problem
                    ? problem
                    : new BeltException.Bug("a proposal failed: " + e.getCause(), e);
        }
    }
}
