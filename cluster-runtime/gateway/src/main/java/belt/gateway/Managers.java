package belt.gateway;

import belt.core.json.JsonObject;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.spec.ApiError;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What is about the cluster itself, such as services, goes to a manager if the engines are in one.
final class Managers {
    private static final Set<String> SEEN = Set.of("nodes", "services", "tasks");
    private static final List<String> PARTS =
            List.of("nodes", "services", "tasks", "swarm", "secrets", "configs", "belt");

    private final Fleet fleet;

    Managers(Fleet fleet) {
        this.fleet = fleet;
    }

    void addTo(Router router) {
        for (String part : PARTS) {
            for (String method : List.of("GET", "POST", "DELETE")) {
                Permission needed =
                        SEEN.contains(part) && method.equals("GET")
                                ? Permission.READ
                                : Permission.ADMIN;
                router.on(needed, method, "/" + part, (exchange, _) -> pass(exchange));
                router.on(
                        needed, method, "/" + part + "/{rest...}", (exchange, _) -> pass(exchange));
            }
        }
    }

    private void pass(Exchange exchange) throws IOException, InterruptedException {
        Member manager =
                find().orElseThrow(() ->
                        ApiError.unavailable(
                                "none of the responding nodes is a manager of a cluster"));
        Forwarding.to(manager, exchange, exchange.path(), exchange.rawQuery());
    }

    /// A manager that answers; empty if the engines are in no cluster.
    Optional<Member> find() throws InterruptedException {
        Fleet.Replies<JsonObject> infos =
                fleet.all(member -> JsonObject.parse(member.get("/info")));
        return infos.done().entrySet().stream()
                .filter(each -> each.getValue().flag("Swarm", "ControlAvailable"))
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
