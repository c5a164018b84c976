package belt.operations.applications.project;

import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.client.ContainerDetails;
import belt.client.NodeQuery;
import belt.client.NodeSummary;
import belt.client.Read;
import belt.client.ServiceSummary;
import belt.client.SessionClient;
import belt.client.TaskSamples;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.Fanout;
import belt.core.NaturalOrder;
import belt.core.Outcome;
import belt.core.StackLabel;
import belt.model.ContainerReuse;
import belt.model.ContainerSpec;
import belt.model.NodeState;
import belt.model.RestartCondition;
import belt.model.ServiceName;
import belt.model.ServiceSpec;
import belt.model.TaskOption;
import belt.model.TaskState;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.access.api.NodeIndex;
import belt.operations.access.api.Polling;
import belt.operations.applications.compose.ProjectReader;
import belt.operations.applications.service.Convergence;
import belt.operations.applications.service.Dependency;
import belt.operations.applications.service.ServiceProblem;
import belt.operations.applications.service.TaskName;
import belt.operations.workspace.invocation.Reporter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// The services and tasks that a Compose project has in the cluster. A *key* is a service's name in the compose file.
public final class DeployedProject {
    private final String name;
    private final Apis apis;
    private final Polling polling;
    private final Convergence convergence;
    private final Reporter out;

    public DeployedProject(
            String name, Apis apis, Polling polling, Convergence convergence, Reporter out) {
        this.name = name;
        this.apis = apis;
        this.polling = polling;
        this.convergence = convergence;
        this.out = out;
    }

    public ProjectLifecycle lifecycle() {
        return new ProjectLifecycle(apis, polling, convergence, out);
    }

    public String key(ServiceSummary service) {
        return ServiceName.key(name, service.spec());
    }

    /// @param keys empty for all services
    /// @throws BeltException.NotFound if one is not deployed
    public List<ServiceSummary> services(ClusterClient manager, Collection<String> keys) {
        List<ServiceSummary> all =
                manager.services().list().stream()
                        .filter(service -> name.equals(service.labels().get(StackLabel.NAME)))
                        .sorted(Comparator.comparing(ServiceSummary::name))
                        .toList();
        Set<String> known = all.stream().map(this::key).collect(Collectors.toSet());
        keys.forEach(key -> ProjectReader.requireService(name, known, key));
        return all.stream()
                .filter(service -> keys.isEmpty() || keys.contains(key(service)))
                .toList();
    }

    /// The newest task of each slot, which corresponds to a container of Compose. Large services are read page by page.
    public static Stream<TaskSummary> tasks(ClusterClient manager, ServiceSummary service) {
        return tasks(manager.tasks().samples(List.of(service), Map.of()), service);
    }

    /// Those of {@link #tasks} whose container is running, including while it waits for its first health check.
    public static List<TaskSummary> running(ClusterClient manager, ServiceSummary service) {
        return tasks(
                        manager.tasks()
                                .samples(List.of(service), Read.tasksOfService(service.name())),
                        service)
                .filter(task ->
                        task.running()
                                || (task.state() == TaskState.STARTING
                                        && !task.containerId().isEmpty()))
                .toList();
    }

    /// As {@link #tasks(ClusterClient, ServiceSummary)}, for services that share their requests.
    public static Stream<TaskSummary> tasks(TaskSamples samples, ServiceSummary service) {
        return StreamSupport.stream(samples.pages(service).spliterator(), false)
                .flatMap(page -> newest(page, service).stream());
    }

    private static List<TaskSummary> newest(List<TaskSummary> tasks, ServiceSummary service) {
        var newest = new TreeMap<String, TaskSummary>(NaturalOrder.INSTANCE);
        tasks.stream()
                .filter(task -> task.desired() != TaskState.REMOVE)
                .sorted(Comparator.comparing(TaskSummary::createdAt))
                .forEach(task ->
                        newest.merge(
                                TaskName.slotOf(task),
                                task,
                                (earlier, later) -> inherit(service.spec(), earlier, later)));
        return newest.values().stream()
                .filter(task -> !service.isJob() || task.jobIteration() == service.jobIteration())
                .toList();
    }

    /// A container stays with the earlier task until the later one is prepared, which never happens if that one is stopped or rejected first.
    private static TaskSummary inherit(ServiceSpec spec, TaskSummary earlier, TaskSummary later) {
        boolean inherits =
                later.containerId().isEmpty()
                        && !earlier.containerId().isEmpty()
                        && (later.nodeId().isEmpty() || later.nodeId().equals(earlier.nodeId()))
                        && ContainerReuse.isSameDefinition(
                                spec.withTask(earlier.spec()), spec.withTask(later.spec()));
        return inherits ? later.withContainerOf(earlier) : later;
    }

    /// The names of the services with a task that has ended and is not replaced.
    public static Set<String> exited(ClusterClient manager, List<ServiceSummary> services) {
        List<ServiceSummary> candidates =
                services.stream()
                        .filter(each ->
                                each.schedule().isEmpty()
                                        && (each.isJob() || each.running() < each.desired()))
                        .toList();
        TaskSamples samples = manager.tasks().samples(candidates, Map.of());
        return candidates.stream()
                .filter(each -> tasks(samples, each).anyMatch(DeployedProject::staysExited))
                .map(ServiceSummary::name)
                .collect(Collectors.toSet());
    }

    /// The leader records that a slot's newest task has ended before it decides on a replacement, which changes the desired state.
    static boolean staysExited(TaskSummary task) {
        return task.state().terminal()
                && (task.desired().after(TaskState.COMPLETE)
                        || task.desired() == task.state() // a job's task that has completed
                        || task.spec().restart().isNever()
                        || TaskOption.FINAL_EXIT.isSet(task.spec().container()));
    }

    /// For a listing, which must not wait for a node whose engine hangs.
    public Map<String, ContainerDetails> promptContainers(List<TaskSummary> tasks)
            throws InterruptedException {
        return containers(tasks, (node, query) -> node.ask(query, apis.promptPatience()));
    }

    private Map<String, ContainerDetails> containers(List<TaskSummary> tasks)
            throws InterruptedException {
        return containers(tasks, ClusterClient::ask);
    }

    private interface Inspection {
        ContainerDetails ask(ClusterClient node, NodeQuery<ContainerDetails> query);
    }

    /// Inspects the containers of running and interrupted tasks concurrently, and returns them by task id. Those whose node
    /// cannot tell are missing.
    ///
    /// @param direct for the roles that may not ask through the leader, and for the nodes that do not answer there
    private Map<String, ContainerDetails> containers(List<TaskSummary> tasks, Inspection direct)
            throws InterruptedException {
        List<TaskSummary> running =
                tasks.stream()
                        .filter(task ->
                                (task.running() || task.interrupted())
                                        && !task.stranded()
                                        && !task.containerId().isEmpty())
                        .toList();
        if (running.isEmpty()) {
            return Map.of();
        }
        ClusterClient manager = manager();
        var outcomes = new HashMap<String, Outcome<ContainerDetails>>();
        // A pipeline's role rarely allows this.
        if (!apis.isPipeline()
                || running.stream().map(TaskSummary::nodeId).distinct().count() > 1) {
            outcomes.putAll(inspectThroughLeader(manager, running));
        }
        inspectDirectly(
                        manager,
                        running.stream().filter(task -> !outcomes.containsKey(task.id())).toList(),
                        direct)
                .forEach(outcome -> outcomes.put(outcome.node(), outcome));
        var containers = new HashMap<String, ContainerDetails>();
        outcomes.forEach((task, outcome) -> {
            switch (outcome) {
                case Outcome.Done(_, var container) -> containers.put(task, container);
                case Outcome.Failed(_, var problem) ->
                        out.detail("cannot inspect task " + task + ": " + problem.getMessage());
            }
        });
        return containers;
    }

    /// Each outcome is named by its task's ID.
    private List<Outcome<ContainerDetails>> inspectDirectly(
            ClusterClient manager, List<TaskSummary> tasks, Inspection direct)
            throws InterruptedException {
        if (tasks.isEmpty()) {
            return List.of();
        }
        var nodes = new NodeIndex(manager);
        nodes.read(tasks.stream().map(TaskSummary::nodeId).toList());
        MachineNodes machines =
                apis.machineNodes(
                        manager,
                        tasks.stream()
                                .flatMap(task -> nodes.find(task.nodeId()).stream())
                                .map(NodeSummary::hostname)
                                .distinct()
                                .toList());
        var jobs = new ArrayList<Fanout.Job<ContainerDetails>>();
        for (TaskSummary task : tasks) {
            nodes.find(task.nodeId())
                    .filter(node -> node.state() != NodeState.DOWN)
                    .ifPresent(node ->
                            jobs.add(
                                    new Fanout.Job<>(
                                            task.id(),
                                            () ->
                                                    direct.ask(
                                                            apis.ofNode(node, machines),
                                                            NodeQuery.container(task)))));
        }
        return new Fanout(ClusterClient.MAX_CONCURRENT_REQUESTS).run(jobs);
    }

    /// Returns the responses by task ID, without those that did not reach the leader.
    private static Map<String, Outcome<ContainerDetails>> inspectThroughLeader(
            ClusterClient manager, List<TaskSummary> tasks) {
        // A node answers all questions of a request at once, so it gets only some in each.
        var asked = new HashMap<String, Integer>();
        var rounds = new TreeMap<Integer, Map<String, SessionClient.Question<ContainerDetails>>>();
        for (TaskSummary task : tasks) {
            int earlier = asked.merge(task.nodeId(), 1, Integer::sum) - 1;
            rounds.computeIfAbsent(
                            earlier / ClusterClient.MAX_CONCURRENT_REQUESTS, _ -> new HashMap<>())
                    .put(
                            task.id(),
                            new SessionClient.Question<>(task.nodeId(), NodeQuery.container(task)));
        }
        var outcomes = new HashMap<String, Outcome<ContainerDetails>>();
        for (var questions : rounds.values()) {
            manager.sessions()
                    .ask(questions, Duration.ofSeconds(5))
                    .forEach((task, answer) -> outcomes.put(task, answer.outcome()));
        }
        outcomes.values()
                .removeIf(outcome ->
                        outcome instanceof Outcome.Failed<ContainerDetails>(_, var problem)
                                && problem.code() == ClientProblem.UNREACHABLE);
        return outcomes;
    }

    /// Warns about services that have exited, and about differences from Compose.
    public void warnOfDifferences(Collection<String> changed) throws InterruptedException {
        List<ServiceSummary> services =
                manager().services().list().stream()
                        .filter(each -> changed.contains(each.name()))
                        .toList();
        TaskSamples samples = manager().tasks().samples(services, Read.tasksOfStack(name));
        for (ServiceSummary service : services) {
            // The tasks of a scheduled job have nothing to do with this command.
            if (service.schedule().isEmpty()
                    && tasks(samples, service)
                            .anyMatch(task ->
                                    task.state() == TaskState.FAILED
                                            || task.desired() == TaskState.READY)) {
                out.warn(key(service) + " has exited (belt compose logs " + key(service) + ")");
            }

            warnOfCopiedFiles(service.spec().container());
        }
    }

    /// Compose binds the file of a secret or config, with its owner and mode.
    private void warnOfCopiedFiles(ContainerSpec container) {
        if (!container.secrets().isEmpty() || !container.configs().isEmpty()) {
            out.warnOnce(
                    "secrets and configs are read-only copies, owned by root with mode 0444 unless uid, gid or mode is set");
        }
    }

    /// @throws BeltException.OperationFailed if a container is unhealthy or has exited with an error
    public void awaitHealthy(Collection<String> services) throws InterruptedException {
        var pending = new LinkedHashSet<>(services);
        while (!pending.isEmpty()) {
            String first = pending.getFirst();
            polling.require(
                    first + " is healthy",
                    CoreProblem.DEADLINE,
                    () -> {
                        removeHealthy(pending);
                        return !pending.contains(first);
                    });
        }
    }

    private void removeHealthy(Set<String> pending) throws InterruptedException {
        ClusterClient manager = manager();
        List<ServiceSummary> services = manager.services().requireAll(pending);
        List<ServiceSummary> checked =
                services.stream().filter(each -> !each.isJob() && !each.isLarge()).toList();
        TaskSamples samples = manager.tasks().samples(checked, Map.of());
        Map<String, List<TaskSummary>> tasks =
                checked.stream()
                        .collect(
                                Collectors.toMap(
                                        ServiceSummary::id, each -> tasks(samples, each).toList()));
        Map<String, ContainerDetails> containers =
                containers(tasks.values().stream().flatMap(List::stream).toList());
        for (ServiceSummary service : services) {
            if (!isHealthy(service, tasks.getOrDefault(service.id(), List.of()), containers)) {
                return;
            }
            if (service.isLarge() && !service.isJob()) {
                for (List<TaskSummary> page : samples.pages(service)) {
                    List<TaskSummary> current = newest(page, service);
                    if (!isHealthy(service, current, containers(current))) {
                        return;
                    }
                }
            }
            pending.remove(service.name());
        }
    }

    private boolean isHealthy(
            ServiceSummary service,
            List<TaskSummary> tasks,
            Map<String, ContainerDetails> containers)
            throws InterruptedException {
        for (TaskSummary task : tasks) {
            ContainerDetails container = containers.get(task.id());
            ContainerDetails.Health health =
                    container == null ? ContainerDetails.Health.NONE : container.health();
            if (health == ContainerDetails.Health.UNHEALTHY || task.state() == TaskState.FAILED) {
                throw new BeltException.OperationFailed(
                                ServiceProblem.DOES_NOT_RUN,
                                key(service)
                                        + (task.running()
                                                ? " is unhealthy"
                                                : " has failed: " + task.status().briefError()))
                        .withRemedy("belt compose logs " + key(service));
            }
            if (task.state().before(TaskState.RUNNING)
                    || (task.stranded() && service.spec().replicated())) {
                // fails if the service is in a crash loop
                convergence.await(List.of(service.name()), Progress.NONE, false);
                return false;
            }
            if (health == ContainerDetails.Health.STARTING) {
                return false;
            }
        }
        return true;
    }

    /// Whether a container that exits with code 0 stays stopped.
    public static boolean mayExit(ServiceSpec spec) {
        return spec.task().restart().conditionOrDefault() != RestartCondition.ANY;
    }

    /// The keys of the services whose containers have all exited by themselves, with code 0.
    public List<String> completed() throws InterruptedException {
        ClusterClient manager = manager();
        return services(manager, List.of()).stream()
                .filter(each -> each.running() == 0 && !each.spec().stopped())
                .filter(each -> mayExit(each.spec()))
                .filter(each ->
                        tasks(manager, each)
                                .map(TaskSummary::state)
                                .distinct()
                                .toList()
                                .equals(List.of(TaskState.COMPLETE)))
                .map(this::key)
                .toList();
    }

    /// @throws BeltException.OperationFailed if a container has exited with an error
    public void awaitCompletion(Collection<String> services) throws InterruptedException {
        for (String service : services) {
            polling.require(
                    service + " has completed",
                    CoreProblem.DEADLINE,
                    () -> haveEnded(List.of(service)));
        }
        awaitHealthy(services);
    }

    /// Whether all tasks of these services have ended and are not replaced.
    public boolean haveEnded(Collection<String> services) throws InterruptedException {
        ClusterClient manager = manager();
        return services(manager, List.of()).stream()
                .filter(service -> services.contains(service.name()))
                .allMatch(service ->
                        service.running() == 0
                                && tasks(manager, service)
                                        .allMatch(task ->
                                                task.state().terminal()
                                                        && task.desired().terminal()));
    }

    /// Waits until the container of a {@link OneOff} exists.
    ///
    /// @throws BeltException.OperationFailed if the node cannot create it
    public TaskSummary awaitContainer(String service) throws InterruptedException {
        convergence.await(
                new Dependency(service, Dependency.Condition.SERVICE_STARTED, true), true);
        TaskSummary task =
                tasks(manager(), manager().services().require(service)).findFirst().orElseThrow();
        if (task.state() == TaskState.FAILED && !task.status().exited()) {
            throw new BeltException.OperationFailed(
                    ServiceProblem.DOES_NOT_RUN,
                    service + " cannot start: " + task.status().briefError());
        }
        return task;
    }

    private ClusterClient manager() throws InterruptedException {
        return apis.recentManager();
    }
}
