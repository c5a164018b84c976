package belt.cli.command.compose;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Spec;
import belt.cli.command.stack.RollbackOptions;

/// `belt compose rollback`.
final class ComposeRollback implements Command {
    private final RollbackOptions rollback = new RollbackOptions();
    private final ProjectOptions project = new ProjectOptions();

    @Override
    public Spec spec() {
        Spec spec =
                Spec.of(
                                Spec.Group.SERVICES,
                                "compose rollback",
                                "Roll back a Compose project to an earlier release")
                        .executingItsPlan()
                        .example(
                                "belt compose rollback",
                                "roll back the project in this directory after confirmation")
                        .example(
                                "belt compose rollback -p shop --plan",
                                "preview a rollback without the Compose files")
                        .example("belt compose rollback --list", "list the releases")
                        .example(
                                "belt compose rollback --to 3 --with-data",
                                "restore release 3 and its data")
                        .note(
                                "A rollback does not run jobs, and restores data only with --with-data. See belt help releases.");
        return project.addTo(rollback.addTo(spec));
    }

    @Override
    public int run(Call call) throws InterruptedException {
        if (!rollback.lists(call)) {
            project.requireUnambiguousCluster(call);
            project.requireSelectedEnvironment(call);
        }
        return rollback.run(call, project.name(call));
    }
}
