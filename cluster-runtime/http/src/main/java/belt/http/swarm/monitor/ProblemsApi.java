package belt.http.swarm.monitor;

import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.LeaderGate;
import belt.model.health.ClusterProblem;
import belt.spec.json.JsonWriter;
import java.util.List;
import java.util.Map;

/// `GET /belt/v1/problems` and `POST /belt/v1/alerts/test`.
public final class ProblemsApi {
    private final LeaderGate gate;

    public ProblemsApi(LeaderGate gate) {
        this.gate = gate;
    }

    public void addTo(Router router) {
        router.on(
                Permission.READ,
                "GET",
                "/belt/v1/problems",
                gate.onLeader((exchange, _, leading) -> {
                    List<ClusterProblem> problems = leading.control().problems();
                    exchange.longJson(200, json -> json.object(o -> write(o, problems)));
                }));
        router.on(
                Permission.ADMIN,
                "POST",
                "/belt/v1/alerts/test",
                gate.onLeader((exchange, _, leading) -> {
                    Map<String, String> errors = leading.control().testAlerts();
                    exchange.longJson(200, json -> json.object(o -> o.texts("Errors", errors)));
                }));
    }

    static void write(JsonWriter out, List<ClusterProblem> problems) {
        out.array(
                "Problems",
                problems,
                (json, problem) ->
                        json.object(o -> {
                            o.text("Kind", problem.kind().id());
                            o.text("Subject", problem.subject());
                            o.textIfAny("Owner", problem.owner());
                            o.text("Message", problem.message());
                            o.text("Command", problem.command());
                            o.time("Since", problem.since());
                        }));
    }
}
