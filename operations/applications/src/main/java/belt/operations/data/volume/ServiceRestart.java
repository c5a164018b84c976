package belt.operations.data.volume;

import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.model.TaskState;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Polling;
import belt.operations.applications.service.Convergence;
import belt.operations.workspace.invocation.Reporter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Waits for the services that a handover stopped, and reports their downtime.
public record ServiceRestart(
        Apis apis, Convergence convergence, Polling silentPolling, Reporter out) {
    void await(
            List<String> services, List<ClaimedVolume> group, NodeSummary target, long heldAtNanos)
            throws InterruptedException {
        var startedAtNanos = new CompletableFuture<Long>();
        Thread watcher =
                Thread.ofVirtual()
                        .name("volume-downtime")
                        .start(() -> watchStart(services, group, target, startedAtNanos));
        try {
            convergence.awaitRestart(services);
            List<String> companions =
                    group.stream()
                            .filter(each ->
                                    !each.claim().nodeId().equals(target.id()) && each.reachable())
                            .flatMap(each -> each.companions().stream())
                            .filter(each -> !each.isJob() && each.running() > 0)
                            .map(ServiceSummary::name)
                            .filter(name -> !services.contains(name))
                            .distinct()
                            .toList();
            if (!companions.isEmpty()) {
                convergence.awaitRestart(companions);
            }
        } finally {
            watcher.interrupt();
        }
        out.say(
                String.format(
                        Locale.ROOT,
                        "%s %s stopped for %.1f s",
                        String.join(", ", services),
                        services.size() == 1 ? "was" : "were",
                        (startedAtNanos.getNow(System.nanoTime()) - heldAtNanos) / 1e9));
    }

    /// Convergence also waits for the tasks to stay up, which is not downtime.
    private void watchStart(
            List<String> services,
            List<ClaimedVolume> group,
            NodeSummary target,
            CompletableFuture<Long> startedAtNanos) {
        try {
            if (silentPolling.until(() -> servicesRun(services, group, target))) {
                startedAtNanos.complete(System.nanoTime());
            }
        } catch (BeltException e) {
            out.detail(String.valueOf(e.getMessage()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean servicesRun(
            List<String> services, List<ClaimedVolume> group, NodeSummary target)
            throws InterruptedException {
        List<TaskSummary> tasks =
                apis.manager()
                        .client()
                        .tasks()
                        .list(
                                Map.of(
                                        "node",
                                        List.of(target.id()),
                                        "desired-state",
                                        List.of("running")));
        return group.stream()
                .allMatch(volume ->
                        volume.services().stream()
                                .filter(service -> services.contains(service.name()))
                                .allMatch(service ->
                                        tasks.stream()
                                                .anyMatch(task ->
                                                        task.serviceId().equals(service.id())
                                                                && task.state() == TaskState.RUNNING
                                                                && ClaimedVolume.usedBy(
                                                                                service,
                                                                                task.slot())
                                                                        .contains(volume.name()))));
    }
}
