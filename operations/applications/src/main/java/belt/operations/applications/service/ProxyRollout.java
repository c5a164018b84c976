package belt.operations.applications.service;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.model.TaskState;
import belt.model.route.ProxyLabels;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How far the proxy's tasks are with its latest configuration, at one moment.
///
/// @param proxy null if the leader has not created it
record ProxyRollout(@Nullable ServiceSummary proxy, List<TaskSummary> tasks) {
    static final String WHY = "belt why " + ProxyLabels.SERVICE;

    static ProxyRollout of(ClusterClient client) {
        return client.services()
                .find(ProxyLabels.SERVICE)
                .filter(each -> ProxyLabels.isProxy(each.labels()))
                .map(each ->
                        new ProxyRollout(
                                each, client.tasks().list(Map.of("service", List.of(each.id())))))
                .orElse(new ProxyRollout(null, List.of()));
    }

    /// Empty if the proxy does not have it.
    String label(String key) {
        return proxy == null ? "" : proxy.labels().getOrDefault(key, "");
    }

    /// Whether the latest configuration has the service's routes.
    boolean isConfiguredFor(ServiceSummary service) {
        return label(ProxyLabels.SERVES + service.id())
                .equals(service.spec().settings().routingDigest());
    }

    /// The tasks that get new connections.
    List<TaskSummary> serving() {
        return tasks.stream()
                .filter(task -> task.running() && task.desired() == TaskState.RUNNING)
                .toList();
    }

    boolean isCurrent(TaskSummary task) {
        return proxy != null
                && task.spec().container().configs().equals(proxy.spec().container().configs());
    }

    boolean isComplete() {
        List<TaskSummary> serving = serving();
        return !serving.isEmpty() && serving.stream().allMatch(this::isCurrent);
    }

    /// Whether the latest configuration has failed on each node that it is waited for on.
    boolean isFailing() {
        Set<String> failed =
                tasks.stream()
                        .filter(this::isCurrent)
                        .filter(task ->
                                Set.of(TaskState.FAILED, TaskState.REJECTED).contains(task.state()))
                        .map(TaskSummary::nodeId)
                        .collect(Collectors.toSet());
        List<TaskSummary> serving = serving();
        Stream<TaskSummary> awaited =
                serving.isEmpty()
                        ? tasks.stream().filter(task -> task.desired() == TaskState.RUNNING)
                        : serving.stream().filter(task -> !isCurrent(task));
        return !isComplete()
                && !failed.isEmpty()
                && awaited.map(TaskSummary::nodeId).allMatch(failed::contains);
    }
}
