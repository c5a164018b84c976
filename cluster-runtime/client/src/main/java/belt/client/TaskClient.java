package belt.client;

import static belt.client.ApiRequests.NOTHING;
import static belt.client.ApiRequests.filters;
import static belt.client.ApiRequests.word;

import belt.client.link.TcpTunnel;
import belt.model.route.ProbeRequest;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The cluster's tasks.
public final class TaskClient {
    private static final int SAMPLE = 200;

    private final ApiRequests api;

    TaskClient(ApiRequests api) {
        this.api = api;
    }

    /// Tasks by the API's filters: `service`, `node`, `desired-state`, `name`, `id`, `_up-to-date`.
    public List<TaskSummary> list(Map<String, List<String>> filters) {
        return TaskDecoder.decodeAll(api.getList("/tasks" + filters(filters)));
    }

    /// Those of some slots. An older manager returns all.
    public List<TaskSummary> list(
            Map<String, List<String>> filters, long firstSlot, long lastSlot) {
        return TaskDecoder.decodeAll(
                api.getList("/tasks" + filters(filters) + "&slots=" + firstSlot + "-" + lastSlot));
    }

    /// A service's tasks; of a large replicated one the newest in each state.
    public TaskSummary.Sample sample(ServiceSummary service, Map<String, List<String>> filters) {
        Wire.Reply reply = api.send("GET", samplePath(service, filters), NOTHING);
        return new TaskSummary.Sample(
                TaskDecoder.decodeAll(api.list(reply.body())),
                TaskDecoder.omitted(reply.header("belt-omitted-tasks")));
    }

    /// As {@link #sample} for several services. Sends no request yet.
    public TaskSamples samples(
            Collection<ServiceSummary> services, Map<String, List<String>> filters) {
        return new TaskSamples(this, services, filters);
    }

    /// The same for the tasks that match their service's current spec.
    public TaskSamples upToDate(Collection<ServiceSummary> services) {
        return samples(services, Map.of("_up-to-date", List.of("true")));
    }

    static String samplePath(ServiceSummary service, Map<String, List<String>> filters) {
        var own = new HashMap<>(filters);
        own.put("service", List.of(service.id()));
        return "/tasks" + filters(own) + (service.isLarge() ? "&sample=" + SAMPLE : "");
    }

    /// @param name id, or id prefix
    public TaskSummary require(String name) {
        return new TaskDecoder().decode(api.getObject("/tasks/" + word(name)));
    }

    /// Connects to a TCP port of a task that runs on this client's node.
    ///
    /// @throws BeltException.Conflict if the task is not running there
    /// @throws BeltException.OperationFailed if the port does not accept the connection
    public TcpTunnel connect(String task, int port) {
        return api.requireSupport(() -> api.upgrade(portPath(task, port)));
    }

    /// Checks the role and the node's version as {@link #connect} does, without connecting to the task.
    public void checkConnect(String task, int port) {
        api.requireSupport(() -> api.post(portPath(task, port)));
    }

    /// Tests a route through a proxy task on this client's node.
    ///
    /// @return the proxy's HTTP status; empty if the node's beltd is too old
    public Optional<Integer> probeRoute(String task, ProbeRequest request) {
        return api.find(
                        "/belt/v1/tasks/"
                                + word(task)
                                + "/route-probe?host="
                                + word(request.host())
                                + "&path="
                                + word(request.path())
                                + "&protocol="
                                + request.protocol().text())
                .map(json -> (int) json.number("Status"));
    }

    private static String portPath(String task, int port) {
        return "/belt/v1/tasks/" + word(task) + "/ports/" + port;
    }

    /// The container of a task that runs on this client's node.
    public Optional<ContainerDetails> findContainer(TaskSummary task) {
        return api.find("/containers/" + word(task.containerId()) + "/json")
                .map(ContainerDetails::of);
    }
}
