package belt.model;

import java.util.List;

/// Records that the cluster was restored from a backup. A restored cluster has the id and the volume identities of the original, which may
/// still be running.
///
/// @param incarnation random, and different after each restore; it tells this cluster's volume snapshots from the original's
/// @param trial whether schedules, restored job runs and the autoscaler are suspended
/// @param restoredRuns the run that each job was in when the backup was taken; empty unless this is a trial
public record ClusterRestore(String incarnation, boolean trial, List<JobRun> restoredRuns) {
    public static final ResourceType<ClusterRestore> KIND =
            new ResourceType<>("cluster-restore", ClusterRestore.class);

    /// The name of the only resource of this kind. A cluster that was never restored has none.
    public static final String NAME = "latest";

    /// @param iteration see {@link Service#jobIteration}
    public record JobRun(ServiceId service, long iteration) {}

    public ClusterRestore {
        restoredRuns = List.copyOf(restoredRuns);
    }
}
