package belt.operations.diagnosis.why;

import belt.client.ClusterClient;
import belt.client.LogStream;
import belt.client.NodeSummary;
import belt.client.NodeVerdict;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.client.TrialRestore;
import belt.client.usage.ScalingSummary;
import belt.core.BeltException;
import belt.core.Nearest;
import belt.core.Words;
import belt.core.spot.SpotLabels;
import belt.model.Availability;
import belt.model.NodeState;
import belt.model.Reachability;
import belt.model.Role;
import belt.model.TaskState;
import belt.model.group.GroupLabels;
import belt.model.health.ClusterProblem;
import belt.model.health.Impairment;
import belt.model.health.ProblemKind;
import belt.model.health.ServiceCause;
import belt.model.health.ServiceVerdict;
import belt.model.route.Route;
import belt.model.scale.Autoscale;
import belt.operations.access.api.NodeIndex;
import belt.operations.applications.service.JobRun;
import belt.operations.applications.service.ProjectMaintenance;
import belt.operations.applications.service.RouteState;
import belt.operations.applications.service.RouteStates;
import belt.operations.applications.service.ServiceTasks;
import belt.operations.applications.service.TaskName;
import belt.operations.applications.service.TaskNodes;
import belt.operations.data.volume.BackupHealth;
import belt.operations.workspace.invocation.Risks;
import belt.operations.workspace.state.StateProblem;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Finds the service, task or node that a name means, and asks the cluster what keeps it from working.
public final class Explainer {
    /// For a node, the scheduler is asked about so many incomplete services.
    private static final int MAX_SERVICES = 20;

    /// So many lines are searched for the start of a stack trace.
    private static final int LOG_TAIL = 100;

    private static final int MAX_TASKS = 100;

    /// The alerts that only repeat a failing verdict.
    private static final Set<ProblemKind> VERDICT_ALERTS =
            Set.of(
                    ProblemKind.SERVICE_BELOW_REPLICAS,
                    ProblemKind.SERVICE_CRASH_LOOP,
                    ProblemKind.UPDATE_PAUSED,
                    ProblemKind.JOB_FAILED);

    /// The alerts that only repeat a node's conditions.
    private static final Set<ProblemKind> CONDITION_ALERTS =
            Set.of(ProblemKind.NODE_IMPAIRED, ProblemKind.MANAGER_STALLED);

    private final BiFunction<ClusterClient, String, Optional<NodeSummary>> nodeByName;
    private final ClusterClient client;
    private final InstantSource clock;
    private final List<ServiceSummary> services;
    private final NodeIndex nodes;

    public Explainer(
            BiFunction<ClusterClient, String, Optional<NodeSummary>> nodeByName,
            ClusterClient client,
            InstantSource clock) {
        this.nodeByName = nodeByName;
        this.clock = clock;
        this.client = client;
        this.services = client.services().list();
        this.nodes = new NodeIndex(client);
    }

    /// Names count before beginnings of ids, a service before a node.
    ///
    /// @throws BeltException.NotFound naming the nearest names
    public Explanation explain(String name) {
        return findService(name)
                .map(this::service)
                .or(() -> nodeByName.apply(client, name).map(this::node))
                .or(() -> findInSlot(name).map(this::task))
                .or(() -> findRouted(name).map(this::service))
                .or(() -> groups().findGroup(name, nodes::all))
                .or(() -> client.services().find(name).map(this::counted).map(this::service))
                .or(() -> found(() -> client.tasks().require(name)).map(this::task))
                .or(() -> found(() -> client.nodes().require(name)).map(this::node))
                .map(this::withProblems)
                .orElseThrow(() -> unknown(name));
    }

    private Explanation withProblems(Explanation why) {
        ServiceVerdict verdict = why.verdict();
        boolean failing = verdict != null && verdict.isFailing();
        Stream<String> problems =
                client.health().problems().stream()
                        .filter(each -> each.owner().equals(why.name()))
                        .filter(each -> !CONDITION_ALERTS.contains(each.kind()))
                        .filter(each -> !failing || !VERDICT_ALERTS.contains(each.kind()))
                        .map(ClusterProblem::message);
        return why.with(
                Stream.concat(problems, why.reasons().stream()).distinct().toList(), why.next());
    }

    private GroupReasons groups() {
        return GroupReasons.of(client, clock.instant());
    }

    /// @param name a service's
    public Details serviceDetails(String name) {
        ServiceSummary service = findService(name).orElseThrow(() -> unknown(name));
        return details(service(service), client.tasks().sample(service, Map.of()));
    }

    /// @param id a node's
    public Details nodeDetails(String id) {
        NodeSummary node = nodes.find(id).orElseThrow(() -> unknown(id));
        return details(node(node), new TaskSummary.Sample(tasksOn(id), List.of()));
    }

    private Details details(Explanation explanation, TaskSummary.Sample sample) {
        List<TaskSummary> tasks = sample.tasks();
        List<TaskSummary> first =
                tasks.stream()
                        .sorted(
                                Comparator.comparingInt((TaskSummary task) ->
                                                Reasons.isLate(task) ? 0 : task.running() ? 1 : 2)
                                        .thenComparing(
                                                task ->
                                                        task.running()
                                                                ? Instant.MAX
                                                                : task.status().at(),
                                                Comparator.reverseOrder())
                                        .thenComparingLong(TaskSummary::slot))
                        .limit(MAX_TASKS)
                        .toList();
        nodes.read(first.stream().map(TaskSummary::nodeId).toList());
        List<Details.Task> shown =
                first.stream()
                        .map(task ->
                                new Details.Task(
                                        name(task),
                                        hostname(task).orElse(""),
                                        isLost(task)
                                                ? "unknown: its node is down"
                                                : Reasons.state(task),
                                        isLost(task) || Reasons.hasFailed(task),
                                        task.status().at()))
                        .toList();
        return new Details(
                withProblems(explanation),
                shown,
                tasks.size()
                        - shown.size()
                        + sample.omitted().stream()
                                .mapToInt(each -> Math.toIntExact(each.count()))
                                .sum());
    }

    /// Whether a task's last report is all that says that it runs.
    private boolean isLost(TaskSummary task) {
        return task.running()
                && nodes.find(task.nodeId())
                        .filter(node -> node.state() == NodeState.DOWN)
                        .isPresent();
    }

    private Optional<ServiceSummary> findService(String nameOrId) {
        return services.stream()
                .filter(each -> each.name().equals(nameOrId) || each.id().equals(nameOrId))
                .findFirst();
    }

    /// Only the list says how many tasks a service has and wants.
    private ServiceSummary counted(ServiceSummary service) {
        return findService(service.id()).orElse(service);
    }

    /// The service of a host name; of several the one nearest to the root.
    private Optional<ServiceSummary> findRouted(String host) {
        return services.stream()
                .flatMap(service ->
                        service.spec().routes().stream()
                                .filter(route -> route.matchesHost(host))
                                .map(route -> Map.entry(route, service)))
                .min(
                        Map.Entry.comparingByKey(
                                Comparator.comparing(Route::isWildcard)
                                        .thenComparing(route -> route.path())))
                .map(Map.Entry::getValue);
    }

    private Optional<TaskSummary> findInSlot(String name) {
        return TaskName.find(name).stream()
                .flatMap(slot ->
                        findService(slot.service()).stream()
                                .flatMap(service -> slot.tasks(client, service).stream()))
                .max(Comparator.comparing(TaskSummary::createdAt));
    }

    private static <T> Optional<T> found(Supplier<T> lookup) {
        try {
            return Optional.of(lookup.get());
        } catch (BeltException.NotFound _) {
            return Optional.empty();
        }
    }

    private BeltException unknown(String name) {
        List<String> ofStack =
                services.stream()
                        .map(ServiceSummary::name)
                        .filter(each -> each.endsWith("_" + name) || each.startsWith(name + "_"))
                        .toList();
        String hint =
                !ofStack.isEmpty()
                        ? "a stack's services are called STACK_NAME: " + Risks.named(ofStack)
                        : Nearest.hint(
                                name,
                                Stream.concat(
                                                services.stream().map(ServiceSummary::name),
                                                nodes.all().stream().map(NodeSummary::hostname))
                                        .toList());
        BeltException problem =
                new BeltException.NotFound(
                        StateProblem.NO_MATCH, "there is no service, task or node '" + name + "'");
        return (hint.isEmpty() ? problem : problem.withDetail(hint)).withRemedy("belt service ls");
    }

    private Explanation service(ServiceSummary service) {
        TaskSummary.Sample sample = client.tasks().sample(service, Map.of());
        List<TaskSummary> tasks = sample.tasks();
        String state =
                service.isJob()
                        ? service.running()
                                + " running, "
                                + service.completed()
                                + " complete"
                                + JobRun.findNext(service).map(next -> "; " + next).orElse("")
                        : running(sample)
                                + " of "
                                + Words.count(Math.toIntExact(service.desired()), "task")
                                + " running";
        if ((service.isJob() || service.name().equals(GroupLabels.SERVICE))
                && client.cluster()
                        .findTrial()
                        .filter(trial -> trial.suspended().contains(service.name()))
                        .isPresent()) {
            var reasons =
                    new ArrayList<>(
                            List.of(
                                    "this cluster is a trial restore, so it does not run automatically"));
            reasons.addAll(Reasons.ofTasks(tasks, task -> name(task) + on(task)));
            return new Explanation(
                    "service",
                    service.name(),
                    "suspended",
                    reasons,
                    List.of(),
                    TrialRestore.RESUME);
        }
        return withBackups(
                withScaling(
                        withRoutes(
                                ofTasks("service", service.name(), state, service, sample),
                                service),
                        service),
                service);
    }

    private Explanation withBackups(Explanation why, ServiceSummary service) {
        var reasons = new ArrayList<>(why.reasons());
        reasons.addAll(BackupHealth.explain(client, services, service, clock.instant()));
        return why.with(reasons, why.next());
    }

    private static long running(TaskSummary.Sample sample) {
        return sample.omittedRunning()
                + sample.tasks().stream()
                        .filter(task ->
                                task.running()
                                        && !task.stranded()
                                        && task.desired() == TaskState.RUNNING)
                        .count();
    }

    private Explanation withScaling(Explanation why, ServiceSummary service) {
        Autoscale scale = service.spec().autoscale().orElse(null);
        if (scale == null) {
            return why;
        }
        var reasons = new ArrayList<>(why.reasons());
        ScalingSummary scaling =
                found(() -> client.services().scaling(service))
                        .orElse(new ScalingSummary("the service was just removed", null));
        reasons.add("it autoscales with " + scale.range() + " replicas: " + scaling.state());
        ScalingSummary.Step last = scaling.last();
        if (last != null) {
            reasons.add(
                    "it scaled from %d to %d at %s; %s"
                            .formatted(
                                    last.from(),
                                    last.to(),
                                    last.at().truncatedTo(ChronoUnit.SECONDS),
                                    last.reason()));
        }
        return why.with(
                reasons, why.reasons().isEmpty() ? "belt top " + service.name() : why.next());
    }

    private Explanation withRoutes(Explanation why, ServiceSummary service) {
        List<RouteState> troubled =
                RouteStates.of(client, List.of(service), clock.instant()).stream()
                        .filter(each -> !each.problem().isEmpty())
                        .toList();
        return why.with(
                Stream.of(
                                findMaintenance(service).stream(),
                                why.reasons().stream(),
                                troubled.stream().map(RouteState::problem).distinct())
                        .flatMap(each -> each)
                        .toList(),
                troubled.stream()
                        .map(RouteState::next)
                        .filter(next -> !next.isEmpty() && why.reasons().isEmpty())
                        .findFirst()
                        .orElse(why.next()));
    }

    private Optional<String> findMaintenance(ServiceSummary service) {
        if (!service.spec().hasRoutes()) {
            return Optional.empty();
        }
        var maintenance = ProjectMaintenance.of(client, service.spec().project());
        return maintenance
                .findNotice(UnaryOperator.identity())
                .filter(_ ->
                        service.spec().routes().stream().anyMatch(maintenance.state()::closes));
    }

    private Explanation task(TaskSummary task) {
        ServiceSummary service = counted(client.services().require(task.serviceId()));
        var slot = new TaskName(service.name(), TaskName.slotOf(task), "");
        var ofSlot = new TaskSummary.Sample(slot.tasks(client, service), List.of());
        String error = Reasons.hasFailed(task) ? Reasons.error(task) : "";
        return ofTasks("task", name(task), task.stateText() + on(task) + error, service, ofSlot);
    }

    private Explanation ofTasks(
            String kind,
            String name,
            String state,
            ServiceSummary service,
            TaskSummary.Sample sample) {
        List<TaskSummary> tasks = sample.tasks();
        boolean ofService = kind.equals("service");
        ServiceVerdict verdict =
                ofService
                        ? verdict(service, sample)
                        : ServiceTasks.ofSlot(service, sample).verdict(clock.instant());
        boolean nowhere =
                service.spec().mode().isPerNode()
                        && !service.spec().stopped()
                        && !service.awaitsFirstRun()
                        && service.desired() == 0
                        && !verdict.isFailing()
                        && tasks.stream().noneMatch(task -> task.desired() == TaskState.COMPLETE);
        List<NodeVerdict> verdicts =
                nowhere ? client.services().placement(service) : verdicts(service, tasks);
        // what failed before has nothing to do with a task that finds no node
        List<TaskSummary> telling =
                verdicts.isEmpty() || !ofService
                        ? tasks
                        : tasks.stream().filter(task -> !Reasons.hasFailed(task)).toList();
        var reasons = new ArrayList<String>();
        if (service.spec().stopped()) {
            reasons.add("it is stopped; belt compose start starts it");
        }
        verdict.findings().forEach(finding -> reasons.add(finding.text("it")));
        reasons.addAll(Reasons.ofTasks(telling, task -> name(task) + on(task)));
        reasons.addAll(Reasons.ofOmitted(sample.omitted()));
        var places = new TaskNodes(telling, nodes);
        places.findWait(this::name, clock.instant()).ifPresent(reasons::add);
        // A failure on an impaired node no longer matters once the tasks run elsewhere.
        boolean healthy = verdict.state() == ServiceCause.State.HEALTHY;
        places.all().forEach(each -> reasons.add(since(each)));
        Optional<String> repair =
                places.obstacles().stream()
                        .filter(_ -> !healthy)
                        .findFirst()
                        .map(Impairment::command);
        List<TaskSummary> stranded = tasks.stream().filter(TaskSummary::stranded).toList();
        if (!stranded.isEmpty()) {
            reasons.add(
                    name(stranded.getFirst())
                            + " may still be running"
                            + on(stranded.getFirst())
                            + ", which is down; no other node can run the task, so it still receives connections unless another task is available");
        }
        List<TaskSummary> ended =
                verdict.findings().stream()
                                .anyMatch(finding ->
                                        finding.hasFailures(
                                                slot -> slot.last().state() == TaskState.COMPLETE))
                        ? tasks.stream().filter(task -> task.state() == TaskState.COMPLETE).toList()
                        : List.of();
        if (!ended.isEmpty()) {
            reasons.add(
                    Words.count(ended.size(), "task")
                            + " exited with code 0: keep the service's process in the foreground, or run it as a job");
        }
        reasons.addAll(Reasons.ofPlacement(verdicts));
        Optional<ClaimReason> claim = ClaimReason.find(client, service, tasks, stranded, nodes);
        claim.map(ClaimReason::reason).ifPresent(reasons::add);
        if (claim.isEmpty() && !verdicts.isEmpty() && !service.spec().mode().isPerNode()) {
            reasons.addAll(groups().ofAll());
        }
        Stream.concat(Reasons.findLastFailed(telling).stream(), ended.stream())
                .max(Comparator.comparing(task -> task.status().at()))
                .ifPresent(task -> reasons.addAll(Reasons.ofLog(logTail(task))));
        boolean logged =
                !ended.isEmpty()
                        || telling.stream()
                                .anyMatch(task -> Reasons.hasFailed(task) && hasLog(task));
        String next =
                verdict.cause()
                        .findFix(service.name())
                        .filter(_ -> logged || verdict.cause() != ServiceCause.RESTARTED)
                        .orElse((logged ? "belt logs " : "belt service ps ") + service.name());
        return new Explanation(
                kind,
                name,
                state,
                reasons,
                verdicts,
                claim.map(ClaimReason::next).or(() -> repair).orElse(next),
                ofService ? verdict : null);
    }

    /// The tasks of an earlier spec do not count, but a job's failure does until a later run succeeds.
    private ServiceVerdict verdict(ServiceSummary service, TaskSummary.Sample all) {
        boolean current =
                service.isJob()
                        || all.tasks().stream()
                                .allMatch(task -> task.spec().equals(service.spec().task()));
        return ServiceTasks.of(
                        client,
                        nodes,
                        service,
                        current ? all : client.tasks().upToDate(List.of(service)).sample(service))
                .verdict(clock.instant());
    }

    /// Empty unless a task finds no node. Every task is unplaced for a moment, also the one that replaces a failed one.
    private List<NodeVerdict> verdicts(ServiceSummary service, List<TaskSummary> tasks) {
        List<TaskSummary> unplaced = tasks.stream().filter(Reasons::isUnplaced).toList();
        List<NodeVerdict> verdicts =
                unplaced.isEmpty() ? List.of() : client.services().placement(service);
        return Reasons.areAboutToBePlaced(unplaced, verdicts) ? List.of() : verdicts;
    }

    private static String since(Impairment impairment) {
        return impairment.nodes().size() > 1
                ? impairment.text()
                : impairment.text() + " (since " + impairment.condition().since() + ")";
    }

    private static boolean hasLog(TaskSummary task) {
        return Set.of(TaskState.FAILED, TaskState.COMPLETE).contains(task.state())
                && !task.status().neverStarted();
    }

    /// Empty too if its node is down or the logs cannot be read: the explanation stands without them.
    private List<String> logTail(TaskSummary task) {
        if (!hasLog(task) || nodes.find(task.nodeId()).filter(NodeSummary::ready).isEmpty()) {
            return List.of();
        }
        var tail = new ArrayList<String>();
        try (LogStream lines = client.logs().task(task.id(), LOG_TAIL, false)) {
            for (var line = lines.next(); line.isPresent(); line = lines.next()) {
                tail.add(line.get().text());
            }
        } catch (BeltException _) {
            return List.of();
        }
        return tail;
    }

    private Explanation node(NodeSummary node) {
        String name = node.hostname();
        if (node.waits()) {
            return new Explanation(
                    "node",
                    name,
                    "waiting for approval",
                    List.of(),
                    List.of(),
                    "belt node accept " + name);
        }
        List<TaskSummary> tasks = tasksOn(node.id());
        var reasons = new ArrayList<String>();
        String next = "belt node ps " + name;
        if (node.availability() != Availability.ACTIVE) {
            reasons.add("it gets no tasks: its availability is " + node.availabilityText());
            next = "belt node update --availability active " + name;
        }
        String drained = node.labels().getOrDefault(SpotLabels.DRAIN_REASON, "");
        if (!drained.isEmpty()) {
            reasons.add("the leader has drained it: " + drained);
            next = "belt node ps " + name;
        }
        if (node.standing() instanceof NodeSummary.Standing(_, var reachability)
                && reachability == Reachability.UNREACHABLE) {
            reasons.add("the leader cannot reach its Raft server");
            next = "belt logs --unit beltd " + name;
        }
        if (node.role() == Role.MANAGER && !node.manager()) {
            reasons.add(
                    "it is being promoted, but does not have a manager certificate or a vote yet");
            next = "belt logs --unit beltd " + name;
        }
        if (!node.ready()) {
            reasons.addFirst(
                    "the leader reports: "
                            + (node.message().isEmpty() ? "no heartbeat yet" : node.message()));
            reasons.addAll(groups().ofNode(name));
            return new Explanation(
                    "node", name, node.stateText(), reasons, List.of(), "belt doctor " + name);
        }
        List<Impairment> impairments = NodeSummary.impairments(List.of(node));
        if (node.stalled()) {
            List<NodeSummary> managers = nodes.all().stream().filter(NodeSummary::manager).toList();
            reasons.addFirst(
                    "it does not count toward the quorum; "
                            + Impairment.margin(
                                    managers.size(),
                                    managers.stream().filter(each -> !each.votes()).count()));
        }
        if (impairments.stream().anyMatch(each -> each.kind().barsTasks())) {
            boolean traffic = impairments.stream().anyMatch(each -> each.kind().barsTraffic());
            reasons.addFirst(
                    "new tasks"
                            + (traffic ? " and connections" : "")
                            + " go to other nodes where possible");
        }
        reasons.addAll(0, impairments.stream().map(Explainer::since).toList());
        reasons.addAll(Reasons.ofTasks(tasks, this::name));
        new TaskNodes(tasks, nodes).findWait(this::name, clock.instant()).ifPresent(reasons::add);
        reasons.addAll(refusedOn(name));
        int running = (int) tasks.stream().filter(TaskSummary::running).count();
        return new Explanation(
                "node",
                name,
                node.healthText() + ", running " + Words.count(running, "task"),
                reasons,
                List.of(),
                impairments.isEmpty() ? next : impairments.getFirst().command());
    }

    private List<String> refusedOn(String node) {
        return services.stream()
                .filter(service -> service.missing() > 0)
                .limit(MAX_SERVICES)
                .filter(service ->
                        client.tasks().sample(service, Map.of()).tasks().stream()
                                .anyMatch(Reasons::isUnplaced))
                .flatMap(service ->
                        client.services().placement(service).stream()
                                .filter(each ->
                                        each.hostname().equals(node) && !each.obstacles().isEmpty())
                                .map(each ->
                                        service.name()
                                                + " has a pending task that cannot run here: "
                                                + String.join("; ", each.reasons())))
                .toList();
    }

    private List<TaskSummary> tasksOn(String node) {
        return client.tasks().list(Map.of("node", List.of(node)));
    }

    private String name(TaskSummary task) {
        return findService(task.serviceId())
                .map(service -> service.name() + "." + TaskName.slotOf(task))
                .orElse(task.id());
    }

    private String on(TaskSummary task) {
        return hostname(task).map(name -> " on " + name).orElse("");
    }

    private Optional<String> hostname(TaskSummary task) {
        return nodes.find(task.nodeId()).map(NodeSummary::hostname);
    }
}
