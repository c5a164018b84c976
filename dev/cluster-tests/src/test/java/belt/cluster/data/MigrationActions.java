package belt.cluster.data;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Prepares the deployment of a migration, whose snapshot has all volumes of the stack, and its rollback with data.
final class MigrationActions {
    private static final String DEPLOY =
            "belt stack deploy --prune -c compose.yaml -c \"$RESOURCES/migration.yaml\" app";
    private static final Pattern PREVIOUS = Pattern.compile("(?m)^(\\d+) earlier (.*)$");

    private final Cluster cluster;
    private final Actions actions;
    private final Shell shell;
    private final List<Client> clients;
    private int revision;

    MigrationActions(Cluster cluster, Actions actions) {
        this.cluster = cluster;
        this.actions = actions;
        shell = cluster.shell;
        clients =
                Stream.of(DataSet.DATABASE, DataSet.FILES)
                        .flatMap(data -> cluster.workloads.clients(data).stream())
                        .toList();
    }

    private String variable() {
        return "REVISION=m" + revision;
    }

    /// @param undisturbed otherwise a node may be down, which is a reason to take no snapshot
    Action migrate(boolean undisturbed) {
        revision++;
        shell.export(DataSet.DATABASE.name(), "m" + revision);
        shell.export(DataSet.FILES.name(), "m" + revision);
        return new Action(
                DEPLOY,
                Action.Work.NONE,
                () -> {
                    awaitCode(true);
                    if (undisturbed) {
                        requirePreviousWithData();
                    }
                },
                () -> shell.run("docker service rm app_migrate"));
    }

    /// Every row from before the deployment must survive. The later ones go once, however often the command is repeated.
    Action rollBack() throws Exception {
        var kept = new HashMap<Client, BitSet>();
        clients.forEach(client -> kept.put(client, client.ledger.rows()));
        actions.complete(migrate(false));
        cluster.workloads.checkRows(); // commits a row that no snapshot has

        var restores = new HashMap<Client, Integer>();
        kept.forEach((client, rows) -> {
            restores.put(client, client.ledger.restores());
            client.ledger.permitRollback(rows);
            client.forbidOnReturnedData(variable());
        });
        return new Action(
                "belt stack rollback -y --accept-risk data-loss --with-data --to "
                        + requirePreviousWithData()
                        + " app",
                // The leader may still be running an attempt whose command was killed.
                () -> shell.await(shell.start("belt op attach deployment/app")),
                () -> {
                    awaitCode(false);
                    restores.forEach((client, before) ->
                            Checks.require(
                                    client.ledger.restores() > before,
                                    "the rollback did not return the data of " + client.workload));
                },
                () ->
                        clients.forEach(client -> {
                            client.ledger.permitRestore(false);
                            client.forbidOnReturnedData("");
                        }));
    }

    private void awaitCode(boolean migrated) throws Exception {
        for (Client client : clients) {
            shell.checks.await(
                    client.workload + (migrated ? " has " : " no longer has ") + variable(),
                    () -> client.container().hasVariable(variable()) == migrated);
        }
    }

    /// @return the number of the previous release
    private String requirePreviousWithData() throws Exception {
        Matcher release =
                PREVIOUS.matcher(
                        shell.run(
                                "belt stack rollback --list --format '{{.Release}} {{.Status}} {{.Data}}' app"));
        Checks.require(
                release.find() && release.group(2).startsWith("from "),
                "the previous release has no snapshot");
        return release.group(1);
    }
}
