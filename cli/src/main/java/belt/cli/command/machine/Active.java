package belt.cli.command.machine;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.operations.state.ClusterState;

/// `belt active`.
final class Active implements Command {
    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.CLUSTERS,
                        "active",
                        "Choose or show the node that is asked by default")
                .arguments("[NODE]")
                .example("belt active node1", "from now on ask node1")
                .example("belt active", "which one is asked");
    }

    @Override
    public int run(Call call) {
        ClusterState cluster = call.cluster();
        if (!call.arguments().isEmpty()) {
            cluster.inventory().require(call.argument(0));
            if (call.planning()) {
                String before = cluster.activeHost().orElse("none");
                call.out()
                        .plan(
                                "~ cluster "
                                        + cluster.name()
                                        + "  active node "
                                        + before
                                        + " → "
                                        + call.argument(0));
                return Exit.DONE;
            }
            cluster.activate(call.argument(0));
        }
        String host = cluster.requireActiveHost();
        call.out()
                .answer(
                        Result.of("machine", host).with("cluster", cluster.name()),
                        cluster.name() + "/" + host);
        return Exit.DONE;
    }
}
