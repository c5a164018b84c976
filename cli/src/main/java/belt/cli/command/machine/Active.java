package belt.cli.command.machine;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.operations.workspace.state.ClusterState;

/// `belt active`.
final class Active implements Command {
    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.CLUSTERS,
                        "active",
                        "Set or show the node that receives requests by default")
                .target(Spec.Target.MACHINES)
                .arguments("[NODE]")
                .example("belt active node1", "send future requests to node1")
                .example("belt active", "print the active node");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterState cluster = call.cluster();
        if (call.arguments().isEmpty()) {
            answer(call, cluster);
            return Exit.DONE;
        }
        String name = call.argument(0);
        cluster.inventory().require(name);
        String before = cluster.activeHost().orElse("none");
        return Execution.of(
                        call,
                        PlannedChange.update(
                                "cluster",
                                cluster.name(),
                                Phrase.of("cluster.active", "active node {0} → {1}", before, name)))
                .run(() -> {
                    cluster.activate(name);
                    answer(call, cluster);
                });
    }

    private static void answer(Call call, ClusterState cluster) {
        String host = cluster.requireActiveHost();
        call.out()
                .answer(
                        Result.of("machine", host).with("cluster", cluster.name()),
                        cluster.name() + "/" + host);
    }
}
