package belt.client;

import static belt.client.ApiRequests.NOTHING;
import static belt.client.ApiRequests.filters;
import static belt.client.ApiRequests.word;

import belt.client.link.TcpTunnel;
import belt.core.BeltException;
import belt.model.route.ProbeRequest;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// The cluster's tasks.
public final class TaskClient {
    private static final int SAMPLE = 200;

    private final ApiRequests api;

    TaskClient(ApiRequests api) {
        this.api = api;
    }

    /// Tasks by the API's filters: `service`, `node`, `desired-state`, `name`, `id`, `_up-to-date`. Only for results that are known to be small.
    public List<TaskSummary> list(Map<String, List<String>> filters) {
        return TaskDecoder.decodeAll(api.getList("/tasks" + filters(filters)));
    }

    /// Those of some slots.
    public List<TaskSummary> list(
            Map<String, List<String>> filters, long firstSlot, long lastSlot) {
        return TaskDecoder.decodeAll(
                api.getList("/tasks" + filters(filters) + "&slots=" + firstSlot + "-" + lastSlot));
    }

    /// The tasks that {@link #list} would return; empty if they are too many for one response.
    public Optional<List<TaskSummary>> findAll(Map<String, List<String>> filters) {
        return findAll(filters, "");
    }

    /// The same for the tasks from a slot on.
    Optional<List<TaskSummary>> findAllFrom(Map<String, List<String>> filters, long firstSlot) {
        return findAll(filters, "&slots=" + firstSlot + "-" + Integer.MAX_VALUE);
    }

    private Optional<List<TaskSummary>> findAll(Map<String, List<String>> filters, String range) {
        return findAllAt(
                "/tasks" + filters(filters) + range + "&sample=" + ServiceSummary.MAX_LISTED_TASKS);
    }

    /// The tasks of a service or stack by its name; empty if they are many, or the service does not exist.
    public Optional<List<TaskSummary>> findAll(Read tasks) {
        try {
            return findAllAt(tasks.target());
        } catch (BeltException.NotFound _) {
            return Optional.empty();
        }
    }

    private Optional<List<TaskSummary>> findAllAt(String path) {
        Wire.Reply reply = api.send("GET", path, NOTHING);
        return TaskDecoder.omitted(reply.header("belt-omitted-tasks")).isEmpty()
                ? Optional.of(
                        TaskDecoder.decodeAll(api.list(reply.body())).stream()
                                .sorted(Comparator.comparing(TaskSummary::createdAt))
                                .toList())
                : Optional.empty();
    }

    /// Streams the tasks that {@link #list} would return.
    public void forEach(Map<String, List<String>> filters, Consumer<TaskSummary> action) {
        var decoder = new TaskDecoder();
        api.forEach("/tasks" + filters(filters), task -> action.accept(decoder.decode(task)));
    }

    /// All matching tasks in compact form.
    public List<TaskGroup> groups(Map<String, List<String>> filters) {
        var grouper = new TaskGrouper();
        api.forEach(
                "/tasks" + filters(filters) + (filters.isEmpty() ? "?" : "&") + "grouped=1",
                grouper::add);
        return grouper.groups();
    }

    /// All tasks of a service. Each page is requested when the iteration reaches it.
    ///
    /// @param service from a list, so that it has task counts
    public Iterable<List<TaskSummary>> pages(
            ServiceSummary service, Map<String, List<String>> filters) {
        return () -> new TaskPages(this, service, filters);
    }

    /// A service's tasks, oldest first. For a large service, only the newest in each state, so checks that protect data must not use it.
    public TaskSummary.Sample sample(ServiceSummary service, Map<String, List<String>> filters) {
        return sample(service, filters, ServiceSummary.MAX_LISTED_TASKS);
    }

    TaskSummary.Sample sample(
            ServiceSummary service, Map<String, List<String>> filters, int limit) {
        Wire.Reply reply = api.send("GET", samplePath(service, filters, limit), NOTHING);
        return new TaskSummary.Sample(
                TaskDecoder.decodeAll(api.list(reply.body())).stream()
                        .sorted(
                                Comparator.comparing(TaskSummary::createdAt)
                                        .thenComparingLong(TaskSummary::slot))
                        .toList(),
                TaskDecoder.omitted(reply.header("belt-omitted-tasks")));
    }

    /// As {@link #sample} for several services. Sends no request yet.
    public TaskSamples samples(
            Collection<ServiceSummary> services, Map<String, List<String>> filters) {
        return new TaskSamples(this, services, filters, ServiceSummary.MAX_LISTED_TASKS);
    }

    /// The same without filters, and without a further request if the tasks are few.
    ///
    /// @param tasks includes those of all these services
    public TaskSamples samples(Collection<ServiceSummary> services, Read tasks) {
        TaskSamples samples = samples(services, Map.of());
        findAll(tasks)
                .ifPresent(all ->
                        samples.keep(services.stream().map(ServiceSummary::id).toList(), all));
        return samples;
    }

    /// The same for the tasks that match their service's current spec.
    public TaskSamples upToDate(Collection<ServiceSummary> services) {
        return samples(services, Map.of("_up-to-date", List.of("true")));
    }

    static String samplePath(ServiceSummary service, Map<String, List<String>> filters, int limit) {
        var own = new HashMap<>(filters);
        own.put("service", List.of(service.id()));
        // A service can have more tasks than it appears to, such as after it is scaled down.
        return "/tasks" + filters(own) + "&sample=" + (service.isLarge() ? SAMPLE : limit);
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
        return api.upgrade(portPath(task, port));
    }

    /// Checks the role as {@link #connect} does, without connecting to the task.
    public void checkConnect(String task, int port) {
        api.post(portPath(task, port));
    }

    /// Whether a task on this client's node is known to refuse the connections that a published port would forward to it.
    public boolean refuses(String task, int port) {
        return api.find(portPath(task, port)).filter(json -> json.flag("Refused")).isPresent();
    }

    /// Tests a route through a proxy task on this client's node.
    ///
    /// @return the proxy's HTTP status; empty if the task is gone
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
}
