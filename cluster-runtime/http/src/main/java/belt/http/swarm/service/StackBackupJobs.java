package belt.http.swarm.service;

import belt.core.StackLabel;
import belt.http.server.Exchange;
import belt.http.swarm.node.Filters;
import belt.http.swarm.node.LocalNode;
import belt.model.Service;
import belt.store.View;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Protects a stack's backup jobs from `docker stack deploy --prune`, which removes every listed service that is not in the compose file.
/// `docker stack rm` sends the same requests. So the jobs are omitted from the list that both commands read, and are removed together with
/// the stack's secrets, configs or networks, which only `docker stack rm` deletes.
public final class StackBackupJobs {

    private StackBackupJobs() {}

    /// Whether this is the query with which the `docker` command lists the services of a stack to change them. For display, it also requests
    /// their status, as belt always does.
    static boolean areHiddenFrom(Exchange exchange, Filters filters) {
        List<String> labels = filters.all("label");
        return !exchange.query().strictFlag("status")
                && !filters.has("name")
                && !filters.has("id")
                && !filters.has("mode")
                && labels.size() == 1
                && labels.getFirst().startsWith(StackLabel.NAME + "=");
    }

    /// Whether this is a backup job of a stack that still has services of its own.
    static boolean isProtected(View view, Service service) {
        return isBackup(service)
                && !servicesOfStack(view, service.spec().labels()).stream()
                        .allMatch(StackBackupJobs::isBackup);
    }

    /// Removes the backup jobs of a stack that has no other services, before one of its secrets, configs or networks is removed by its id.
    ///
    /// @param labels those of the secret, config or network
    public static void removeBefore(
            Exchange exchange, LocalNode.Standing.Leading cluster, Map<String, String> labels) {
        // belt removes exactly what its plan lists.
        if (Objects.toString(exchange.header("User-Agent"), "").startsWith("belt")) {
            return;
        }
        List<Service> rest = cluster.store().read(view -> servicesOfStack(view, labels));
        if (rest.stream().allMatch(StackBackupJobs::isBackup)) {
            rest.forEach(job -> cluster.control().removeService(job.id()));
        }
    }

    private static boolean isBackup(Service service) {
        return service.spec().settings().backupVolume().isPresent();
    }

    private static List<Service> servicesOfStack(View view, Map<String, String> labels) {
        String stack = labels.get(StackLabel.NAME);
        return stack == null
                ? List.of()
                : view.services().stream()
                        .filter(each -> stack.equals(each.spec().labels().get(StackLabel.NAME)))
                        .toList();
    }
}
