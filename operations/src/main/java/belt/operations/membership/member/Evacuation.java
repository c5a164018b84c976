package belt.operations.membership.member;

import belt.client.ClaimSummary;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.client.ServiceSummary;
import belt.client.TaskGroup;
import belt.core.BeltException;
import belt.core.Fanout;
import belt.model.Availability;
import belt.model.NodeSpec;
import belt.model.ServiceVolumes;
import belt.model.UpdateConfig;
import belt.model.preview.Preview;
import belt.model.route.ProxyLabels;
import belt.operations.access.api.Apis;
import belt.operations.access.api.DnsWithdrawer;
import belt.operations.access.api.Polling;
import belt.operations.applications.relocation.ClaimReassigner;
import belt.operations.applications.relocation.Forecast;
import belt.operations.applications.relocation.Relocation;
import belt.operations.applications.service.ServiceProblem;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.invocation.Prompt;
import belt.operations.workspace.invocation.Reporter;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.invocation.Risk;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Moves tasks off nodes before their machines are interrupted, and waits until as many run elsewhere. Each
/// node records its former availability, so that any operator can finish what was interrupted.
public final class Evacuation {

    private static final int MAX_REQUESTS = 16;

    private final Apis apis;
    private final DnsWithdrawer dns;
    private final NodeChanges nodeChanges;
    private final DrainWaiter waiter;
    private final ClaimReassigner claimReassigner;
    private final Polling polling;
    private final Prompt prompt;
    private final Reporter out;

    /// @param apis its machines' APIs
    public Evacuation(
            Apis apis,
            DnsWithdrawer dns,
            NodeChanges nodeChanges,
            DrainWaiter waiter,
            ClaimReassigner claimReassigner,
            Polling polling,
            Prompt prompt,
            Reporter out) {
        this.apis = apis;
        this.dns = dns;
        this.nodeChanges = nodeChanges;
        this.waiter = waiter;
        this.claimReassigner = claimReassigner;
        this.polling = polling;
        this.prompt = prompt;
        this.out = out;
    }

    /// How many tasks a service may lack during drains: a quarter of the tasks, or one if replicas have data.
    /// A higher update parallelism raises this, but never to all tasks.
    public static long mayLack(ServiceSummary service) {
        long share =
                service.spec().replicated() && new ServiceVolumes(service.spec()).keepsData()
                        ? 1
                        : service.desired() / 4;
        long parallelism =
                Objects.requireNonNullElse(service.spec().update(), UpdateConfig.DEFAULT)
                        .parallelism();
        return Math.max(1, Math.min(service.desired() - 1, Math.max(share, parallelism)));
    }

    /// Whether an earlier evacuation did not end.
    public static boolean isMarked(NodeSummary node) {
        return node.operations().evacuated() != null;
    }

    /// The availability that a node has after its evacuation.
    public static Availability availabilityAfter(NodeSummary node) {
        return restored(node.spec()).availability();
    }

    private static NodeSpec restored(NodeSpec spec) {
        Availability before = spec.operations().evacuated();
        return before == null ? spec : unmarked(spec).withAvailability(before);
    }

    private static NodeSpec drained(NodeSpec spec) {
        return spec.changeOperations(state -> state.withEvacuated(restored(spec).availability()))
                .withAvailability(Availability.DRAIN);
    }

    private static NodeSpec unmarked(NodeSpec spec) {
        return spec.changeOperations(state -> state.withEvacuated(null));
    }

    /// Ends when no task runs on those of the nodes that are up, and their services have as many running tasks as before.
    ///
    /// @throws BeltException if the tasks cannot run elsewhere: then they come back
    public void begin(List<NodeSummary> nodes) throws InterruptedException {
        if (nodes.isEmpty()) {
            return;
        }
        // First, because tasks that wait for their volume are down from the drain on.
        dns.withdraw(nodes);
        Set<String> ids = nodes.stream().map(NodeSummary::id).collect(Collectors.toSet());
        ClusterClient client = apis.manager().client();
        Map<String, Long> before = running(client, ids);

        try {
            nodeChanges.changeAll(nodes, Evacuation::drained);
            waiter.await(ids, before);
        } catch (BeltException | InterruptedException e) {
            end(apis, nodes);
            throw e;
        }
    }

    /// Looks again before a later batch: services may have been deployed since the operator saw the plan.
    ///
    /// @throws BeltException.Refused if tasks have no other place, or other data would stay behind than was agreed
    public void requireAsPlanned(List<NodeSummary> nodes, Relocation agreed)
            throws InterruptedException {
        if (nodes.isEmpty()) {
            return;
        }
        Relocation now =
                Forecast.of(apis.manager().client())
                        .inTurn(List.of(nodes), Evacuation::availabilityAfter)
                        .resultOrDoubt()
                        .beyond(agreed);
        Optional<BeltException> refusal = now.findRefusal();
        if (refusal.isPresent()) {
            throw refusal.get();
        }
        now.findLoss()
                .ifPresent(loss -> {
                    if (!prompt.accepts(Risk.DATA_LOSS)) {
                        throw new BeltException.Refused(
                                        RequestProblem.RISK,
                                        "the risk data-loss was not accepted: " + loss)
                                .withDetail(
                                        "this risk arose after the command started; run it again");
                    }
                    out.warn(loss);
                });
    }

    /// As {@link #begin}, and the nodes stay drained.
    public void drain(List<NodeSummary> nodes) throws InterruptedException {
        begin(nodes);
        nodeChanges.changeAll(nodes, Evacuation::unmarked);
    }

    /// Demotes a node if need be, moves its tasks away, and takes it out of the cluster. The operator has been told of tasks
    /// that have no other place: they are not waited for.
    ///
    /// @param reassignments carried out while the node is still in the cluster, so that an interrupted command finds them again
    void remove(String nodeId, boolean isManager, List<Preview.Reassignment> reassignments)
            throws InterruptedException {
        if (isManager) {
            nodeChanges.setRole(nodeId, false);
        }
        NodeSummary node = nodeChanges.require(nodeId);
        dns.withdraw(List.of(node));
        Set<String> ids = Set.of(nodeId);
        var before = new HashMap<String, Long>();
        apis.changeThroughElections(
                node.hostname() + " is drained",
                changes -> {
                    running(changes, ids).forEach(before::putIfAbsent);
                    changes.nodes()
                            .change(nodeId, spec -> spec.withAvailability(Availability.DRAIN));
                });
        try {
            waiter.await(ids, node.ready() ? before : Map.of());
        } catch (BeltException.Refused e) {
            out.warn(String.valueOf(e.getMessage()));
            waiter.await(ids, Map.of());
        }
        claimReassigner.runAndWait(reassignments);
        nodeChanges.remove(node);
    }

    /// Gives the nodes their availability back.
    public static void end(Apis apis, List<NodeSummary> nodes) throws InterruptedException {
        var left = new ArrayList<>(nodes);
        if (nodes.size() > 1) {
            // Unlike NodeChanges, this also works after Ctrl-C. Failures are retried below.
            ClusterClient client = apis.manager().client();
            List<Fanout.Job<NodeSummary>> jobs =
                    nodes.stream()
                            .map(node ->
                                    new Fanout.Job<>(
                                            node.id(),
                                            () ->
                                                    client.nodes()
                                                            .change(
                                                                    node.id(),
                                                                    Evacuation::restored)))
                            .toList();
            Set<String> done =
                    OutcomeSummary.values(new Fanout(MAX_REQUESTS).run(jobs)).stream()
                            .map(NodeSummary::id)
                            .collect(Collectors.toSet());
            left.removeIf(node -> done.contains(node.id()));
        }
        for (NodeSummary node : left) {
            apis.changeThroughElections(
                    "the availability of " + node.hostname() + " is restored",
                    changes -> changes.nodes().change(node.id(), Evacuation::restored));
        }
    }

    /// How many tasks the services that run on these nodes have; not those with a task on every node, nor tasks that
    /// wait for a volume on these nodes. The proxy is included.
    private static Map<String, Long> running(ClusterClient client, Set<String> ids) {
        List<TaskGroup> tasks = DrainWaiter.runningOn(client, ids);
        Set<String> claimed = claimedOn(client, ids);
        Set<String> here =
                tasks.stream().map(group -> group.key().serviceId()).collect(Collectors.toSet());
        return client.services().list().stream()
                .filter(service -> here.contains(service.id()))
                .filter(service ->
                        service.spec().replicated() || ProxyLabels.isProxy(service.labels()))
                .collect(
                        Collectors.toMap(
                                ServiceSummary::id,
                                service ->
                                        service.running() - countUsers(service, tasks, claimed)));
    }

    static Set<String> claimedOn(ClusterClient client, Set<String> ids) {
        return client.volumes().claims().stream()
                .filter(claim -> ids.contains(claim.nodeId()))
                .map(ClaimSummary::volume)
                .collect(Collectors.toSet());
    }

    static long countUsers(ServiceSummary service, List<TaskGroup> tasks, Set<String> volumes) {
        var used = new ServiceVolumes(service.spec());
        return tasks.stream()
                .filter(group -> group.key().serviceId().equals(service.id()))
                .flatMapToLong(TaskGroup::slots)
                .filter(slot -> !Collections.disjoint(volumes, used.usedIn(slot)))
                .count();
    }

    /// The number of running tasks, by service id, of the services that have claimed volumes on these nodes.
    public Map<String, Long> runningWithClaims(List<NodeSummary> nodes)
            throws InterruptedException {
        if (nodes.isEmpty()) {
            return Map.of();
        }
        ClusterClient client = apis.manager().client();
        Set<String> claimed =
                claimedOn(
                        client,
                        nodes.stream()
                                .filter(node -> availabilityAfter(node) == Availability.ACTIVE)
                                .map(NodeSummary::id)
                                .collect(Collectors.toSet()));
        // an interrupted run has stopped the tasks already
        boolean resumed = nodes.stream().anyMatch(Evacuation::isMarked);
        return client.services().list().stream()
                .filter(service -> service.spec().replicated())
                .filter(service ->
                        claimed.stream().anyMatch(new ServiceVolumes(service.spec())::uses))
                .collect(
                        Collectors.toMap(
                                ServiceSummary::id,
                                service -> resumed ? service.desired() : service.running()));
    }

    /// Waits until tasks are back on their volumes, so that the next batch does not stop a second replica of a database.
    ///
    /// @param before from {@link #runningWithClaims}
    public void awaitReturn(Map<String, Long> before) throws InterruptedException {
        if (!before.isEmpty()) {
            polling.require(
                    "the tasks with claimed volumes run again",
                    ServiceProblem.NO_ROOM,
                    () ->
                            apis.manager().client().services().list().stream()
                                    .allMatch(service ->
                                            service.running()
                                                    >= Math.min(
                                                            service.desired(),
                                                            before.getOrDefault(
                                                                    service.id(), 0L))));
        }
    }
}
