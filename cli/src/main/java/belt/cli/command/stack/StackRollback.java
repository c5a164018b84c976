package belt.cli.command.stack;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Spec;

/// `belt stack rollback`.
final class StackRollback implements Command {
    private final RollbackRun rollback = new RollbackRun();

    @Override
    public Spec spec() {
        return rollback.addTo(
                        Spec.of(
                                Spec.Group.SERVICES,
                                "stack rollback",
                                "Return a stack to its previous release"))
                .arguments("STACK")
                .executingItsPlan()
                .example("belt stack rollback shop", "shows the difference and asks")
                .example("belt stack rollback --plan shop", "what would change")
                .note(
                        "Restores services with their images, secrets, configs and files. Runs no job and does not restore data. A second rollback goes further back; exit code 10 if no earlier release is kept.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        return rollback.run(call, StackDeploy.stackName(call.argument(0)));
    }
}
