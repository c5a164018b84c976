package belt.http.swarm.service;

import belt.http.json.JsonWriter;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.LeaderGate;
import belt.http.swarm.node.Lookup;
import belt.model.NodeFit;
import belt.model.Service;

/// `/belt/v1/services/{id}/placement`: which nodes may run another task of a service, and why the others may not.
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
                            cluster.store().read(view -> Lookup.service(view, parts.getFirst()));
                    var verdicts = cluster.control().placement(service);
                    exchange.longJson(200, json -> json.array(verdicts, PlacementApi::write));
                }));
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
