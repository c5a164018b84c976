package belt.operations.membership.member;

import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Deadline;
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
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Changes of a cluster's nodes. Each may be repeated, goes to any manager that answers, and waits until it has taken
/// effect.
public final class NodeChanges {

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
        change(node, spec -> spec.withRole(role));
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
        change(found.get(), change);
    }

    /// Changes many nodes without listing the cluster for each of them.
    public void changeSpecs(List<String> hostnames, UnaryOperator<NodeSpec> change)
            throws InterruptedException {
        if (hostnames.isEmpty()) {
            return;
        }
        var known = apis.machineNodes(list());
        for (String hostname : hostnames) {
            Optional<NodeSummary> node = known.find(hostname);
            if (node.isPresent()) {
                change(node.get(), change);
            } else {
                changeSpec(hostname, change);
            }
        }
    }

    public void changeOperations(String hostname, UnaryOperator<NodeOperations> change)
            throws InterruptedException {
        changeSpec(hostname, spec -> spec.changeOperations(change));
    }

    /// Takes a node out of the cluster, whatever runs on it.
    public void remove(NodeSummary node) throws InterruptedException {
        settle(
                "node " + node.hostname() + " is removed",
                () -> {
                    try {
                        manager().nodes().remove(node.id(), true);
                    } catch (BeltException.NotFound _) {
                        // an attempt whose answer was lost has done it
                    }
                    return true;
                });
    }

    /// A node as it is now.
    public NodeSummary require(String nodeId) throws InterruptedException {
        return read(client -> client.nodes().require(nodeId));
    }

    /// Repeats a change of a node's spec if the managers lose their leader meanwhile: the same change twice is one.
    private void change(NodeSummary node, UnaryOperator<NodeSpec> edit)
            throws InterruptedException {
        settle(
                "node " + node.hostname() + " is updated",
                () -> {
                    manager().nodes().change(node.id(), edit);
                    return true;
                });
    }

    /// Tolerates periods in which no manager answers: a change of the managers may cause a leader election.
    private void settle(String what, Deadline.Condition condition) throws InterruptedException {
        polling.require(what, OperateProblem.NOT_READY, condition);
    }
}
