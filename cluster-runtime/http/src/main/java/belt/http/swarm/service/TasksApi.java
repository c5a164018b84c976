package belt.http.swarm.service;

import belt.http.dto.TaskJson;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.Filters;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.Lookup;
import belt.model.Network;
import belt.model.NodeId;
import belt.model.ServiceId;
import belt.model.ServiceSpec;
import belt.model.Task;
import belt.model.TaskSpec;
import belt.model.TaskState;
import belt.model.TaskStatus;
import belt.spec.json.Words;
import belt.store.View;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `/tasks`.
public final class TasksApi {
    private static final Set<String> FILTERS =
            Set.of(
                    "id",
                    "name",
                    "label",
                    "service",
                    "node",
                    "desired-state",
                    "runtime",
                    "_up-to-date");
    private static final Set<String> STATES =
            Arrays.stream(TaskState.values()).map(Words::of).collect(Collectors.toSet());

    private final LeaderGate gate;

    public TasksApi(LeaderGate gate) {
        this.gate = gate;
    }

    public void addTo(Router router) {
        router.on(Permission.READ, "GET", "/tasks", gate.onLeader(this::list))
                .on(Permission.READ, "GET", "/tasks/{id}", gate.onLeader(this::inspect));
    }

    private record Row(Task task, @Nullable ServiceSpec spec, List<Network> networks) {}

    private static Row row(View view, Task task) {
        return new Row(
                view.isStranded(task)
                        ? task.withStatus(
                                task.status().withError(TaskStatus.NODE_DOWN), task.meta())
                        : task,
                view.spec(task.serviceId(), task.specVersion()).orElse(null),
                task.attachments().stream()
                        .flatMap(each -> view.network(each.network()).stream())
                        .toList());
    }

    private void inspect(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster) {
        Row row = cluster.store().read(view -> row(view, Lookup.task(view, parts.getFirst())));
        exchange.json(200, json -> TaskJson.write(json, row.task(), row.spec(), row.networks()));
    }

    private void list(Exchange exchange, List<String> parts, LocalNode.Standing.Leading cluster)
            throws IOException {
        Filters filters = Filters.parse(exchange, FILTERS);
        filters.requireWords("desired-state", STATES, "desired-state");
        var selection = new TaskSelection(exchange.query());
        List<Row> rows = cluster.store().read(view -> rows(view, filters, selection, cluster));
        if (!selection.omitted().isEmpty()) {
            exchange.with(TaskSelection.OMITTED, selection.omitted());
        }
        exchange.longJson(
                200,
                json ->
                        json.array(
                                rows,
                                (o, row) ->
                                        TaskJson.write(
                                                o,
                                                row.task(),
                                                row.spec(),
                                                row.networks(),
                                                selection.takeSlots(row.task()))));
    }

    private static List<Row> rows(
            View view,
            Filters filters,
            TaskSelection selection,
            LocalNode.Standing.Leading cluster) {
        Set<ServiceId> services = new HashSet<>();
        filters.all("service").forEach(each -> services.add(service(view, each)));
        Set<NodeId> nodes = new HashSet<>();
        filters.all("node").forEach(each -> nodes.add(Lookup.node(view, each).id()));
        boolean narrowed =
                Stream.of("id", "name", "label", "desired-state", "runtime").anyMatch(filters::has);
        boolean byAge = filters.has("_up-to-date");
        for (Collection<Task> some : candidates(view, filters, services, nodes)) {
            for (Task task : some) {
                NodeId node = task.nodeId();
                if (selection.covers(task)
                        && (nodes.isEmpty() || node != null && nodes.contains(node))
                        && (!narrowed || matches(view, task, filters))
                        && (!byAge || isAsUpToDate(view, task, filters, cluster))) {
                    selection.add(task);
                }
            }
        }
        return selection.tasks().stream().map(task -> row(view, task)).toList();
    }

    /// A removed service can still be queried by its id, while its tasks stop.
    private static ServiceId service(View view, String text) {
        ServiceId id = new ServiceId(text);
        return view.tasksOf(id).isEmpty() ? Lookup.service(view, text).id() : id;
    }

    private static List<Collection<Task>> candidates(
            View view, Filters filters, Set<ServiceId> services, Set<NodeId> nodes) {
        if (!services.isEmpty()) {
            return services.stream().map(view::tasksOf).toList();
        }
        if (nodes.isEmpty() && filters.has("label")) {
            return view.services().stream()
                    .filter(service -> filters.labels("label", service.spec().labels()))
                    .map(service -> view.tasksOf(service.id()))
                    .toList();
        }
        return nodes.isEmpty() ? List.of(view.tasks()) : nodes.stream().map(view::tasksOn).toList();
    }

    private static boolean matches(View view, Task task, Filters filters) {
        return filters.prefix("id", task.id().value())
                && (!filters.has("name") || filters.prefix("name", Lookup.name(view, task)))
                && (!filters.has("label") || filters.labels("label", serviceLabels(view, task)))
                && filters.any("desired-state", word -> word.equals(desired(view, task)))
                && (!filters.has("runtime") || isRuntime(view, task, filters));
    }

    private static String desired(View view, Task task) {
        return TaskJson.desired(task, view.spec(task.serviceId(), task.specVersion()).orElse(null));
    }

    private static boolean isRuntime(View view, Task task, Filters filters) {
        return view.spec(task.serviceId(), task.specVersion())
                .map(spec -> filters.any("runtime", word -> isRuntime(word, spec.task())))
                .orElse(true);
    }

    static boolean isRuntime(String word, TaskSpec task) {
        return switch (task.runtime()) {
            case CONTAINER -> word.equals("container") || word.isEmpty();
            case EXEC -> word.equals("belt/exec");
        };
    }

    private static Map<String, String> serviceLabels(View view, Task task) {
        return view.service(task.serviceId()).map(each -> each.spec().labels()).orElse(Map.of());
    }

    /// Clients that wait for an update count the tasks that are up to date.
    private static boolean isAsUpToDate(
            View view, Task task, Filters filters, LocalNode.Standing.Leading cluster) {
        boolean current =
                view.service(task.serviceId())
                        .map(service -> cluster.control().isUpToDate(view, service, task))
                        .orElse(false);
        return filters.any("_up-to-date", word -> word.equals("true") == current);
    }
}
