package belt.operations.membership.member;

import belt.client.ClusterClient;
import belt.client.ServiceSummary;
import belt.client.TaskGroup;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.StopRequest;
import belt.model.Availability;
import belt.model.TaskState;
import belt.model.health.ServiceVerdict;
import belt.model.route.ProxyLabels;
import belt.operations.access.api.Apis;
import belt.operations.access.api.NodeIndex;
import belt.operations.applications.service.ServiceProblem;
import belt.operations.applications.service.ServiceTasks;
import belt.operations.applications.service.ServiceWatch;
import belt.operations.workspace.invocation.Reporter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Gatherers;

/// Waits until the tasks of drained nodes have stopped and their replacements run.
public final class DrainWaiter {
    private static final Duration INTERVAL = Duration.ofMillis(300);
    private static final int IDS_PER_REQUEST = 50;

    private final Apis apis;
    private final InstantSource clock;
    private final Reporter out;
    private final StopRequest stop;
    private final Duration timeout;

    public DrainWaiter(
            Apis apis, InstantSource clock, Reporter out, StopRequest stop, Duration timeout) {
        this.apis = apis;
        this.clock = clock;
        this.out = out;
        this.stop = stop;
        this.timeout = timeout;
    }

    /// @param before the number of running tasks to reach, by service id
    void await(Set<String> ids, Map<String, Long> before) throws InterruptedException {
        var watches = new HashMap<String, ServiceWatch>();
        Deadline deadline = Deadline.in(timeout);
        Set<String> missing = Set.of();
        do {
            stop.check();
            try {
                ClusterClient client = apis.manager().client();
                // in this order: a task that is being stopped still counts for its service
                boolean ending = anyEnds(client, ids);
                missing = missing(client, ids, before, watches);
                if (missing.isEmpty() && !ending) {
                    return;
                }
            } catch (BeltException.Unreachable e) { // a new leader is being elected
                out.detail(String.valueOf(e.getMessage()));
            }
        } while (deadline.pause(INTERVAL));
        throw timeout(missing);
    }

    /// @param missing the names of the services that lack tasks
    static BeltException timeout(Collection<String> missing) {
        return new BeltException.StillRunning(
                        ServiceProblem.NO_ROOM,
                        missing.isEmpty()
                                ? "the drained tasks did not stop in time"
                                : String.join(", ", missing) + " did not start elsewhere in time")
                .withRemedy("belt service ls");
    }

    public static List<TaskGroup> runningOn(ClusterClient client, Set<String> ids) {
        return ids.stream()
                .gather(Gatherers.windowFixed(IDS_PER_REQUEST))
                .flatMap(some -> client.tasks().groups(Map.of("node", some)).stream())
                .filter(group -> group.key().running())
                .toList();
    }

    /// Whether a task still has to end. Those of a node that is down cannot, and run elsewhere already.
    private static boolean anyEnds(ClusterClient client, Set<String> ids) {
        return runningOn(client, ids).stream()
                .map(group -> group.key().nodeId())
                .distinct()
                .anyMatch(id -> client.nodes().require(id).ready());
    }

    /// Whether the proxy serves on another node, or no node could take it.
    static boolean hasProxyMoved(ClusterClient client, ServiceSummary proxy, Set<String> ids) {
        return client.tasks().list(Map.of("service", List.of(proxy.id()))).stream()
                        .anyMatch(task ->
                                task.running()
                                        && task.desired() == TaskState.RUNNING
                                        && !ids.contains(task.nodeId()))
                || client.nodes().list().stream()
                        .noneMatch(node ->
                                node.ready()
                                        && !node.description().outdated()
                                        && node.availability() == Availability.ACTIVE);
    }

    /// Names of services with fewer running tasks than before.
    private Set<String> missing(
            ClusterClient client,
            Set<String> ids,
            Map<String, Long> before,
            Map<String, ServiceWatch> watches) {
        var missing = new HashSet<String>();
        for (ServiceSummary service : client.services().list()) {
            Long wanted = before.get(service.id());
            if (wanted == null
                    || (ProxyLabels.isProxy(service.labels())
                            ? hasProxyMoved(client, service, ids)
                            : service.running() >= Math.min(wanted, service.desired()))) {
                continue;
            }
            missing.add(service.name());
            ServiceWatch watch = watches.computeIfAbsent(service.id(), _ -> new ServiceWatch());
            findLasting(client, service, watch, clock.instant())
                    .ifPresent(finding -> {
                        throw noRoom(service, finding);
                    });
        }
        return missing;
    }

    static Optional<ServiceVerdict.Finding> findLasting(
            ClusterClient client, ServiceSummary service, ServiceWatch watch, Instant now) {
        var tasks =
                ServiceTasks.of(
                        client,
                        new NodeIndex(client),
                        service,
                        client.tasks().upToDate(List.of(service)).sample(service));
        return watch.findLasting(tasks, watch.observe(tasks, now), now);
    }

    static BeltException noRoom(ServiceSummary service, ServiceVerdict.Finding finding) {
        return new BeltException.Refused(
                        ServiceProblem.NO_ROOM,
                        "tasks of "
                                + service.name()
                                + " cannot run elsewhere: "
                                + finding.text("it"))
                .withRemedy("belt service ps " + service.name());
    }
}
