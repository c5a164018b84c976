package belt.client;

import belt.core.Words;
import belt.core.json.JsonObject;
import belt.model.Availability;
import belt.model.NodeCondition;
import belt.model.NodeState;
import belt.model.Reachability;
import belt.model.health.ClusterProblem;
import belt.model.health.ProblemKind;
import belt.model.health.ServiceCause;
import belt.model.health.ServiceVerdict;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What a dashboard shows of the cluster.
///
/// @param samples of the last hour, the oldest first
/// @param verdicts by service name
public record ClusterOverview(
        List<Node> nodes,
        List<Service> services,
        List<Sample> samples,
        List<Route> routes,
        List<Volume> volumes,
        List<ClusterProblem> problems,
        Map<String, ServiceVerdict> verdicts,
        ClusterAddresses addresses) {
    public ClusterOverview {
        nodes = List.copyOf(nodes);
        services = List.copyOf(services);
        samples = List.copyOf(samples);
        routes = List.copyOf(routes);
        volumes = List.copyOf(volumes);
        problems = List.copyOf(problems);
        verdicts = Map.copyOf(verdicts);
    }

    /// Without verdicts and addresses.
    public ClusterOverview(List<Node> nodes, List<Service> services, List<Sample> samples) {
        this(
                nodes,
                services,
                samples,
                List.of(),
                List.of(),
                List.of(),
                Map.of(),
                ClusterAddresses.NONE);
    }

    public ClusterOverview withVerdicts(Map<String, ServiceVerdict> others) {
        return new ClusterOverview(
                nodes, services, samples, routes, volumes, problems, others, addresses);
    }

    public ServiceVerdict verdict(Service service) {
        return verdicts.getOrDefault(service.name(), ServiceVerdict.HEALTHY);
    }

    public record Route(String url, String host, String path, String service) {
        private static Route of(JsonObject route) {
            return new Route(
                    route.text("URL"),
                    route.text("Host"),
                    route.text("Path"),
                    route.text("Service"));
        }
    }

    /// A claimed volume.
    ///
    /// @param backedUp the time of its last good backup
    public record Volume(String name, String node, boolean moving, Optional<Instant> backedUp) {
        private static Volume of(JsonObject volume) {
            return new Volume(
                    volume.text("Name"),
                    volume.text("Node"),
                    volume.flag("Moving"),
                    Optional.of(volume.text("BackedUpAt"))
                            .filter(time -> !time.isEmpty())
                            .map(ApiValues::time));
        }
    }

    /// The first problem that affects a route.
    public Optional<ProblemKind> findProblem(Route route) {
        return problems.stream()
                .filter(each ->
                        switch (each.kind()) {
                            case ROUTE_NO_PROXY, ROUTE_NO_BACKEND ->
                                    each.subject().equals(route.host() + route.path());
                            case CERTIFICATE_MISSING, CERTIFICATE_EXPIRING ->
                                    each.subject().equals(route.host());
                            case SERVICE_CRASH_LOOP -> each.subject().equals(route.service());
                            default -> false;
                        })
                .map(ClusterProblem::kind)
                .findFirst();
    }

    /// The first problem that affects a volume. A node that is down counts before it raises an alert.
    public Optional<ProblemKind> findProblem(Volume volume) {
        if (nodes.stream().anyMatch(node -> node.down() && node.name().equals(volume.node()))) {
            return Optional.of(ProblemKind.NODE_DOWN);
        }
        return problems.stream()
                .filter(each ->
                        switch (each.kind()) {
                            case BACKUP_FAILED, BACKUP_OVERDUE ->
                                    each.subject().equals(volume.name());
                            case NODE_DOWN, DISK_FULL -> each.owner().equals(volume.node());
                            default -> false;
                        })
                .map(ClusterProblem::kind)
                .findFirst();
    }

    /// The tasks that run, which is also the sum over the nodes.
    public long running() {
        return services.stream().mapToLong(Service::running).sum();
    }

    /// The tasks that should. None of a job is missing, and none that an update has not stopped yet makes up for another.
    public long desired() {
        return services.stream()
                .mapToLong(each -> each.incomplete() ? each.desired() : each.running())
                .sum();
    }

    /// A node.
    ///
    /// @param name its host name
    /// @param state unknown for a value that only a newer manager knows
    /// @param message the reason for the state; may be empty
    /// @param availability pause for such a value
    /// @param standing null for a worker
    /// @param running how many tasks run there
    /// @param labels without those that belt keeps for itself
    public record Node(
            String id,
            String name,
            NodeState state,
            String message,
            Availability availability,
            NodeSummary.@Nullable Standing standing,
            long running,
            Map<String, String> labels,
            List<NodeCondition> conditions) {
        public Node {
            conditions = List.copyOf(conditions);
            labels = Map.copyOf(labels);
        }

        /// Whether it is a manager that cannot write its Raft log.
        public boolean stalled() {
            return standing != null
                    && conditions.stream()
                            .anyMatch(each -> each.kind() == NodeCondition.Kind.RAFT_LOG);
        }

        /// Its state in lowercase, or `impaired`.
        public String stateText() {
            return conditions.isEmpty() ? Words.lower(state) : "impaired";
        }

        /// Its conditions, or else the leader's message.
        public String reason() {
            return conditions.isEmpty()
                    ? message
                    : String.join("; ", conditions.stream().map(NodeCondition::text).toList());
        }

        public boolean down() {
            return state == NodeState.DOWN;
        }

        public boolean leader() {
            return standing != null && standing.leader();
        }

        public boolean unreachable() {
            return standing != null && standing.reachability() == Reachability.UNREACHABLE;
        }

        /// `leader`, `reachable` or `unreachable`; empty for a worker.
        public String managerText() {
            return standing == null
                    ? ""
                    : leader()
                            ? "leader"
                            : stalled() && !unreachable()
                                    ? "stalled"
                                    : Words.lower(standing.reachability());
        }

        private static NodeSummary.@Nullable Standing standing(String manager) {
            return switch (manager) {
                case "" -> null;
                case "leader" -> new NodeSummary.Standing(true, Reachability.REACHABLE);
                default ->
                        new NodeSummary.Standing(
                                false, ApiValues.constant(manager, Reachability.UNKNOWN));
            };
        }

        private static Node of(JsonObject node) {
            Map<String, String> labels = node.textMap("Labels");
            labels.keySet().removeIf(each -> each.startsWith("belt."));
            return new Node(
                    node.text("ID"),
                    node.text("Name"),
                    ApiValues.constant(node.text("State"), NodeState.UNKNOWN),
                    node.text("Message"),
                    ApiValues.constant(node.text("Availability"), Availability.PAUSE),
                    standing(node.text("Manager")),
                    node.number("Running"),
                    labels,
                    NodeDecoder.conditions(node));
        }
    }

    /// A service.
    ///
    /// @param mode `replicated`, `global`, `replicated-job`, `global-job`
    /// @param updated during an update, how many tasks run with the new spec
    /// @param update the state of its last update: `updating`, `paused`, …; empty if there was none
    /// @param trouble the latest error of a task; null if there is none
    public record Service(
            String name,
            String mode,
            String image,
            long running,
            long desired,
            long completed,
            long updated,
            String update,
            String updateMessage,
            @Nullable Trouble trouble) {
        /// Whether tasks are missing. A job's tasks are supposed to end.
        public boolean incomplete() {
            return running < desired && !mode.endsWith("-job");
        }

        /// Its update in two words: `updating 2/4`; empty once it has succeeded.
        public String updateText() {
            return switch (update) {
                case "completed" -> "";
                case "updating" -> "updating " + updated + "/" + desired;
                case "rollback_started" -> "rollback " + updated + "/" + desired;
                case "rollback_completed" -> "rolled back";
                case "rollback_paused" -> "paused";
                default -> update;
            };
        }

        private static Service of(JsonObject service) {
            return new Service(
                    service.text("Name"),
                    service.text("Mode"),
                    service.text("Image"),
                    service.number("Running"),
                    service.number("Desired"),
                    service.number("Completed"),
                    service.number("Updated"),
                    service.text("Update"),
                    service.text("UpdateMessage"),
                    service.has("Trouble") ? Trouble.of(service.object("Trouble")) : null);
        }
    }

    /// The latest error of a service's tasks.
    ///
    /// @param task its name, `web.1`
    /// @param node empty if it has none
    public record Trouble(String task, String node, String error, Instant at) {
        private static Trouble of(JsonObject trouble) {
            return new Trouble(
                    trouble.text("Task"),
                    trouble.text("Node"),
                    trouble.text("Error"),
                    ApiValues.time(trouble.text("At")));
        }
    }

    /// The cluster's metrics at one time.
    ///
    /// @param failed tasks that failed since the sample before
    public record Sample(Instant at, long nodes, long down, long running, long failed) {
        private static Sample of(JsonObject sample) {
            return new Sample(
                    Instant.ofEpochSecond(sample.number("Time")),
                    sample.number("Nodes"),
                    sample.number("Down"),
                    sample.number("Running"),
                    sample.number("Failed"));
        }
    }

    static ClusterOverview of(JsonObject overview) {
        return new ClusterOverview(
                overview.objects("Nodes").stream().map(Node::of).toList(),
                overview.objects("Services").stream().map(Service::of).toList(),
                overview.objects("Samples").stream().map(Sample::of).toList(),
                overview.objects("Routes").stream().map(Route::of).toList(),
                overview.objects("Volumes").stream().map(Volume::of).toList(),
                HealthClient.decode(overview),
                decodeVerdicts(overview),
                ClusterAddresses.decode(overview));
    }

    private static Map<String, ServiceVerdict> decodeVerdicts(JsonObject overview) {
        var verdicts = new HashMap<String, ServiceVerdict>();
        for (JsonObject service : overview.objects("Services")) {
            if (service.has("Findings")) {
                verdicts.put(
                        service.text("Name"),
                        new ServiceVerdict(
                                service.objects("Findings").stream()
                                        .map(ClusterOverview::decodeFinding)
                                        .toList()));
            }
        }
        return verdicts;
    }

    private static ServiceVerdict.Finding decodeFinding(JsonObject finding) {
        return new ServiceVerdict.Finding(
                ServiceCause.parse(finding.text("Cause")), finding.text("Detail"));
    }
}
