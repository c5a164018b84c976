package belt.operations.up;

import belt.core.BeltException;
import belt.core.NameRanges;
import belt.operations.access.api.Apis;
import belt.operations.membership.join.ClusterPool;
import belt.operations.up.clusterfile.ClusterFile;
import belt.operations.workspace.state.ClusterState;
import belt.provider.Machine;
import java.util.List;
import java.util.stream.Stream;

/// Checks own servers against the file before other machines are bought.
///
/// @param again the command that applies the file once it is corrected
record ServerCheck(
        ClusterState cluster,
        Apis apis,
        StateReader reader,
        FileSites sites,
        PoolCheck pool,
        Teardown removal,
        String again) {
    /// If the check fails, the servers that this run has set up are released, so that the corrected file starts afresh.
    void run(ClusterFile file, List<String> names, List<UpStep> steps) throws InterruptedException {
        try {
            checkServers(file, cluster.inventory().require(names), steps);
        } catch (BeltException.InvalidInput | BeltException.Conflict e) {
            List<String> setUp =
                    steps.stream()
                            .flatMap(step ->
                                    step instanceof UpStep.Provision each
                                            ? each.names().stream()
                                            : Stream.empty())
                            .filter(names::contains)
                            .toList();
            if (setUp.isEmpty()) {
                throw e;
            }
            removal.remove(setUp);
            throw inFile(e, "beltd was uninstalled from " + NameRanges.of(setUp) + "; ", again);
        }
    }

    /// Repeats the plan's checks of sites and pool, with what own servers have said since they became nodes.
    private void checkServers(ClusterFile file, List<Machine> servers, List<UpStep> steps)
            throws InterruptedException {
        CurrentState now = reader.currentState(file, false, false);
        sites.check(
                file,
                now,
                now.nodes().isEmpty() ? List.of() : apis.manager().client().nodes().list());
        if (now.nodes().isEmpty()) {
            pool.checkNew(file, steps, ClusterPool.asked(apis, servers));
        }
    }

    static BeltException inFile(BeltException refusal, String done, String again) {
        return refusal.withDetail(
                        refusal.detail().map(line -> line + "\n").orElse("")
                                + done
                                + "correct the file first")
                .withRemedy(again);
    }
}
