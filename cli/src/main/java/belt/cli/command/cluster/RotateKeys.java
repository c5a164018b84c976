package belt.cli.command.cluster;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.LockedRun;
import belt.cli.command.Opt;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.core.BeltException;
import belt.operations.membership.MembershipWiring;
import belt.operations.membership.rotation.KeyKind;
import belt.operations.membership.rotation.KeyRotation;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.invocation.RequestProblem;
import belt.operations.workspace.plan.Plan;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// `belt cluster rotate-keys`.
final class RotateKeys implements Command {
    private final Opt<Boolean> resume =
            Opt.flag("--resume").help("only complete the last rotation, however old it is");
    private final Opt<Boolean> restart =
            Opt.flag("--restart")
                    .help("generate new keys even if some machines missed the last rotation");

    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.CLUSTERS,
                        "cluster rotate-keys",
                        "Rotate the cluster's keys without downtime")
                .arguments("[KEY…]")
                .options(resume, restart)
                .example(
                        "belt cluster rotate-keys",
                        "rotate all keys; old backups and copies of .belt lose access")
                .example("belt cluster rotate-keys log secrets", "rotate only the encryption keys")
                .note(
                        "KEY is one of "
                                + KeyKind.words(List.of(KeyKind.values()), ", ")
                                + ". All managers must be running. Run the command again to continue after an interruption, or to update the machines that were missed.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        Set<KeyKind> kinds =
                call.arguments().stream().map(KeyKind::parse).collect(Collectors.toSet());
        ClusterContext context = ClusterContext.of(call.invocation(), call.cluster());
        Plan<Consumer<KeyKind>> plan =
                new MembershipWiring(context)
                        .keyRotation(
                                LockedRun.toPlan(call, context, "cluster rotate-keys")
                                        .deliveringKeys())
                        .plan(kinds, mode(call));
        if (plan.steps().isEmpty()) {
            call.out().nothingToDo();
            return Exit.DONE;
        }
        return Execution.of(call, plan.planned())
                .showing(change -> call.out().say(change.line()))
                .asking("Rotate these keys of " + call.cluster().name() + "?")
                .run(() -> {
                    try (var _ = call.interrupts().during(call.again())) {
                        plan.execute(kind ->
                                call.out()
                                        .result(
                                                Result.of("key", kind.word(), "rotated"),
                                                kind.word()));
                    }
                    call.out()
                            .say(
                                    "Earlier backups still contain the old keys and the values of your secrets. Make a new backup now.");
                    call.out().next("belt cluster backup");
                });
    }

    private KeyRotation.Mode mode(Call call) {
        if (call.has(resume) && call.has(restart)) {
            throw new BeltException.InvalidInput(
                    RequestProblem.BAD_VALUE, "--resume and --restart cannot be combined");
        }
        if (call.has(resume)) {
            return KeyRotation.Mode.RESUME;
        }
        return call.has(restart) ? KeyRotation.Mode.RESTART : KeyRotation.Mode.AUTOMATIC;
    }
}
