package belt.cli.command.swarm;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.client.ClientProblem;
import belt.core.BeltException;
import belt.core.Outcome;
import belt.core.ShellWords;
import belt.operations.access.AccessWiring;
import belt.operations.diagnosis.DiagnosisWiring;
import belt.operations.membership.MembershipWiring;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.cluster.OutcomeSummary;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;
import belt.provider.Machine;
import java.util.List;
import java.util.Optional;

/// `belt swarm join MANAGER SELECTOR…` and `belt join SELECTOR…`, which finds a manager by itself.
final class Join implements Command {
    private final boolean named;
    private final Opt<Boolean> manager =
            Opt.flag("--manager").help("join as managers instead of workers");

    private final Opt<Boolean> noProbe =
            Opt.flag("--no-probe").help("skip the connectivity check for the new nodes");

    /// @param named whether the first argument names the manager
    Join(boolean named) {
        this.named = named;
    }

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                        Spec.Group.CLUSTERS,
                        named ? "swarm join" : "join",
                        "Join machines to the cluster");
        if (named) {
            spec.arguments("MANAGER SELECTOR…")
                    .target(Spec.Target.MACHINES)
                    .example("belt swarm join node1 'node[2:4]'", "add three workers")
                    .example("belt swarm join --manager node1 node2", "add a manager");
        } else {
            spec.arguments("SELECTOR…")
                    .example("belt join 'node[2:4]'", "add three workers")
                    .example("belt join --manager 'node[2:3]'", "add two managers");
        }
        return spec.options(manager, noProbe)
                .note(
                        "belt reads the join token from a manager and sends it to each node over TLS. Nodes that"
                                + " are already in the cluster are unchanged.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        ClusterContext clusterContext = ClusterContext.of(call.invocation(), call.cluster());
        List<String> words =
                named ? call.arguments().subList(1, call.arguments().size()) : call.arguments();
        List<Machine> machines = call.selection().of(words);
        Optional<Machine> given =
                named
                        ? Optional.of(call.selection().of(List.of(call.argument(0))).getFirst())
                        : Optional.empty();
        return Execution.of(
                        call,
                        machines,
                        machine ->
                                PlannedChange.update(
                                        "machine",
                                        machine.name(),
                                        Phrase.of(
                                                "node.join",
                                                "joins as a {0}",
                                                call.has(manager) ? "manager" : "worker")))
                .run(() -> {
                    Machine to = given.isPresent() ? given.get() : manager(clusterContext);
                    try (var _ = call.interrupts().during(again(call))) {
                        List<Outcome<String>> outcomes = join(call, clusterContext, to, machines);
                        OutcomeSummary.remember(clusterContext.cluster(), outcomes);
                        OutcomeSummary.require(outcomes, "did not join");
                        if (!call.has(noProbe)) {
                            probe(clusterContext, machines);
                        }
                    }
                    call.out().next("belt node ls");
                });
    }

    private List<Outcome<String>> join(
            Call call, ClusterContext clusterContext, Machine to, List<Machine> machines)
            throws InterruptedException {
        try {
            return new MembershipWiring(clusterContext)
                    .joiner()
                    .join(to, machines, call.has(manager), each -> say(call, each));
        } catch (BeltException.Unreachable e) {
            if (named && e.code() == ClientProblem.UNREACHABLE && e.remedy().isEmpty()) {
                List<String> selectors = call.arguments().subList(1, call.arguments().size());
                // This form of the command finds a manager that responds.
                e.withRemedy(
                        "belt join "
                                + (call.has(manager) ? "--manager " : "")
                                + (call.has(noProbe) ? "--no-probe " : "")
                                + ShellWords.join(selectors));
            }
            throw e;
        }
    }

    private static void probe(ClusterContext clusterContext, List<Machine> joined)
            throws InterruptedException {
        new DiagnosisWiring(clusterContext)
                .joinCheck(joined.stream().map(Machine::name).toList())
                .report();
    }

    private String again(Call call) {
        return call.has(manager) ? call.again("--manager") : call.again();
    }

    private static Machine manager(ClusterContext clusterContext) throws InterruptedException {
        return new AccessWiring(clusterContext).apis().manager().machine();
    }

    private static void say(Call call, Outcome<String> outcome) {
        if (outcome instanceof Outcome.Done<String>(var node, var said)) {
            synchronized (call.out()) {
                call.out()
                        .result(
                                Result.of("node", node, "joined").with("message", said),
                                node + ": " + said);
                call.io().out().flush();
            }
        }
    }
}
