package belt.operations.up;

import belt.client.ClusterClient;
import belt.core.BeltException;
import belt.operations.access.api.Apis;
import belt.operations.access.api.SwarmProblem;
import belt.operations.membership.MembershipWiring;
import belt.operations.membership.join.PoolChoice;
import belt.operations.membership.join.UsedRange;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.PoolRequest;
import java.util.ArrayList;
import java.util.List;

/// Finds what stands against a file's address pool, as far as that is known before machines are made.
final class PoolCheck {
    /// The file is what has to change; the problem's detail names a pool that is free.
    static final String REMEDY = "belt help " + SwarmProblem.POOL_IN_USE.id();

    private PoolCheck() {}

    /// For a cluster that does not exist yet.
    ///
    /// @throws BeltException.Conflict if the pool is in use
    static void checkNew(ClusterFile file, List<UpStep> steps, ClusterContext clusterContext)
            throws InterruptedException {
        checkNew(file, steps, clusterContext, List.of());
    }

    /// @param seen what nodes have said of their surroundings
    static void checkNew(
            ClusterFile file,
            List<UpStep> steps,
            ClusterContext clusterContext,
            List<UsedRange> seen)
            throws InterruptedException {
        if (!file.pool().ranges().isEmpty()) {
            var used = new ArrayList<>(UsedRange.of(PlannedSites.of(steps, clusterContext)));
            used.addAll(seen);
            used.addAll(
                    new MembershipWiring(clusterContext)
                            .clusterPool()
                            .addresses(clusterContext.cluster().inventory().machines()));
            new PoolChoice(List.of(), used).choose(file.pool(), _ -> REMEDY);
        }
    }

    /// Also warns of new machines whose site has addresses of the cluster's networks.
    ///
    /// @throws BeltException.Conflict if the pool is in use, or the cluster has another
    static void check(
            ClusterFile file,
            List<UpStep> steps,
            CurrentState currentState,
            ClusterContext clusterContext,
            Apis apis)
            throws InterruptedException {
        if (currentState.nodes().isEmpty()) {
            if (!UpPlanner.isOutOfSight(file, currentState)) {
                checkNew(file, steps, clusterContext);
            }
            return;
        }
        List<UsedRange> used = UsedRange.of(PlannedSites.of(steps, clusterContext));
        if (used.isEmpty() && file.pool().equals(PoolRequest.NONE)) {
            return;
        }
        var pool = new MembershipWiring(clusterContext).clusterPool();
        ClusterClient manager = apis.manager().client();
        pool.requireSame(manager, file.pool());
        pool.warn(manager, used);
    }
}
