package belt.cli.command.cluster;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.operations.workspace.plan.PlannedChange;

/// `belt use`.
final class Use implements Command {
    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.CLUSTERS,
                        "use",
                        "Choose the cluster to work on, or print which it is")
                .arguments("[CLUSTER]")
                .example("belt use demo", "work on demo from now on, in this folder and below")
                .example("belt use", "print the cluster in use")
                .note("--context and BELT_CONTEXT choose for one command.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        if (call.arguments().isEmpty()) {
            String name = call.cluster().name();
            call.out().answer(Result.of("cluster", name), name);
            return Exit.DONE;
        }
        String name = call.workspace().require(call.argument(0)).name();
        String before = call.workspace().active().orElse("none");
        return Execution.of(call, PlannedChange.update("cluster", "in use", before + " → " + name))
                .run(() -> {
                    call.workspace().use(name);
                    call.out().answer(Result.of("cluster", name), name);
                });
    }
}
