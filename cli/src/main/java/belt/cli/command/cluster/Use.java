package belt.cli.command.cluster;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Exit;
import belt.cli.command.Globals;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.operations.workspace.plan.Phrase;
import belt.operations.workspace.plan.PlannedChange;

/// `belt use`.
final class Use implements Command {
    @Override
    public Spec spec() {
        return Spec.of(Spec.Group.CLUSTERS, "use", "Set or show the current cluster")
                .target(Spec.Target.NAMED_CLUSTER)
                .arguments("[CLUSTER]")
                .example("belt use demo", "use demo in this directory and its subdirectories")
                .example("belt use", "print the current cluster")
                .note("To select a cluster for a single command, use --context or BELT_CONTEXT.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        if (call.arguments().isEmpty()) {
            String name = call.cluster().name();
            call.out().answer(Result.of("cluster", name), name);
            return Exit.DONE;
        }
        String name = call.onCluster(call.argument(0)).cluster().name();
        call.find(Globals.CONTEXT)
                .filter(other -> !other.equals(name))
                .ifPresent(other ->
                        call.out()
                                .warn(
                                        "commands use cluster "
                                                + other
                                                + " until you unset BELT_CONTEXT"));
        String before = call.workspace().active().orElse("none");
        return Execution.of(
                        call,
                        PlannedChange.update("cluster", "in use", Phrase.transition(before, name)))
                .run(() -> {
                    call.workspace().use(name);
                    call.out().answer(Result.of("cluster", name), name);
                });
    }
}
