package belt.http.swarm.service;

import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.Lookup;
import belt.http.swarm.node.Requests;
import belt.model.Balance;
import belt.model.NodeFit;
import belt.model.NodeId;
import belt.model.Service;
import belt.model.ServiceId;
import belt.model.TaskId;
import belt.spec.json.JsonWriter;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Where tasks run: which nodes may run another task of a service and why the others may not, which tasks are better moved, and their moves.
public final class PlacementApi {
    private final LeaderGate gate;

    public PlacementApi(LeaderGate gate) {
        this.gate = gate;
    }

    public void addTo(Router router) {
        router.on(
                        Permission.READ,
                        "GET",
                        "/belt/v1/services/{id}/placement",
                        gate.onLeader((exchange, parts, cluster) -> {
                            Service service =
                                    cluster.store()
                                            .read(view -> Lookup.service(view, parts.getFirst()));
                            var verdicts = cluster.control().placement(service);
                            exchange.longJson(
                                    200, json -> json.array(verdicts, PlacementApi::write));
                        }))
                .on(
                        Permission.READ,
                        "GET",
                        "/belt/v1/balance",
                        gate.onLeader(PlacementApi::balance))
                .on("POST", "/belt/v1/services/{id}/move", gate.onLeader(PlacementApi::move));
    }

    private static void balance(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException {
        Set<ServiceId> chosen =
                leading.store()
                        .read(view ->
                                Stream.of(exchange.query().text("services").split(","))
                                        .filter(name -> !name.isEmpty())
                                        .map(name -> Lookup.service(view, name).id())
                                        .collect(Collectors.toSet()));
        Balance balance = leading.control().balance(chosen);
        exchange.longJson(
                200,
                json ->
                        json.object(o -> {
                            o.array(
                                    "Moves",
                                    balance.moves(),
                                    (w, move) ->
                                            w.object(m -> {
                                                m.text("TaskID", move.task().value());
                                                m.text("ServiceID", move.service().value());
                                                m.text("Service", move.serviceName());
                                                m.number("Slot", move.slot());
                                                m.text("From", move.from());
                                                m.text("To", move.to());
                                                m.text("NodeID", move.target().value());
                                            }));
                            o.texts("Fixed", balance.fixed());
                        }));
    }

    private static void move(
            Exchange exchange, List<String> parts, LocalNode.Standing.Leading leading)
            throws IOException, InterruptedException {
        Service service = leading.store().read(view -> Lookup.service(view, parts.getFirst()));
        var targets = new HashMap<TaskId, NodeId>();
        Requests.body(exchange)
                .textMap("Targets")
                .forEach((task, node) ->
                        targets.put(
                                new TaskId(task),
                                leading.store().read(view -> Lookup.node(view, node)).id()));
        leading.control().moveTasks(service.id(), targets);
        exchange.empty(200);
    }

    private static void write(JsonWriter json, NodeFit fit) {
        json.object(o -> {
            o.text("NodeID", fit.node().value());
            o.text("Hostname", fit.hostname());
            o.array("Obstacles", fit.obstacles(), PlacementApi::obstacle);
        });
    }

    private static void obstacle(JsonWriter json, NodeFit.Obstacle obstacle) {
        json.object(o -> {
            o.text("Summary", obstacle.summary());
            o.text("Evidence", obstacle.evidence());
            o.text("Change", obstacle.change());
            if (!obstacle.volume().isEmpty()) {
                o.text("Volume", obstacle.volume());
            }
        });
    }
}
