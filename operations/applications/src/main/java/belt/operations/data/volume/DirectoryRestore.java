package belt.operations.data.volume;

import belt.client.NodeSummary;
import belt.operations.access.api.Apis;
import belt.operations.applications.copy.NewDirectory;
import belt.operations.workspace.invocation.Reporter;
import java.util.List;
import java.util.function.BiFunction;

/// Writes the files of snapshots to the operator's computer. A node opens the repository, so its keys stay in the cluster.
public record DirectoryRestore(
        Apis apis,
        BiFunction<BackupJob, NodeSummary, BackupRepository> repositories,
        Reporter out) {
    /// @param node downloads the snapshots first
    public void run(
            SnapshotSource source,
            SnapshotSource.Request request,
            NodeSummary node,
            NewDirectory directory)
            throws InterruptedException {
        HandoverChecks.requireUpgraded(apis.manager().client(), List.of(), node);
        BackupRepository repository = repositories.apply(source.job(), node);
        repository.export(
                source.choose(repository.list(request.snapshot()), request, out), directory);
    }
}
