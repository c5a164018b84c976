package belt.control.ops;

import belt.control.loop.ControlLoop;
import belt.control.loop.Outbox;
import belt.model.Cluster;
import belt.model.StoredResource;
import belt.model.state.GroupDecision;
import belt.model.state.MigrationMarker;
import belt.model.state.legacy.LabelForm;
import belt.model.state.legacy.LegacyForms;
import belt.store.Action;
import belt.store.Change;
import belt.store.Store;
import belt.store.SystemState;
import belt.store.TxResult;
import belt.store.View;
import belt.store.Watch;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Moves belt's state from cluster labels and secrets to resources, in one transaction, as soon as all managers support that.
public final class StateMigration implements ControlLoop {
    private static final Logger LOG = LoggerFactory.getLogger(StateMigration.class);

    private final Outbox outbox;
    private @Nullable Store store;
    private boolean proposing;

    public StateMigration(Outbox outbox) {
        this.outbox = outbox;
    }

    @Override
    public String name() {
        return "state-migration";
    }

    @Override
    public Watch open(Store opened) {
        store = opened;
        proposing = false;
        return opened.watch(
                _ -> {}, Change.OfCluster.class, Change.OfNode.class, Change.OfFile.class);
    }

    @Override
    public void observe(List<Change> changes) {}

    @Override
    public void decide() {
        Store open = store;
        if (proposing || open == null) {
            return;
        }
        List<Action> actions =
                open.read(view ->
                        !SystemState.isMigrated(view) && SystemState.hasLegacyState(view)
                                ? transaction(view)
                                : List.of());
        if (!actions.isEmpty()) {
            proposing = true;
            outbox.propose(
                    actions,
                    result -> {
                        proposing = false;
                        if (result instanceof TxResult.Committed) {
                            LOG.info("migrated belt's state from labels and secrets to resources");
                        }
                    });
        }
    }

    @Override
    public @Nullable Instant due() {
        return null;
    }

    /// Empty if the migration is done or not yet possible. Malformed labels are left in place.
    static List<Action> transaction(View view) {
        Cluster cluster = view.cluster();
        if (cluster == null || SystemState.isMigrated(view) || !SystemState.canMigrate(view)) {
            return List.of();
        }
        var actions = new ArrayList<Action>();
        var labels = new HashMap<>(cluster.spec().labels());
        for (LabelForm<?> form : LegacyForms.LABELS) {
            for (StoredResource resource : form.toResources(labels)) {
                labels.remove(form.key(resource.name()));
                // Storing the last decision would publish its event a second time.
                if (!form.type().equals(GroupDecision.KIND)) {
                    actions.add(new Action.PutResource(resource, 0));
                }
            }
        }
        // Even if no label moves, this conflicts with a client that is adding one.
        actions.add(
                new Action.PutCluster(
                        cluster.withSpec(cluster.spec().withLabels(labels)),
                        cluster.meta().version()));
        actions.add(
                new Action.MigrateSecrets(
                        SystemState.legacySecrets(view).stream()
                                .map(each ->
                                        new Action.MigratedSecret(
                                                each.secretId(),
                                                each.meta().version(),
                                                each.kind(),
                                                each.name(),
                                                each.payload()))
                                .toList()));
        actions.add(writeMarker(0));
        return actions;
    }

    static Action writeMarker(long expectedVersion) {
        return new Action.PutResource(
                MigrationMarker.KIND.encode(MigrationMarker.NAME, new MigrationMarker()),
                expectedVersion);
    }
}
