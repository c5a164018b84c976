package belt.operations.data.volume;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.core.StackLabel;
import belt.model.TaskState;
import belt.operations.applications.stack.StackSpec;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// Finds the jobs, such as migrations, whose work a restore may have undone. They are not started, because undoing one can be the purpose of
/// the restore.
public final class LaterJobs {
    private LaterJobs() {}

    /// One warning for each of the stack's container jobs that has no schedule and completed after the snapshot.
    public static List<String> warnings(ClusterClient manager, String stack, Instant snapshot) {
        return manager.services().list().stream()
                .filter(service -> stack.equals(service.labels().get(StackLabel.NAME)))
                .filter(service ->
                        service.isJob() && !service.exec() && service.schedule().isEmpty())
                .filter(job -> !job.labels().containsKey(StackSpec.ONE_OFF_LABEL))
                .filter(job -> completedAfter(manager, job, snapshot))
                .map(job ->
                        "job %s completed after this snapshot, and a deployment does not repeat it. If the restored data needs it: belt service update --force %1$s"
                                .formatted(job.name()))
                .toList();
    }

    private static boolean completedAfter(ClusterClient manager, ServiceSummary job, Instant time) {
        for (List<TaskSummary> page : manager.tasks().pages(job, Map.of())) {
            if (page.stream()
                    .anyMatch(task ->
                            task.state() == TaskState.COMPLETE
                                    && task.status().at().isAfter(time))) {
                return true;
            }
        }
        return false;
    }
}
