package belt.operations.membership.member;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Deadline;
import belt.core.Fanout;
import belt.core.Outcome;
import belt.core.Words;
import belt.model.NodeOperations;
import belt.model.NodeSpec;
import belt.model.Role;
import belt.operations.access.api.Apis;
import belt.operations.access.api.Polling;
import belt.operations.machines.firewall.ManagerRules;
import belt.operations.workspace.cluster.OperateProblem;
import belt.provider.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Changes of a cluster's nodes. Each may be repeated, goes to any manager that answers, and waits until it has taken
/// effect.
public final class NodeChanges {

    private static final int MAX_REQUESTS = 32;

    private final Apis apis;
    private final ManagerRules rules;
    private final Polling polling;

    /// @param apis its machines' APIs
    public NodeChanges(Apis apis, ManagerRules rules, Polling polling) {
        this.apis = apis;
        this.rules = rules;
        this.polling = polling;
    }

    private ClusterClient manager() throws InterruptedException {
        return apis.manager().client();
    }

    /// All nodes. Like every request here it outlasts an election, and a manager that has just become a worker.
    public List<NodeSummary> list() throws InterruptedException {
        return read(client -> client.nodes().list());
    }

    private <T> T read(Function<ClusterClient, T> request) throws InterruptedException {
        var answer = new ArrayList<T>();
        settle("a manager responds", () -> answer.add(request.apply(manager())));
        return answer.getFirst();
    }

    /// Makes a node a manager or a worker, and waits until it is; the firewall follows.
    public void setRole(String nodeId, boolean asManager) throws InterruptedException {
        Role role = asManager ? Role.MANAGER : Role.WORKER;
        NodeSummary node = require(nodeId);
        List<Machine> machines = read(client -> rules.machinesOf(node, client));
        if (asManager) {
            rules.add(machines, manager());
        }
        changeAll(List.of(node), spec -> spec.withRole(role));
        settle(
                node.hostname() + " is a " + Words.lower(role),
                () -> manager().nodes().require(nodeId).manager() == asManager);
        if (!asManager) {
            rules.remove(machines, () -> true);
        }
    }

    /// Changes a node, which may have joined just now.
    public void changeSpec(String hostname, UnaryOperator<NodeSpec> change)
            throws InterruptedException {
        var found = new AtomicReference<NodeSummary>();
        settle(
                "node " + hostname + " is registered",
                () -> {
                    apis.machineNodes(manager().nodes().list())
                            .find(hostname)
                            .ifPresent(found::set);
                    return found.get() != null;
                });
        changeAll(List.of(found.get()), change);
    }

    /// Changes many nodes with one listing, and no request for those that already match.
    public void changeSpecs(List<String> hostnames, UnaryOperator<NodeSpec> change)
            throws InterruptedException {
        if (hostnames.isEmpty()) {
            return;
        }
        var known = apis.machineNodes(list());
        changeAll(
                hostnames.stream()
                        .flatMap(name -> known.find(name).stream())
                        .filter(node -> !change.apply(node.spec()).equals(node.spec()))
                        .toList(),
                change);
        for (String hostname : hostnames) {
            if (known.find(hostname).isEmpty()) {
                changeSpec(hostname, change);
            }
        }
    }

    /// Changes nodes in parallel.
    public void changeAll(List<NodeSummary> nodes, UnaryOperator<NodeSpec> edit)
            throws InterruptedException {
        each(nodes, "updated", (client, node) -> client.nodes().change(node.id(), edit));
    }

    public void changeOperations(String hostname, UnaryOperator<NodeOperations> change)
            throws InterruptedException {
        changeSpec(hostname, spec -> spec.changeOperations(change));
    }

    /// Takes a node out of the cluster, whatever runs on it.
    public void remove(NodeSummary node) throws InterruptedException {
        removeAll(List.of(node));
    }

    public void removeAll(List<NodeSummary> nodes) throws InterruptedException {
        each(
                nodes,
                "removed",
                (client, node) -> {
                    try {
                        client.nodes().remove(node.id(), true);
                    } catch (BeltException.NotFound _) {
                        // an attempt whose answer was lost has done it
                    }
                });
    }

    /// Requests that arrive together share an entry of the log. If the managers lose their leader, the unfinished ones are repeated.
    private void each(
            List<NodeSummary> nodes, String result, BiConsumer<ClusterClient, NodeSummary> request)
            throws InterruptedException {
        if (nodes.isEmpty()) {
            return;
        }
        Set<String> done = ConcurrentHashMap.newKeySet();
        settle(
                (nodes.size() == 1
                                ? "node " + nodes.getFirst().hostname() + " is "
                                : nodes.size() + " nodes are ")
                        + result,
                () -> {
                    ClusterClient client = manager();
                    List<Fanout.Job<Boolean>> jobs =
                            nodes.stream()
                                    .filter(node -> !done.contains(node.id()))
                                    .map(node ->
                                            new Fanout.Job<>(
                                                    node.hostname(),
                                                    () -> {
                                                        request.accept(client, node);
                                                        return done.add(node.id());
                                                    }))
                                    .toList();
                    var failures = new ConcurrentLinkedQueue<BeltException>();
                    new Fanout(MAX_REQUESTS)
                            .run(
                                    jobs,
                                    failures::isEmpty,
                                    outcome -> {
                                        if (outcome
                                                instanceof
                                                Outcome.Failed<Boolean>(_, var problem)) {
                                            failures.add(problem);
                                        }
                                    });
                    if (!failures.isEmpty()) {
                        throw failures.remove();
                    }
                    return true;
                });
    }

    /// A node as it is now.
    public NodeSummary require(String nodeId) throws InterruptedException {
        return read(client -> client.nodes().require(nodeId));
    }

    /// Tolerates periods in which no manager answers: a change of the managers may cause a leader election.
    private void settle(String what, Deadline.Condition condition) throws InterruptedException {
        polling.require(what, OperateProblem.NOT_READY, condition);
    }
}
