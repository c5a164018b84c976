package belt.cli.command.swarm;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Exit;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.NodeInfo;
import belt.operations.api.Apis;
import belt.operations.api.NodeSelection;
import belt.operations.cluster.ClusterContext;
import belt.operations.join.Joiner;
import belt.provider.Machine;
import java.util.List;

/// `belt init` and `belt swarm init`, which takes the active node where none is named.
final class Init implements Command {
    private final boolean swarm;

    /// @param swarm whether it is `swarm init`
    Init(boolean swarm) {
        this.swarm = swarm;
    }

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.CLUSTERS,
                        swarm ? "swarm init" : "init",
                        "Make a cluster whose first manager is this machine")
                .arguments(swarm ? "[NODE]" : "NODE")
                .example(
                        swarm ? "belt swarm init node1" : "belt init node1",
                        "node1 becomes the first manager")
                .example("belt join 'node[2:4]'", "and these its workers");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterContext clusterContext = ClusterContext.of(call.invocation(), call.cluster());
        Machine machine =
                NodeSelection.of(call.invocation(), List.of(node(call, clusterContext))).getFirst();
        if (call.planning()) {
            call.out().plan("~ machine " + machine.name() + "  makes a cluster");
            return Exit.DONE;
        }
        NodeInfo before;
        try (Apis apis = Apis.of(call.invocation(), clusterContext.cluster())) {
            before = apis.of(machine).node();
        }
        String id = Joiner.init(clusterContext, machine);
        if (before.manager()) {
            call.out().result(Result.of("node", machine.name(), "unchanged").with("id", id));
            call.out().say("nothing to do: " + machine.name() + " is a manager already");
            return Exit.DONE;
        }
        if (clusterContext.cluster().activeHost().isEmpty()) {
            clusterContext.cluster().activate(machine.name());
        }
        call.out()
                .result(
                        Result.of("node", machine.name(), "initialized").with("id", id),
                        "Swarm initialized: current node (" + id + ") is now a manager.");
        call.out().next("belt join " + clusterContext.cluster().inventory().allBut(machine));
        return Exit.DONE;
    }

    private static String node(Call call, ClusterContext clusterContext) {
        return call.arguments().isEmpty()
                ? clusterContext.cluster().requireActiveHost()
                : call.argument(0);
    }
}
