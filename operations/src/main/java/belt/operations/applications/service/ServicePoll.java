package belt.operations.applications.service;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.client.TaskSamples;
import belt.model.Availability;
import belt.model.NodeState;
import belt.operations.access.api.NodeIndex;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// What one poll reads about some services. Their tasks and the nodes are read on first use, for all of them.
///
/// @param services in the requested order
/// @param tasks those that match their service's current spec
record ServicePoll(
        ClusterClient client, List<ServiceSummary> services, TaskSamples tasks, NodeIndex nodes) {
    /// @param names names or ids
    static ServicePoll of(ClusterClient client, List<String> names) {
        List<ServiceSummary> services =
                names.size() == 1
                        ? one(client, names.getFirst())
                        : client.services().requireAll(names);
        return new ServicePoll(
                client, services, client.tasks().progress(services), new NodeIndex(client));
    }

    /// Only a listing has the task count that the progress of a global service's update needs.
    private static List<ServiceSummary> one(ClusterClient client, String name) {
        ServiceSummary service = client.services().require(name);
        return service.spec().global() && Convergence.isUpdating(service)
                ? client.services().requireAll(List.of(service.name()))
                : List.of(service);
    }

    ServiceTasks tasksOf(ServiceSummary service) {
        return ServiceTasks.of(client, nodes, service, tasks.sample(service));
    }

    /// Includes the tasks that an update has not replaced, which takes another request.
    ServiceTasks tasksOfAnySpec(ServiceSummary service) {
        return ServiceTasks.of(
                client,
                nodes,
                service,
                client.tasks().samples(List.of(service), Map.of()).sample(service));
    }

    /// Whether a node could run another task of the service if it were not down.
    boolean fitsDownNode(ServiceSummary service) {
        Set<String> down =
                nodes.all().stream()
                        .filter(node ->
                                node.state() == NodeState.DOWN
                                        && node.availability() == Availability.ACTIVE)
                        .map(NodeSummary::hostname)
                        .collect(Collectors.toSet());
        return client.services().placement(service).stream()
                .anyMatch(node -> down.contains(node.hostname()) && node.obstacles().size() == 1);
    }
}
