package belt.http.swarm.monitor;

import belt.core.json.JsonObject;
import belt.http.dto.MetricsText;
import belt.http.dto.NodeJson;
import belt.http.dto.ServiceJson;
import belt.http.server.Exchange;
import belt.http.server.Permission;
import belt.http.server.Router;
import belt.http.swarm.node.LocalNode;
import belt.http.swarm.node.OwnInfo;
import belt.http.swarm.service.TaskCounts;
import belt.model.Node;
import belt.model.NodeCondition;
import belt.model.Service;
import belt.model.ServiceMode;
import belt.model.TaskState;
import belt.model.health.ClusterProblem;
import belt.model.health.ProblemKind;
import belt.spec.json.Words;
import belt.store.View;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// `GET /metrics` for Prometheus: this node, its part in the Raft group, and on the leader the whole cluster, so that a
/// sum over all nodes counts nothing twice.
public final class MetricsApi {
    private final LocalNode local;
    private final OwnInfo own;

    public MetricsApi(LocalNode local, OwnInfo own) {
        this.local = local;
        this.own = own;
    }

    public void addTo(Router router) {
        router.on(Permission.METRICS, "GET", "/metrics", (exchange, _) -> metrics(exchange));
    }

    private void metrics(Exchange exchange) {
        var text = new MetricsText();
        LocalNode.Standing standing = local.standing();
        node(text, standing);
        local.measure(text);
        ProcessMetrics.write(text);
        JsonObject raft = local.raft();
        if (!raft.isEmpty()) {
            raft(text, raft);
        }
        if (standing instanceof LocalNode.Standing.Leading(var store, var control)) {
            problems(text, control.problems());
            store.read(view -> {
                cluster(text, view);
                return true;
            });
        }
        exchange.send(200, MetricsText.TYPE, text.bytes());
    }

    private void node(MetricsText text, LocalNode.Standing standing) {
        LocalNode.Facts facts = local.facts();
        text.gauge("belt_build_info", "The version of beltd.")
                .value(1, "version", own.beltVersion());
        text.gauge("belt_node_info", "This node in its cluster.")
                .value(
                        1,
                        "hostname",
                        own.hostname(),
                        "node_id",
                        facts.id() == null ? "" : facts.id().value(),
                        "role",
                        facts.manager() ? "manager" : "worker",
                        "state",
                        Words.of(facts.state()));
        text.gauge("belt_node_leader", "Whether this node leads the cluster.")
                .value(standing instanceof LocalNode.Standing.Leading ? 1 : 0);
        local.certificateEnd()
                .ifPresent(end ->
                        text.gauge(
                                        "belt_node_certificate_expiry_timestamp_seconds",
                                        "When this node's certificate in the cluster expires.")
                                .value(end.getEpochSecond()));
    }

    private static void raft(MetricsText text, JsonObject raft) {
        text.gauge("belt_raft_term", "The current term.").value(raft.number("Term"));
        text.gauge("belt_raft_committed_index", "The last entry known to be committed.")
                .value(raft.number("Committed"));
        text.gauge("belt_raft_applied_index", "The last entry in the store.")
                .value(raft.number("Applied"));
        text.gauge("belt_raft_disk_bytes", "The size of the log and its snapshots.")
                .value(raft.number("DiskBytes"));
        text.gauge(
                "belt_raft_peer_reachable",
                "Whether another manager is responding to the leader; 1 on followers.");
        for (JsonObject peer : raft.objects("Peers")) {
            text.value(peer.flag("Reachable") ? 1 : 0, "node_id", peer.text("ID"));
        }
    }

    private static void cluster(MetricsText text, View view) {
        var kinds = new HashMap<List<Enum<?>>, Integer>();
        for (Node node : view.nodes()) {
            kinds.merge(
                    List.of(
                            node.spec().role(),
                            NodeJson.status(node).state(),
                            node.spec().availability()),
                    1,
                    Integer::sum);
        }
        var nodes = new TreeMap<String, Integer>();
        kinds.forEach((kind, count) ->
                nodes.put(kind.stream().map(Words::of).collect(Collectors.joining(" ")), count));
        text.gauge("belt_cluster_nodes", "Nodes of the cluster; on the leader only.");
        nodes.forEach((key, count) -> {
            String[] words = key.split(" ");
            text.value(count, "role", words[0], "state", words[1], "availability", words[2]);
        });
        var impaired = new EnumMap<NodeCondition.Kind, Integer>(NodeCondition.Kind.class);
        for (Node node : view.nodes()) {
            NodeJson.conditions(node).forEach(each -> impaired.merge(each.kind(), 1, Integer::sum));
        }
        text.gauge("belt_cluster_impaired_nodes", "Nodes with a condition; on the leader only.");
        for (NodeCondition.Kind kind : NodeCondition.Kind.values()) {
            text.value(impaired.getOrDefault(kind, 0), "condition", kind.word());
        }
        long waiting =
                view.services().stream()
                        .filter(service -> !service.spec().mode().isPerNode())
                        .mapToLong(service -> view.countOf(service.id(), TaskState.PENDING))
                        .sum();
        text.gauge("belt_scheduler_waiting_tasks", "Tasks without a node; on the leader only.")
                .value(waiting);
        text.gauge("belt_cluster_tasks", "Tasks by their state; on the leader only.");
        for (TaskState state : TaskState.values()) {
            if (view.count(state) > 0) {
                text.value(view.count(state), "state", Words.of(state));
            }
        }
        services(text, view);
    }

    private static void services(MetricsText text, View view) {
        var counts = new LinkedHashMap<Service, ServiceJson.Counts>();
        view.services().forEach(each -> counts.put(each, TaskCounts.of(view, each)));
        text.gauge(
                "belt_service_tasks_running",
                "Running tasks of a service on responding nodes; on the leader only.");
        counts.forEach((service, count) ->
                text.value(
                        count.running(), "service", service.spec().name(), "mode", mode(service)));
        text.gauge("belt_service_tasks_desired", "Desired tasks of a service; on the leader only.");
        counts.forEach((service, count) ->
                text.value(
                        count.desired(), "service", service.spec().name(), "mode", mode(service)));
    }

    private static String mode(Service service) {
        return switch (service.spec().mode()) {
            case ServiceMode.Replicated _ -> "replicated";
            case ServiceMode.Global _ -> "global";
            case ServiceMode.ReplicatedJob _, ServiceMode.GlobalJob _ -> "job";
        };
    }

    private static void problems(MetricsText text, List<ClusterProblem> problems) {
        text.gauge("belt_problems", "Current problems by code; on the leader only.");
        for (ProblemKind kind : ProblemKind.values()) {
            if (kind != ProblemKind.OTHER) {
                text.value(
                        problems.stream().filter(each -> each.kind() == kind).count(),
                        "code",
                        kind.id());
            }
        }
        text.gauge(
                "belt_problem_start_timestamp_seconds",
                "When a current problem started; on the leader only.");
        ClusterProblem.summarize(problems)
                .forEach(each ->
                        text.value(
                                each.since().getEpochSecond(),
                                "code",
                                each.kind().id(),
                                "subject",
                                each.subject()));
    }
}
