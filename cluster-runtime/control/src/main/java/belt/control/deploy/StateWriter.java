package belt.control.deploy;

import belt.control.ops.Commit;
import belt.model.StoredResource;
import belt.model.deploy.DeploymentState;
import belt.store.Action;
import belt.store.Proposer;
import belt.store.Store;
import belt.store.TxResult;
import java.util.ArrayList;
import java.util.List;

/// Writes a deployment's state together with the actions of a step. Each transaction expects the state's version, so a step happens exactly
/// once, and not after somebody has stopped the deployment. For one thread.
final class StateWriter {
    /// The stored state is no longer the one that this writer knows.
    static final class Stale extends RuntimeException {
        private static final long serialVersionUID = 1;

        Stale() {
            super(null, null, false, false);
        }
    }

    private final Store store;
    private final Proposer log;
    private final String id;
    private volatile DeploymentState state;
    private volatile long version;

    StateWriter(Store store, Proposer log, StoredResource stored) {
        this.store = store;
        this.log = log;
        this.id = stored.name();
        this.state = DeploymentState.KIND.decode(stored);
        this.version = stored.meta().version();
    }

    String id() {
        return id;
    }

    String stack() {
        return state.header().stack();
    }

    long version() {
        return version;
    }

    DeploymentState state() {
        return state;
    }

    /// A proposer whose transactions also store this state.
    Proposer storing(DeploymentState next) {
        return actions -> {
            requireCurrent();
            var all = new ArrayList<>(actions);
            all.add(new Action.PutResource(DeploymentState.KIND.encode(id, next), version));
            return log.propose(all)
                    .thenApply(result -> {
                        if (result instanceof TxResult.Committed(long committed)) {
                            state = next;
                            version = committed;
                        }
                        return result;
                    });
        };
    }

    /// A proposer whose transaction completes the current step.
    Proposer advancing() {
        return storing(state.advanced());
    }

    /// A proposer for a part of the current step.
    Proposer staying() {
        return storing(state);
    }

    /// @throws Stale also if one of the actions has a conflict
    void store(DeploymentState next, List<Action> actions) {
        if (new Commit(storing(next)).of(actions.toArray(Action[]::new))
                instanceof TxResult.Conflict) {
            throw new Stale();
        }
    }

    void store(DeploymentState next) {
        store(next, List.of());
    }

    void advance() {
        store(state.advanced());
    }

    void requireCurrent() {
        if (store.read(view -> view.resource(DeploymentState.KIND, id))
                .filter(stored -> stored.meta().version() == version)
                .isEmpty()) {
            throw new Stale();
        }
    }
}
