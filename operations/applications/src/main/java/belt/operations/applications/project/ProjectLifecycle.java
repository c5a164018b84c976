package belt.operations.applications.project;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.core.CoreProblem;
import belt.core.Deadline;
import belt.model.ContainerSpec;
import belt.model.NodeState;
import belt.model.ServiceSpec;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Polling;
import belt.operations.applications.compose.ServiceGraph;
import belt.operations.applications.service.Convergence;
import belt.operations.applications.service.Dependency;
import belt.operations.applications.service.ServiceProblem;
import belt.operations.workspace.invocation.Reporter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Stops and starts deployed services without changing their definitions.
public record ProjectLifecycle(Apis apis, Polling polling, Convergence convergence, Reporter out) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /// Stops dependents before their dependencies, and waits until the containers have exited.
    ///
    /// @param timeout null for each service's grace period
    /// @throws BeltException.OperationFailed if a container is on a node that is down; the others have stopped
    public void stop(
            List<ServiceSummary> services,
            ServiceGraph graph,
            @Nullable Duration timeout,
            Consumer<ServiceSummary> done)
            throws InterruptedException {
        var unconfirmed = new ArrayList<String>();
        for (List<ServiceSummary> group : groups(services, graph).reversed()) {
            for (ServiceSummary service : group) {
                apis.recentManager()
                        .services()
                        .change(
                                service.id(),
                                spec -> spec.withRunState(spec.runState().stop(timeout)));
            }
            for (ServiceSummary service : group) {
                polling.require(
                        service.name() + " has stopped",
                        CoreProblem.DEADLINE,
                        () -> hasStopped(apis.recentManager(), service));
                if (hasEnded(apis.recentManager(), service)) {
                    done.accept(service);
                } else {
                    unconfirmed.add(service.name());
                }
            }
        }
        if (!unconfirmed.isEmpty()) {
            throw new BeltException.OperationFailed(
                            ServiceProblem.DOES_NOT_RUN,
                            "cannot confirm that "
                                    + String.join(", ", unconfirmed)
                                    + " stopped: a node is down")
                    .withDetail("the node stops its containers when it reconnects")
                    .withRemedy("belt node ls");
        }
    }

    /// Stops a service if its signaled tasks exit within its grace period. The cluster would otherwise restart them, as after a reboot.
    public static void keepStopped(
            ClusterClient manager, ServiceSummary service, List<TaskSummary> signaled)
            throws InterruptedException {
        if (signaled.isEmpty() || service.schedule().isPresent()) {
            return;
        }
        Duration grace =
                Objects.requireNonNullElse(
                        service.spec().container().stopGracePeriod(),
                        ContainerSpec.DEFAULT_STOP_GRACE_PERIOD);
        Set<String> ids = signaled.stream().map(TaskSummary::id).collect(Collectors.toSet());
        Deadline.Condition exited =
                () ->
                        DeployedProject.running(manager, service).stream()
                                .noneMatch(task -> ids.contains(task.id()));
        if (Deadline.in(grace).await(POLL_INTERVAL, exited)) {
            manager.services()
                    .change(service.id(), spec -> spec.withRunState(spec.runState().stop(null)));
        }
    }

    /// Ignores tasks on nodes that are down.
    private static boolean hasStopped(ClusterClient manager, ServiceSummary service) {
        ServiceSummary now = manager.services().requireAll(List.of(service.name())).getFirst();
        return now.running() == 0
                && DeployedProject.tasks(manager, now)
                        .allMatch(task ->
                                task.desired().terminal()
                                        && (task.state().terminal()
                                                || manager.nodes().require(task.nodeId()).state()
                                                        == NodeState.DOWN));
    }

    /// Whether none of the service's containers is running or about to start.
    public static boolean hasEnded(ClusterClient manager, ServiceSummary service) {
        return DeployedProject.tasks(manager, service).allMatch(task -> task.state().terminal());
    }

    /// The services that a stop would change. A job that has ended needs none, unless it has a schedule.
    public static List<ServiceSummary> stoppable(
            ClusterClient manager, List<ServiceSummary> services) {
        return services.stream()
                .filter(each ->
                        !(each.spec().stopped() || (each.isJob() && each.schedule().isEmpty()))
                                || !hasEnded(manager, each))
                .toList();
    }

    /// The services that are stopped or have a container that has exited.
    public static List<ServiceSummary> startable(
            ClusterClient manager, List<ServiceSummary> services) {
        Set<String> exited = DeployedProject.exited(manager, services);
        return services.stream()
                .filter(each -> each.spec().stopped() || exited.contains(each.name()))
                .toList();
    }

    /// Starts each service once its dependencies meet their conditions, and waits until its containers have started.
    public void start(
            List<ServiceSummary> services, ServiceGraph graph, Consumer<ServiceSummary> done)
            throws InterruptedException {
        change(services, graph, spec -> spec.withRunState(spec.runState().start()), done);
    }

    /// Like {@link #start}, but also restarts running containers.
    ///
    /// @param files gives a spec the files that it restarts with
    /// @param timeout null for each service's grace period
    public void restart(
            List<ServiceSummary> services,
            UnaryOperator<ServiceSpec> files,
            ServiceGraph graph,
            @Nullable Duration timeout,
            Consumer<ServiceSummary> done)
            throws InterruptedException {
        change(services, graph, spec -> restarted(files.apply(spec), timeout), done);
    }

    private void change(
            List<ServiceSummary> services,
            ServiceGraph graph,
            UnaryOperator<ServiceSpec> change,
            Consumer<ServiceSummary> done)
            throws InterruptedException {
        apis.recentManager().deployments().requireSupport();
        for (List<ServiceSummary> group : groups(services, graph)) {
            for (ServiceSummary service : group) {
                awaitDependencies(service.name(), graph);
                apis.recentManager().services().change(service.id(), change);
            }
            List<String> names = group.stream().map(ServiceSummary::name).toList();
            convergence.awaitUp(names, names);
            group.forEach(done);
        }
    }

    /// A scheduled job resumes its schedule if it is stopped, and otherwise runs now.
    private static ServiceSpec restarted(ServiceSpec spec, @Nullable Duration timeout) {
        return spec.schedule().isPresent() && !spec.stopped()
                ? spec.forceUpdated()
                : spec.withRunState(spec.runState().restart(timeout));
    }

    /// Waits for the health checks and jobs that a service depends on.
    public void awaitDependencies(String service, ServiceGraph graph) throws InterruptedException {
        for (Dependency each : graph.dependenciesOf(service)) {
            await(each);
        }
    }

    /// The order of the groups already satisfies `service_started`.
    private void await(Dependency dependency) throws InterruptedException {
        if (dependency.condition() == Dependency.Condition.SERVICE_UP) {
            return;
        }
        try {
            convergence.await(dependency, false);
        } catch (BeltException.OperationFailed
                | BeltException.StillRunning
                | BeltException.NotFound e) {
            if (dependency.required()) {
                throw e;
            }
            out.warn("continuing without " + dependency.service() + ": " + e.getMessage());
        }
    }

    private static List<List<ServiceSummary>> groups(
            List<ServiceSummary> services, ServiceGraph graph) {
        return List.copyOf(
                services.stream()
                        .collect(
                                Collectors.groupingBy(
                                        each -> graph.rank(each.name()),
                                        TreeMap::new,
                                        Collectors.toList()))
                        .values());
    }
}
