package belt.operations.membership.rolling;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.RandomId;
import belt.core.StopRequest;
import belt.model.NodeCondition;
import belt.model.NodeSpec;
import belt.operations.Progress;
import belt.operations.access.api.Apis;
import belt.operations.access.api.MachineNodes;
import belt.operations.machines.node.NodeProvisioning;
import belt.operations.workspace.cluster.OperateProblem;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.invocation.Reporter;
import belt.provider.Machine;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Waits until machines that were down have recovered.
public final class RecoveryWaiter {
    public enum Daemon {
        KEPT,
        /// They get this belt's.
        UPDATED,
        /// The same, and one that is up to date starts anew: its heap follows the memory that it finds at its start.
        RESTARTED
    }

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final int MAX_REQUESTS = 16;

    private final Apis apis;
    private final NodeProvisioning provisioning;
    private final Reporter out;
    private final StopRequest stop;
    private final Duration timeout;
    private final Progress progress;
    private final Daemon daemon;

    /// @param progress shows how far each machine is
    /// @param daemon what becomes of the nodes' beltd
    public RecoveryWaiter(
            Apis apis,
            NodeProvisioning provisioning,
            Reporter out,
            StopRequest stop,
            Duration timeout,
            Progress progress,
            Daemon daemon) {
        this.apis = apis;
        this.provisioning = provisioning;
        this.out = out;
        this.stop = stop;
        this.timeout = timeout;
        this.progress = progress;
        this.daemon = daemon;
    }

    /// Provisions machines again, so that their daemons receive what the provider changed (addresses).
    ///
    /// @return machine → why it failed
    Map<String, BeltException> asNodes(List<Machine> machines) throws InterruptedException {
        var failed = new LinkedHashMap<String, BeltException>();
        if (machines.isEmpty()) {
            return failed;
        }
        for (var outcome :
                provisioning
                        .keepingVersions(daemon == Daemon.KEPT)
                        .restarting(daemon == Daemon.RESTARTED)
                        .provision(machines)) {
            if (outcome instanceof Outcome.Failed<?>(var name, var problem)) {
                failed.put(name, problem);
            }
        }
        return failed;
    }

    /// As {@link #asNodes}, and waits until the cluster reports them ready, managers as managers.
    ///
    /// @param machines members of the cluster
    Map<String, BeltException> asMembers(List<Machine> machines) throws InterruptedException {
        Map<String, BeltException> failed = asNodes(machines);
        var waiting = new HashSet<String>();
        var reasons = new HashMap<String, String>();
        var workers = new HashSet<String>();
        machines.stream()
                .map(Machine::name)
                .filter(name -> !failed.containsKey(name))
                .forEach(waiting::add);
        Deadline deadline = Deadline.in(timeout);
        while (!waiting.isEmpty() && !deadline.passed()) {
            stop.check();
            waiting.removeAll(ready(List.copyOf(waiting), reasons, workers));
            if (!waiting.isEmpty()) {
                Set<String> locked =
                        locked(
                                machines.stream()
                                        .filter(each ->
                                                waiting.contains(each.name())
                                                        && !workers.contains(each.name()))
                                        .toList());
                waiting.forEach(name ->
                        progress.state(
                                name,
                                locked.contains(name)
                                        ? "is locked, waiting for: belt --host "
                                                + name
                                                + " docker swarm unlock"
                                        : "waiting for its node to be ready"));
                Deadline.in(POLL_INTERVAL).await(POLL_INTERVAL, stop::requested);
            }
        }
        waiting.forEach(name ->
                failed.put(
                        name,
                        new BeltException.StillRunning(
                                OperateProblem.NOT_READY,
                                name
                                        + " is running again, but its node is not ready yet"
                                        + reasons.getOrDefault(name, ""))));
        return failed;
    }

    /// As {@link #asMembers}, for nodes whose containers run on while beltd restarts. The leader is told, so that it does not
    /// replace their tasks if the start is slow.
    Map<String, BeltException> keepingTasks(List<Machine> machines) throws InterruptedException {
        announce(machines, RandomId.next());
        Map<String, BeltException> failed = asMembers(machines);
        announce(machines, null);
        return failed;
    }

    /// The update continues without the announcement, which also expires by itself.
    private void announce(List<Machine> machines, @Nullable String restart)
            throws InterruptedException {
        UnaryOperator<NodeSpec> edit =
                spec -> spec.changeOperations(state -> state.withRestart(restart));
        if (machines.isEmpty()) {
            return;
        }
        try {
            ClusterClient client = apis.manager().client();
            List<String> names = machines.stream().map(Machine::name).toList();
            MachineNodes mapping = apis.machineNodes(client, names);
            List<Fanout.Job<NodeSummary>> jobs =
                    names.stream()
                            .flatMap(name -> mapping.find(name).stream())
                            .map(node ->
                                    new Fanout.Job<>(
                                            node.hostname(),
                                            () -> client.nodes().change(node.id(), edit)))
                            .toList();
            OutcomeSummary.require(new Fanout(MAX_REQUESTS).run(jobs), "were not updated");
        } catch (BeltException e) {
            out.detail("the leader was not informed about the restart: " + e.getMessage());
        }
    }

    /// Names of machines that are nodes of the cluster; none if it does not answer.
    public Set<String> members() throws InterruptedException {
        var names = new HashSet<String>();
        try {
            names.addAll(nodesByName().keySet());
        } catch (BeltException e) {
            out.detail("the cluster is not responding: " + e.getMessage());
        }
        return names;
    }

    /// @param reasons receives the leader's status messages of the other nodes, such as an expired certificate
    /// @param workers receives the names of the workers, which cannot be locked
    private Collection<String> ready(
            List<String> names, Map<String, String> reasons, Set<String> workers)
            throws InterruptedException {
        var ready = new HashSet<String>();
        try {
            ClusterClient client = apis.recentManager();
            // a restarting node counts as ready before it has reconnected
            Set<String> disconnected = client.sessions().missing();
            apis.machineNodes(client, names)
                    .byName()
                    .forEach((name, node) -> {
                        if (!node.manager()) {
                            workers.add(name);
                        }
                        if (node.ready()
                                && !disconnected.contains(node.id())
                                && (!node.manager() || node.votes())) {
                            ready.add(name);
                        } else if (node.stalled()) {
                            reasons.put(name, ": it " + NodeCondition.Kind.RAFT_LOG.summary());
                        } else if (!node.message().isEmpty()) {
                            reasons.put(name, ": " + node.message());
                        }
                    });
        } catch (BeltException.Unreachable e) {
            out.detail("the cluster is not responding: " + e.getMessage());
        }
        return ready;
    }

    private Set<String> locked(List<Machine> machines) throws InterruptedException {
        return apis.answering(machines).stream()
                .filter(each -> each.standing().locked())
                .map(each -> each.machine().name())
                .collect(Collectors.toSet());
    }

    private Map<String, NodeSummary> nodesByName() throws InterruptedException {
        return apis.machineNodes(apis.manager().client().nodes().list()).byName();
    }
}
