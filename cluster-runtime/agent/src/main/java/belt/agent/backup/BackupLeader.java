package belt.agent.backup;

import belt.model.backup.BackupEvent;
import belt.model.backup.BackupPlan;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/// The leader, as one backup task sees it.
interface BackupLeader {
    BackupPlan plan() throws IOException, InterruptedException;

    /// Returns once the event is stored.
    void report(BackupEvent event) throws IOException, InterruptedException;

    /// Whether the tasks that own these locks are running. Owners whose state is unknown are missing from the result.
    Map<String, Boolean> running(List<String> lockOwners) throws IOException, InterruptedException;
}
