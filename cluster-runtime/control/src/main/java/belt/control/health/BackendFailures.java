package belt.control.health;

import belt.core.ShellWords;
import belt.model.Node;
import belt.model.NodeId;
import belt.model.NodeState;
import belt.model.Service;
import belt.model.health.NodeWarning;
import belt.model.health.ProblemKind;
import belt.model.route.Route;
import belt.store.View;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// The backends that the proxies of live nodes cannot connect to.
final class BackendFailures {
    /// Leaves time for the proxy's checks and the node's report within one minute.
    private static final Duration THRESHOLD = Duration.ofSeconds(35);

    private final Map<NodeWarning.Backend, Set<String>> nodes = new HashMap<>();

    BackendFailures(View view, Map<NodeId, List<NodeWarning>> warnings) {
        warnings.forEach((id, reported) ->
                view.node(id)
                        .filter(node -> node.status().state() != NodeState.DOWN)
                        .ifPresent(node -> add(node, reported)));
    }

    private void add(Node node, List<NodeWarning> warnings) {
        for (NodeWarning warning : warnings) {
            if (warning instanceof NodeWarning.Backend backend) {
                nodes.computeIfAbsent(backend, _ -> new TreeSet<>())
                        .add(node.description().hostname());
            }
        }
    }

    Optional<Condition> find(Service service, Route route) {
        return find(service, route, false).or(() -> find(service, route, true));
    }

    private Optional<Condition> find(Service service, Route route, boolean timedOut) {
        String name = service.spec().name();
        return Optional.ofNullable(
                        nodes.get(new NodeWarning.Backend(service.id(), route.port(), timedOut)))
                .map(proxies ->
                        "route %s has no backend: connections to port %s of %s %s (from the proxy on %s)"
                                .formatted(
                                        route.url(),
                                        route.port(),
                                        name,
                                        timedOut ? "time out" : "are rejected",
                                        String.join(", ", proxies)))
                .map(message ->
                        Condition.of(ProblemKind.ROUTE_NO_BACKEND, route.place(), name, message)
                                .withCommand(
                                        timedOut
                                                ? "belt doctor"
                                                : "belt logs " + ShellWords.quote(name))
                                .after(THRESHOLD));
    }
}
