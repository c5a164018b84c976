package belt.http.swarm.service;

import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.Lookup;
import belt.model.Scaling;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.Task;
import belt.model.TaskId;
import belt.model.TaskState;
import belt.model.Usage;
import belt.spec.json.JsonWriter;
import belt.store.View;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// What tasks use, and how a service is scaled by that.
public final class UsageApi {
    /// @param name of the service or the task
    /// @param node empty for a service
    /// @param running how many tasks could have been measured
    private record Row(Service service, String name, String node, long running, Usage usage) {}

    private final LeaderGate gate;

    public UsageApi(LeaderGate gate) {
        this.gate = gate;
    }

    public void addTo(Router router) {
        router.on(Permission.READ, "GET", "/belt/v1/usage", gate.onLeader(UsageApi::ofServices))
                .on(
                        Permission.READ,
                        "GET",
                        "/belt/v1/services/{id}/usage",
                        gate.onLeader(UsageApi::ofTasks))
                .on(
                        Permission.READ,
                        "GET",
                        "/belt/v1/services/{id}/scaling",
                        gate.onLeader(UsageApi::scaling));
    }

    private static void ofServices(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        List<Service> services = leading.store().read(view -> List.copyOf(view.services()));
        Map<ServiceId, Usage> measured =
                leading.control().usage(services.stream().map(Service::id).toList(), false).stream()
                        .collect(Collectors.toMap(Usage::service, each -> each));
        List<Row> rows =
                services.stream()
                        .map(service ->
                                new Row(
                                        service,
                                        service.spec().name(),
                                        "",
                                        leading.store()
                                                .read(view ->
                                                        TaskCounts.of(view, service).running()),
                                        measured.getOrDefault(
                                                service.id(), Usage.none(service.id()))))
                        .toList();
        exchange.longJson(200, json -> json.array(rows, UsageApi::write));
    }

    private static void ofTasks(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        Service service = leading.store().read(view -> Lookup.service(view, parts.getFirst()));
        var measured = new HashMap<TaskId, Usage>();
        for (Usage usage : leading.control().usage(List.of(service.id()), true)) {
            TaskId task = usage.task();
            if (task != null) {
                measured.put(task, usage);
            }
        }
        List<Row> rows =
                leading.store()
                        .read(view ->
                                view.tasksOf(service.id()).stream()
                                        .filter(task -> task.state() == TaskState.RUNNING)
                                        .map(task ->
                                                new Row(
                                                        service,
                                                        task.slotName(service.spec().name()),
                                                        hostname(view, task),
                                                        1,
                                                        measured.getOrDefault(
                                                                task.id(),
                                                                Usage.none(service.id()))))
                                        .toList());
        exchange.longJson(200, json -> json.array(rows, UsageApi::write));
    }

    private static String hostname(View view, Task task) {
        return Optional.ofNullable(task.nodeId())
                .flatMap(view::node)
                .map(node -> node.description().hostname())
                .orElse("");
    }

    private static void write(JsonWriter json, Row row) {
        json.object(o -> {
            o.text("Name", row.name());
            o.textIfAny("Node", row.node());
            o.number("Running", row.running());
            o.number("Measured", row.usage().tasks());
            o.number("NanoCPUs", row.usage().nanoCpus());
            o.number("MemoryBytes", row.usage().memoryBytes());
            row.service()
                    .spec()
                    .autoscale()
                    .ifPresent(scale -> {
                        o.number("Min", scale.min());
                        o.number("Max", scale.max());
                    });
        });
    }

    private static void scaling(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException {
        Service service = leading.store().read(view -> Lookup.service(view, parts.getFirst()));
        Scaling last = service.lastScaling();
        exchange.json(
                200,
                json ->
                        json.object(o -> {
                            o.text(
                                    "State",
                                    leading.control().findScalingState(service.id()).orElse(""));
                            if (last != null) {
                                o.object(
                                        "Last",
                                        l -> {
                                            l.time("At", last.at());
                                            l.number("From", last.from());
                                            l.number("To", last.to());
                                            l.text("Reason", last.reason());
                                        });
                            }
                        }));
    }
}
