package belt.operations.applications.service;

import belt.client.ClientProblem;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.client.TaskSummary;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.model.route.ProxyLabels;
import belt.model.route.Route;
import belt.model.state.HostCertificate;
import belt.model.state.Maintenance;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Polling;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.invocation.Risks;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Changes a project's maintenance state, and waits until visitors see the result.
public record MaintenanceSwitch(Apis apis, Polling polling, Reporter out) {
    /// A replaced proxy serves one more request on each idle connection, until its keep-alive timeout of 30 seconds.
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(35);

    private static final Duration DRAIN_NOTICE_DELAY = Duration.ofSeconds(5);

    /// @param change must have no effect if it is repeated
    /// @throws BeltException.Conflict if another command reverses the change meanwhile
    public ProjectMaintenance apply(String project, UnaryOperator<Maintenance> change)
            throws InterruptedException {
        Set<String> earlier =
                ProxyRollout.of(apis.recentManager()).serving().stream()
                        .map(TaskSummary::id)
                        .collect(Collectors.toSet());
        apis.changeThroughElections(
                "the maintenance state of " + project + " is stored",
                client ->
                        client.resources()
                                .change(
                                        Maintenance.KIND,
                                        project,
                                        stored ->
                                                Optional.of(
                                                                change.apply(
                                                                        stored.orElse(
                                                                                Maintenance.OFF)))
                                                        .filter(Maintenance::isOn)));
        polling.require(
                "the proxies have the maintenance state of " + project,
                ServiceProblem.PROXY_BEHIND,
                () -> isServed(apis.recentManager(), project, change));
        awaitExit(earlier);
        ClusterClient client = apis.recentManager();
        ProjectMaintenance result = requireUnreversed(client, project, change);
        warnOfMissingCertificates(client, result);
        return result;
    }

    private static List<ServiceSummary> routed(ClusterClient client, String project) {
        return client.services().list().stream()
                .filter(each -> each.spec().project().equals(project) && each.spec().hasRoutes())
                .toList();
    }

    private static boolean isServed(
            ClusterClient client, String project, UnaryOperator<Maintenance> change) {
        Maintenance stored = requireUnreversed(client, project, change).state();
        List<ServiceSummary> services = routed(client, project);
        if (services.isEmpty()) {
            return true;
        }
        ProxyRollout rollout = ProxyRollout.of(client);
        if (!rollout.label(ProxyLabels.MAINTENANCE + project).equals(stored.digest())
                || !services.stream().allMatch(rollout::isConfiguredFor)) {
            return false;
        }
        if (rollout.isFailing()) {
            throw new BeltException.OperationFailed(
                            ServiceProblem.PROXY_BEHIND,
                            "the proxy is failing to start with the maintenance state of "
                                    + project)
                    .withDetail("the state is stored, and takes effect when the proxy starts")
                    .withRemedy(ProxyRollout.WHY);
        }
        return rollout.isComplete();
    }

    private static ProjectMaintenance requireUnreversed(
            ClusterClient client, String project, UnaryOperator<Maintenance> change) {
        ProjectMaintenance stored = ProjectMaintenance.of(client, project);
        if (!change.apply(stored.state()).equals(stored.state())) {
            throw new BeltException.Conflict(
                            ClientProblem.CONFLICT,
                            "another command has changed the maintenance state of " + project)
                    .withRemedy("belt history");
        }
        return stored;
    }

    /// @param earlier the ids of the tasks that served before the change
    private void awaitExit(Set<String> earlier) throws InterruptedException {
        Deadline deadline = Deadline.in(DRAIN_TIMEOUT);
        Deadline quiet = Deadline.in(DRAIN_NOTICE_DELAY);
        var said = new AtomicBoolean();
        var nodes = new ArrayList<String>();
        var _ =
                polling.until(() -> {
                    ProxyRollout rollout = ProxyRollout.of(apis.recentManager());
                    nodes.clear();
                    rollout.tasks().stream()
                            .filter(task -> earlier.contains(task.id()))
                            .filter(task -> task.running() && !rollout.isCurrent(task))
                            .forEach(task -> nodes.add(task.nodeId()));
                    if (!nodes.isEmpty() && quiet.passed() && !said.getAndSet(true)) {
                        out.say("waiting for earlier connections to close");
                    }
                    return nodes.isEmpty() || deadline.passed();
                });
        if (!nodes.isEmpty()) {
            List<String> names =
                    apis.recentManager().nodes().list().stream()
                            .filter(node -> nodes.contains(node.id()))
                            .map(NodeSummary::hostname)
                            .toList();
            out.warn(
                    "the earlier proxy has not exited on "
                            + Risks.named(names)
                            + "; the change does not affect its open connections, such as WebSockets");
        }
    }

    private void warnOfMissingCertificates(ClusterClient client, ProjectMaintenance maintenance) {
        Set<String> certified =
                client.resources().list(HostCertificate.KIND).stream()
                        .map(each -> each.value().host())
                        .collect(Collectors.toSet());
        routed(client, maintenance.project()).stream()
                .flatMap(service -> service.spec().routes().stream())
                .filter(route -> route.https() && maintenance.state().closes(route))
                .map(Route::host)
                .distinct()
                .filter(host -> !certified.contains(host))
                .forEach(host ->
                        out.warn(host + " has no certificate yet, so it cannot show the page"));
    }
}
