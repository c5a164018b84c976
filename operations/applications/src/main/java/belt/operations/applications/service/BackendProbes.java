package belt.operations.applications.service;

import belt.client.ClusterClient;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.model.route.BackendProtocol;
import belt.model.route.ProbeRequest;
import belt.model.route.Route;
import belt.operations.access.api.Apis;
import belt.operations.applications.service.RouteState.Stage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// Tests through a proxy whether the services of routes respond. Thread-safe; the lock guards the clients of the nodes.
final class BackendProbes {
    /// How many other nodes are tried if the manager runs no proxy.
    private static final int MAX_NODES = 2;

    private record Backend(String service, int port, BackendProtocol protocol) {}

    private final Function<TaskSummary, Optional<ClusterClient>> nodeOf;
    private final Map<Backend, CompletableFuture<Optional<Integer>>> statuses =
            new ConcurrentHashMap<>();
    private final Map<String, Optional<ClusterClient>> nodes = new HashMap<>();

    /// @param nodeOf the API of a task's node, if the caller can reach it
    BackendProbes(Function<TaskSummary, Optional<ClusterClient>> nodeOf) {
        this.nodeOf = nodeOf;
    }

    static BackendProbes through(Apis apis) {
        return new BackendProbes(task -> {
            try {
                return Optional.of(
                        apis.ofNode(apis.manager().client().nodes().require(task.nodeId())));
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return Optional.empty();
            }
        });
    }

    /// Makes the next check repeat the probes that did not succeed.
    void forgetFailures() {
        statuses.values().removeIf(status -> status.join().orElse(0) != ProbeRequest.RESPONDED);
    }

    /// @param ready the state of a route for which the proxy is ready, apart from its certificate
    RouteState check(RouteState ready, ClusterClient manager, List<TaskSummary> proxies) {
        Route route = ready.route();
        Optional<Integer> status =
                statuses.computeIfAbsent(
                                new Backend(ready.service(), route.port(), route.protocol()),
                                _ ->
                                        CompletableFuture.supplyAsync(
                                                () -> probe(route, manager, proxies),
                                                Thread::startVirtualThread))
                        .join();
        if (status.isEmpty()) {
            return ready.stage() != Stage.SERVED
                    ? ready
                    : new RouteState(
                            ready.service(), route, Stage.UNTESTED, ready.problem(), ready.next());
        }
        if (status.get() == ProbeRequest.RESPONDED) {
            return ready;
        }
        String reason =
                switch (status.get()) {
                    case 503 -> "accepts no connections on port " + route.port();
                    case 502 ->
                            "sends no valid response on port "
                                    + route.port()
                                    + (route.protocol() == BackendProtocol.HTTP
                                            ? "; for gRPC, set protocol: h2c"
                                            : " with protocol h2c");
                    default -> "does not respond in time on port " + route.port();
                };
        return new RouteState(
                ready.service(),
                route,
                Stage.NO_RESPONSE,
                route.place() + " is not served: " + ready.service() + " " + reason,
                "belt logs " + ready.service());
    }

    private Optional<Integer> probe(Route route, ClusterClient manager, List<TaskSummary> proxies) {
        return Stream.concat(
                        proxies.stream().map(task -> ask(_ -> Optional.of(manager), task, route)),
                        proxies.stream()
                                .limit(MAX_NODES)
                                .map(task -> ask(this::findNode, task, route)))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<Integer> ask(
            Function<TaskSummary, Optional<ClusterClient>> node, TaskSummary task, Route route) {
        try {
            return node.apply(task)
                    .flatMap(
                            client -> client.tasks().probeRoute(task.id(), ProbeRequest.of(route)));
        } catch (BeltException _) {
            return Optional.empty(); // the task is not on that node, or the node is unreachable
        }
    }

    private synchronized Optional<ClusterClient> findNode(TaskSummary task) {
        return nodes.computeIfAbsent(task.nodeId(), _ -> nodeOf.apply(task));
    }
}
