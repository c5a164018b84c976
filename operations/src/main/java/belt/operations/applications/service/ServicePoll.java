package belt.operations.applications.service;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.TaskSamples;
import belt.operations.access.api.NodeIndex;
import java.util.List;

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
}
