package belt.cli.command.service;

import belt.client.ClusterClient;
import belt.client.LogStream;
import belt.client.Read;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.operations.access.api.NodeIndex;
import belt.operations.applications.service.TaskName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The task names in front of log lines, for example `web.1.k2j5q0x8y1ab@node1`. Thread-safe.
final class LogPrefixes {

    /// After this many lookups of single tasks, listing a service's tasks and all nodes saves round trips.
    private static final int LOOKUPS_PER_LISTING = 10;

    /// Keeps the listings of a large service rare while its tasks are being replaced.
    private static final int LISTED_TASKS_PER_LOOKUP = 100;

    private final ClusterClient client;
    private final Map<String, String> names = new HashMap<>();
    private final Map<String, ServiceSummary> services = new HashMap<>();
    private final Map<String, String> hostnames = new HashMap<>();
    private final Map<String, Integer> lookupsLeft = new HashMap<>();
    private int nodeLookups;

    LogPrefixes(ClusterClient client) {
        this.client = client;
    }

    /// Call this before opening the log. Once the log occupies the connection, a lookup needs another TLS handshake.
    synchronized void prepare(List<ServiceSummary> known, Read ofServices) {
        known.forEach(service -> services.put(service.id(), service));
        List<TaskSummary> tasks =
                client.tasks().findAll(ofServices).orElse(List.of()).stream()
                        .filter(task -> services.containsKey(task.serviceId()))
                        .toList();
        var nodes = new NodeIndex(client);
        if (client.hasRead(Read.NODES)) { // retained logs may be on any of them
            nodes.all().forEach(node -> hostnames.put(node.id(), node.hostname()));
        }
        nodes.read(tasks.stream().map(TaskSummary::nodeId).toList());
        for (TaskSummary task : tasks) {
            nodes.find(task.nodeId())
                    .ifPresent(node -> {
                        hostnames.put(node.id(), node.hostname());
                        add(task);
                    });
        }
    }

    /// Finds the name of a line's task. The cluster may have deleted a task whose lines have a slot.
    ///
    /// @param service null if it is not known
    synchronized void learn(LogStream.Line line, @Nullable ServiceSummary service) {
        String taskId = line.taskId();
        if (names.containsKey(taskId)) {
            return;
        }
        Long slot = line.slot();
        if (slot == null || service == null) {
            lookUp(taskId);
        } else {
            names.put(
                    taskId,
                    name(
                            service.name(),
                            slot > 0 ? slot.toString() : line.nodeId(),
                            taskId,
                            hostname(line.nodeId())));
        }
        names.putIfAbsent(taskId, TaskTable.id(taskId, false));
    }

    synchronized String of(String taskId) {
        return names.getOrDefault(taskId, taskId);
    }

    private String hostname(String nodeId) {
        if (!hostnames.containsKey(nodeId) && ++nodeLookups % LOOKUPS_PER_LISTING == 0) {
            listNodes();
        }
        return hostnames.computeIfAbsent(
                nodeId,
                id -> {
                    try {
                        return client.nodes().require(id).hostname();
                    } catch (BeltException.NotFound _) {
                        return id;
                    }
                });
    }

    private void listNodes() {
        client.nodes().list().forEach(node -> hostnames.put(node.id(), node.hostname()));
    }

    private static String name(String service, String slot, String taskId, String hostname) {
        return "%s.%s.%s@%s".formatted(service, slot, TaskTable.id(taskId, false), hostname);
    }

    private void lookUp(String taskId) {
        try {
            TaskSummary task = client.tasks().require(taskId);
            add(task);
            int left = lookupsLeft.getOrDefault(task.serviceId(), LOOKUPS_PER_LISTING) - 1;
            lookupsLeft.put(
                    task.serviceId(),
                    left > 0
                            ? left
                            : LOOKUPS_PER_LISTING
                                    + addAll(task.serviceId()) / LISTED_TASKS_PER_LOOKUP);
        } catch (BeltException.NotFound _) {
            // The output of a removed task is printed with its ID.
        }
    }

    /// @return the number of the service's tasks
    private int addAll(String serviceId) {
        listNodes();
        List<TaskSummary> tasks = client.tasks().list(Map.of("service", List.of(serviceId)));
        tasks.stream().filter(task -> hostnames.containsKey(task.nodeId())).forEach(this::add);
        return tasks.size();
    }

    private void add(TaskSummary task) {
        try {
            String service =
                    services.computeIfAbsent(task.serviceId(), client.services()::require).name();
            names.put(
                    task.id(),
                    name(service, TaskName.slotOf(task), task.id(), hostname(task.nodeId())));
        } catch (BeltException.NotFound _) {
            // Its service has been removed.
        }
    }
}
