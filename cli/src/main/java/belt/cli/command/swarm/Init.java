package belt.cli.command.swarm;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.LockedRun;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.NodeInfo;
import belt.core.BeltException;
import belt.operations.access.AccessWiring;
import belt.operations.membership.MembershipWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.PoolRequest;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.provider.Machine;
import java.util.List;

/// `belt init` and `belt swarm init`, which takes the active node where none is named.
final class Init implements Command {
    private final boolean swarm;
    private final Opt<List<String>> pool =
            Opt.commaList("--" + PoolRequest.KEY, "RANGE")
                    .help(
                            "address pool for network subnets (default 10.0.0.0/8, or another unused range)");
    private final Opt<String> maskLength =
            Opt.text("--" + PoolRequest.MASK_KEY, "BITS")
                    .help("prefix length of each subnet (default 24)");

    /// @param swarm whether it is `swarm init`
    Init(boolean swarm) {
        this.swarm = swarm;
    }

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.CLUSTERS,
                        swarm ? "swarm init" : "init",
                        "Initialize a cluster on its first manager")
                .target(Spec.Target.MACHINES)
                .arguments(swarm ? "[NODE]" : "NODE")
                .options(pool, maskLength)
                .example(
                        swarm ? "belt swarm init node1" : "belt init node1",
                        "make node1 the first manager")
                .example("belt join 'node[2:4]'", "add three workers");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterContext clusterContext = ClusterContext.of(call.invocation(), call.cluster());
        PoolRequest wanted = wanted(call);
        Machine machine = call.selection().of(List.of(node(call, clusterContext))).getFirst();
        return Execution.of(
                        call,
                        PlannedChange.update(
                                "machine",
                                machine.name(),
                                Phrase.of("cluster.init", "makes a cluster{0}", wanted.planned())))
                .run(() -> {
                    NodeInfo before;
                    before = new AccessWiring(clusterContext).apis().of(machine).system().node();
                    String id =
                            new MembershipWiring(clusterContext)
                                    .clusterInit()
                                    .init(
                                            machine,
                                            wanted,
                                            free ->
                                                    "belt init --"
                                                            + PoolRequest.KEY
                                                            + " "
                                                            + free
                                                            + " "
                                                            + machine.name());
                    if (before.manager()) {
                        call.out()
                                .result(
                                        Result.of("node", machine.name(), "unchanged")
                                                .with("id", id));
                        call.out()
                                .say("nothing to do: " + machine.name() + " is already a manager");
                        return;
                    }
                    if (clusterContext.cluster().activeHost().isEmpty()) {
                        clusterContext.cluster().activate(machine.name());
                    }
                    LockedRun.toPlan(call, clusterContext, "init").publishMirror();
                    call.out()
                            .result(
                                    Result.of("node", machine.name(), "initialized").with("id", id),
                                    "Swarm initialized: current node ("
                                            + id
                                            + ") is now a manager.");
                    call.out()
                            .next(
                                    "belt join "
                                            + clusterContext.cluster().inventory().allBut(machine));
                });
    }

    private PoolRequest wanted(Call call) {
        try {
            return new PoolRequest(
                    call.get(pool).stream().map(PoolRequest::range).toList(),
                    call.find(maskLength).stream().mapToInt(PoolRequest::mask).findFirst());
        } catch (IllegalArgumentException e) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE, "invalid address pool: " + e.getMessage(), e);
        }
    }

    private static String node(Call call, ClusterContext clusterContext) {
        return call.arguments().isEmpty()
                ? clusterContext.cluster().requireActiveHost()
                : call.argument(0);
    }
}
