package belt.control.migration;

import belt.model.Service;
import belt.model.ServiceSpec;
import belt.model.backup.BackupJobMigration;
import belt.store.Action;
import belt.store.View;
import java.util.List;
import java.util.stream.Stream;

/// Stores the result of {@link BackupJobMigration}, also for the spec that a rollback returns to. A job keeps its iteration, so no run
/// starts or ends.
final class BackupJobs {
    private BackupJobs() {}

    static Stream<List<Action>> transactions(View view) {
        return view.services().stream()
                .filter(service -> !migrate(service).equals(service))
                .map(job -> List.of(new Action.PutService(migrate(job), job.meta().version())));
    }

    private static Service migrate(Service job) {
        ServiceSpec previous = job.previousSpec();
        return new Service(
                job.id(),
                job.meta(),
                BackupJobMigration.apply(job.spec()),
                job.specVersion(),
                previous == null ? null : BackupJobMigration.apply(previous),
                job.previousSpecVersion(),
                job.ports(),
                job.updateStatus(),
                job.jobIteration(),
                job.virtualAddresses(),
                job.lastScaling());
    }
}
