package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Spec;
import belt.cli.command.stack.RollbackRun;

/// `belt compose rollback`.
final class ComposeRollback implements Command {
    private final RollbackRun rollback = new RollbackRun();
    private final ProjectOptions project = new ProjectOptions();

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose rollback",
                                "Roll back a Compose project to its previous release")
                        .executingItsPlan()
                        .example(
                                "belt compose rollback",
                                "roll back the project in this directory after confirmation")
                        .example(
                                "belt compose rollback -p shop --plan",
                                "preview a rollback without the Compose files")
                        .note(
                                "A rollback does not run jobs or restore data. See belt help releases.");
        return project.addTo(rollback.addTo(spec));
    }

    @Override
    public int run(Call call) throws InterruptedException {
        project.requireUnambiguousCluster(call);
        return rollback.run(call, project.name(call));
    }
}
