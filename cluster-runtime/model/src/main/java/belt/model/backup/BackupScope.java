package belt.model.backup;

import belt.core.Sha256;
import belt.model.NodeId;
import belt.model.TaskId;

/// The cluster that owns a snapshot.
///
/// @param cluster the cluster's id; empty if unknown
/// @param incarnation distinguishes a restored cluster from its original; empty if the cluster was never restored
public record BackupScope(String cluster, String incarnation) {
    public static final BackupScope UNKNOWN = new BackupScope("", "");

    /// The host name in the repository locks of a task. It is unique across clusters and has at most 64 characters.
    public String lockOwner(NodeId node, TaskId task) {
        return lockPrefix() + node.value() + "-" + task.value();
    }

    public String lockPrefix() {
        return "belt-" + Sha256.ofText(cluster + "/" + incarnation).substring(0, 7) + "-";
    }
}
