package belt.http.swarm.service;

import belt.core.StackLabel;
import belt.http.server.Exchange;
import belt.http.swarm.node.Filters;
import belt.model.Service;
import belt.model.StoredFile;
import belt.store.View;
import java.util.List;

/// Protects a stack's backup jobs from `docker stack deploy --prune`, which removes every listed service that is not in the compose file.
/// `docker stack rm` sends the same requests. So the jobs are omitted from the list that both commands read, and are removed together with
/// the stack's secrets, which only `docker stack rm` deletes. A job with external secrets is removed with the stack's last service.
final class StackBackupJobs {

    private StackBackupJobs() {}

    /// Whether the `docker` command lists the services of one stack in order to change them. For display it also requests their status.
    static boolean areHiddenFrom(Exchange exchange, Filters filters) {
        List<String> labels = filters.all("label");
        return isDockerCli(exchange)
                && !exchange.query().strictFlag("status")
                && !filters.has("name")
                && !filters.has("id")
                && !filters.has("mode")
                && labels.size() == 1
                && labels.getFirst().startsWith(StackLabel.NAME + "=");
    }

    /// Whether this is a backup job of a stack that still has services of its own.
    static boolean isProtected(View view, Service service) {
        return isBackup(service)
                && !siblings(view, service).stream().allMatch(StackBackupJobs::isBackup);
    }

    /// The backup jobs to remove together with a service.
    ///
    /// @param reference how the request names the service; `docker stack rm` uses the id
    static List<Service> removedWith(
            Exchange exchange, View view, Service service, String reference) {
        if (!isDockerCli(exchange)
                || isBackup(service)
                || !service.id().value().equals(reference)) {
            return List.of();
        }
        List<Service> rest = siblings(view, service);
        return rest.stream().allMatch(StackBackupJobs::isBackup)
                ? rest.stream()
                        .filter(job ->
                                view.files().stream()
                                        .noneMatch(file -> usersInStack(view, file).contains(job)))
                        .toList()
                : List.of();
    }

    /// The backup jobs to remove before a secret, if nothing else is left of their stack.
    static List<Service> removedWith(
            Exchange exchange, View view, StoredFile file, String reference) {
        if (!isDockerCli(exchange) || !file.id().equals(reference)) {
            return List.of();
        }
        return usersInStack(view, file).stream()
                .filter(each -> isBackup(each) && !isProtected(view, each))
                .toList();
    }

    private static List<Service> usersInStack(View view, StoredFile file) {
        String stack = file.labels().get(StackLabel.NAME);
        return view.usersOf(file.id()).stream()
                .filter(each ->
                        stack != null && stack.equals(each.spec().labels().get(StackLabel.NAME)))
                .toList();
    }

    private static boolean isDockerCli(Exchange exchange) {
        String agent = exchange.header("User-Agent");
        return agent != null && agent.startsWith("Docker-Client");
    }

    private static boolean isBackup(Service service) {
        return service.spec().settings().backupVolume().isPresent();
    }

    private static List<Service> siblings(View view, Service service) {
        String stack = service.spec().labels().get(StackLabel.NAME);
        return stack == null
                ? List.of()
                : view.services().stream()
                        .filter(each ->
                                !each.id().equals(service.id())
                                        && stack.equals(each.spec().labels().get(StackLabel.NAME)))
                        .toList();
    }
}
