package belt.cli.command.node;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Globals;
import belt.cli.command.Opt;
import belt.cli.command.RelocationGuard;
import belt.cli.command.Spec;
import belt.cli.command.service.KeyValues;
import belt.cli.output.Result;
import belt.cli.problem.CliProblem;
import belt.client.NodeSummary;
import belt.core.BeltException;
import belt.model.Availability;
import belt.model.NodeSpec;
import belt.model.Role;
import belt.operations.access.api.Apis;
import belt.operations.access.api.SpecDiff;
import belt.operations.applications.relocation.Forecast;
import belt.operations.machines.MachinesWiring;
import belt.operations.membership.MembershipWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.plan.PlannedChange;
import belt.provider.Machine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `belt node update`.
final class NodeUpdate implements Command {

    private final Opt<Availability> availability =
            Opt.of("--availability", "WORD", text -> Globals.choice(Availability.values(), text))
                    .help(
                            "active (accept tasks), pause (accept no new tasks) or drain (move tasks away)");
    private final Opt<Role> role =
            Opt.of("--role", "WORD", text -> Globals.choice(Role.values(), text))
                    .help("node role: worker or manager");
    private final Opt<List<String>> add =
            Opt.list("--label-add", "KEY=VALUE").help("add or update a node label");
    private final Opt<List<String>> rm = Opt.list("--label-rm", "KEY").help("remove a node label");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.NODES,
                        "node update",
                        "Update the availability, labels or role of nodes")
                .arguments("NODE…")
                .options(availability, role, add, rm)
                .example(
                        "belt node update --availability drain node2",
                        "move node2's tasks to other nodes")
                .example(
                        "belt node update --label-add zone=a 'node[2:4]'",
                        "add a label for placement constraints");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        boolean any =
                call.find(availability).isPresent()
                        || call.find(role).isPresent()
                        || !call.get(add).isEmpty()
                        || !call.get(rm).isEmpty();
        if (!any) {
            throw new BeltException.InvalidInput(CliProblem.BAD_ARGUMENTS, "no changes specified")
                    .withDetail("specify --availability, --role, --label-add or --label-rm");
        }
        Apis apis = call.apis();
        Apis.Reached manager = apis.manager();
        List<NodeSummary> nodes =
                call.find(role).equals(Optional.of(Role.WORKER))
                        ? NodeNames.requireUnambiguous(call, manager, call.arguments())
                        : NodeNames.require(call, manager, call.arguments());
        if (call.find(role).filter(wanted -> wanted == Role.WORKER).isPresent()) {
            Quorum.check(call, manager.client(), nodes);
        }
        Forecast forecast = Forecast.of(manager.client());
        nodes.forEach(node -> forecast.change(node, changed(call, node.spec())));
        new RelocationGuard(call, forecast.resultOrDoubt()).show();
        return Execution.of(
                        call,
                        nodes,
                        node ->
                                PlannedChange.ofFields(
                                        "node",
                                        node.hostname(),
                                        SpecDiff.lines(node.spec(), changed(call, node.spec()))))
                .run(() -> {
                    if (call.find(role).isEmpty() && nodes.size() > 1) {
                        new MembershipWiring(ClusterContext.of(call.invocation(), call.cluster()))
                                .nodeChanges()
                                .changeAll(nodes, live -> changed(call, live));
                        nodes.forEach(node -> report(call, node));
                        return;
                    }
                    for (NodeSummary node : nodes) {
                        var rules =
                                new MachinesWiring(
                                                ClusterContext.of(
                                                        call.invocation(), call.cluster()))
                                        .managerRules();
                        List<Machine> machines =
                                call.find(role).isPresent()
                                        ? rules.machinesOf(node, manager.client())
                                        : List.of();
                        if (call.find(role).filter(wanted -> wanted == Role.MANAGER).isPresent()) {
                            rules.add(machines, manager.client());
                        }
                        manager.client().nodes().change(node.id(), live -> changed(call, live));
                        if (call.find(role).filter(wanted -> wanted == Role.WORKER).isPresent()) {
                            rules.remove(
                                    machines,
                                    () -> Quorum.awaitDemotion(call, manager.client(), node));
                        }
                        report(call, node);
                    }
                });
    }

    private static void report(Call call, NodeSummary node) {
        call.out().result(Result.of("node", node.hostname(), "updated"), node.hostname());
    }

    private NodeSpec changed(Call call, NodeSpec spec) {
        Map<String, String> labels = new HashMap<>(spec.labels());
        call.get(rm).forEach(labels::remove);
        labels.putAll(KeyValues.of(call.get(add)));
        return spec.withLabels(labels)
                .withRole(call.find(role).orElse(spec.role()))
                .withAvailability(call.find(availability).orElse(spec.availability()));
    }
}
