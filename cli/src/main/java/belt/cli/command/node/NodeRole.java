package belt.cli.command.node;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.RelocationGuard;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.ClusterClient;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.core.Words;
import belt.model.Role;
import belt.operations.access.api.Apis;
import belt.operations.applications.relocation.Forecast;
import belt.operations.machines.MachinesWiring;
import belt.operations.membership.join.JoinProblem;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.provider.Machine;
import java.util.List;

/// `belt node promote` and `belt node demote`.
final class NodeRole implements Command {
    private final boolean up;

    /// @param up whether to promote
    NodeRole(boolean up) {
        this.up = up;
    }

    @Override
    public Spec spec() {
        return up
                ? Spec.of(Spec.Group.NODES, "node promote", "Promote nodes to managers")
                        .arguments("NODE…")
                        .example(
                                "belt node promote 'node[2:3]'",
                                "add two managers so the cluster tolerates losing one")
                : Spec.of(Spec.Group.NODES, "node demote", "Demote managers to workers")
                        .arguments("NODE…")
                        .example(
                                "belt node demote node3",
                                "demote node3 without stopping its tasks");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Apis apis = call.apis();
        Apis.Reached manager = apis.manager();
        List<NodeSummary> nodes =
                up
                        ? NodeNames.require(call, manager, call.arguments())
                        : NodeNames.requireUnambiguous(call, manager, call.arguments());
        for (NodeSummary node : nodes) {
            if (node.waits() && node.role() != role()) {
                throw new BeltException.Conflict(
                                JoinProblem.WAITS, node.hostname() + " is waiting for approval")
                        .withRemedy("belt node accept " + node.hostname());
            }
        }
        if (!up) {
            Quorum.check(call, manager.client(), nodes);
        }
        Forecast forecast = Forecast.of(manager.client());
        nodes.forEach(node -> forecast.change(node, node.spec().withRole(role())));
        new RelocationGuard(call, forecast.resultOrDoubt()).show();
        return Execution.of(call, nodes, this::planned)
                .run(() -> {
                    for (NodeSummary node : nodes) {
                        change(call, manager.client(), node);
                    }
                });
    }

    private Role role() {
        return up ? Role.MANAGER : Role.WORKER;
    }

    private PlannedChange planned(NodeSummary node) {
        return node.role() == role()
                ? PlannedChange.keep("node", node.hostname(), "is a " + Words.lower(role()))
                : PlannedChange.update(
                                "node",
                                node.hostname(),
                                Phrase.of(
                                        "node.role",
                                        "role {0} → {1}",
                                        node.roleText(),
                                        Words.lower(role())))
                        .binding(node.id());
    }

    private void change(Call call, ClusterClient client, NodeSummary node)
            throws InterruptedException {
        String name = node.hostname();
        if (node.role() == role()) {
            call.out()
                    .result(
                            Result.of("node", name, "unchanged"),
                            "Node " + name + " is already a " + Words.lower(role()) + ".");
            return;
        }
        var rules =
                new MachinesWiring(ClusterContext.of(call.invocation(), call.cluster()))
                        .managerRules();
        List<Machine> machines = rules.machinesOf(node, client);
        if (up) {
            rules.add(machines, client);
        }
        client.nodes().change(node.id(), spec -> spec.withRole(role()));
        if (up) {
            call.out()
                    .result(
                            Result.of("node", name, "promoted"),
                            "Node " + name + " promoted to a manager in the swarm.");
        } else {
            rules.remove(machines, () -> Quorum.awaitDemotion(call, client, node));
            call.out()
                    .result(
                            Result.of("node", name, "demoted"),
                            "Manager " + name + " demoted in the swarm.");
        }
    }
}
