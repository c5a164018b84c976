package belt.cli.command.cluster;

import belt.cli.command.Call;
import belt.cli.command.Command;
import belt.cli.command.Execution;
import belt.cli.command.Spec;
import belt.cli.output.Result;
import belt.core.Words;
import belt.operations.data.DataWiring;
import belt.operations.data.backup.BackupFile;
import belt.operations.workspace.cluster.ClusterContext;
import belt.operations.workspace.plan.PlannedChange;
import java.nio.file.Path;

/// `belt cluster backup`.
final class BackupCommand implements Command {
    @Override
    public Spec spec() {
        return Spec.of(
                        Spec.Group.CLUSTERS,
                        "cluster backup",
                        "Save the state of the cluster in one encrypted file")
                .arguments("[FILE]")
                .example("belt cluster backup", "demo-20261222-160000.backup")
                .example("belt cluster restore demo.backup node1", "node1 continues from a backup")
                .note(
                        "It holds nodes, services, networks, secrets, configs, tokens, the CA, and the folder .belt with its keys; not the volumes and images of nodes. The cluster continues working. The passphrase is asked for, or taken from where BELT_BACKUP_PASSPHRASE says: env:NAME, file:PATH, command:WORDS or keyring:NAME.");
    }

    @Override
    public int run(Call call) throws InterruptedException {
        var backup =
                new DataWiring(ClusterContext.of(call.invocation(), call.cluster()))
                        .clusterBackup();
        Path file =
                call.arguments().isEmpty()
                        ? backup.usualFile()
                        : call.io().environment().path(call.argument(0));
        return Execution.of(call, PlannedChange.create("file", file.toString(), ""))
                .run(() -> {
                    BackupFile.Summary summary = backup.save(file);
                    call.out()
                            .answer(
                                    Result.of("backup", file.toString())
                                            .with("nodes", summary.nodes())
                                            .with("services", summary.services()),
                                    file
                                            + ": "
                                            + Words.count(summary.nodes(), "node")
                                            + " and "
                                            + Words.count(summary.services(), "service"));
                });
    }
}
