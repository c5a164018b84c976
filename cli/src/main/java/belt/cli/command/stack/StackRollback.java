package belt.cli.command.stack;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Spec;

/// `belt stack rollback`.
final class StackRollback implements Command {
    private final RollbackOptions rollback = new RollbackOptions();

    @Override
    public Spec spec() {
        return rollback.addTo(
                        Spec.of(
                                Spec.Group.SERVICES,
                                "stack rollback",
                                "Roll back a stack to an earlier release"))
                .arguments("STACK")
                .executingItsPlan()
                .example("belt stack rollback shop", "show the changes and prompt for confirmation")
                .example("belt stack rollback --plan shop", "preview the changes")
                .example("belt stack rollback --list shop", "list the releases")
                .example(
                        "belt stack rollback --to 3 --with-data shop",
                        "restore release 3 and its data")
                .note(
                        "A rollback restores services with their images, secrets, configs and files. It does not"
                                + " run jobs, and restores data only with --with-data. Each additional rollback goes back one more release. The exit"
                                + " code is 10 if no earlier release is available.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        String stack = StackDeploy.stackName(call.argument(0));
        if (!rollback.lists(call)) {
            StackEnvironment.requireSelected(
                    call, call.apis().recentManager().services().list(), stack);
        }
        return rollback.run(call, stack);
    }
}
