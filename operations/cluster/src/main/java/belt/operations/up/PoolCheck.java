package belt.operations.up;

import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.operations.access.api.Apis;
import belt.operations.access.api.SwarmProblem;
import belt.operations.membership.join.ClusterPool;
import belt.operations.membership.join.PoolChoice;
import belt.operations.membership.join.UsedRange;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.PoolRequest;
import belt.operations.workspace.state.ClusterState;
import java.util.ArrayList;
import java.util.List;

/// Finds what stands against a file's address pool, as far as that is known before machines are made.
record PoolCheck(ClusterState cluster, Apis apis, ClusterPool pool, PlannedSites sites) {
    /// The file is what has to change; the problem's detail names a pool that is free.
    static final String REMEDY = "belt help " + SwarmProblem.POOL_IN_USE.id();

    /// For a cluster that does not exist yet.
    ///
    /// @throws BeltException.Conflict if the pool is in use
    void checkNew(ClusterFile file, List<UpStep> steps) throws InterruptedException {
        checkNew(file, steps, List.of());
    }

    /// @param seen what nodes have said of their surroundings
    void checkNew(ClusterFile file, List<UpStep> steps, List<UsedRange> seen)
            throws InterruptedException {
        if (!file.pool().ranges().isEmpty()) {
            var used = new ArrayList<>(UsedRange.of(sites.of(steps)));
            used.addAll(seen);
            used.addAll(pool.addresses(cluster.inventory().machines()));
            new PoolChoice(List.of(), used).choose(file.pool(), _ -> REMEDY);
        }
    }

    /// Also warns of new machines whose site has addresses of the cluster's networks.
    ///
    /// @throws BeltException.Conflict if the pool is in use, or the cluster has another
    void check(ClusterFile file, List<UpStep> steps, CurrentState currentState)
            throws InterruptedException {
        if (currentState.nodes().isEmpty()) {
            if (!UpPlanner.isOutOfSight(file, currentState)) {
                checkNew(file, steps);
            }
            return;
        }
        List<UsedRange> used = UsedRange.of(sites.of(steps));
        if (used.isEmpty() && file.pool().equals(PoolRequest.NONE)) {
            return;
        }

        ClusterClient manager = apis.manager().client();
        pool.requireSame(manager, file.pool());
        pool.warn(manager, used);
    }
}
