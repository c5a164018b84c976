package belt.cluster.data;

import java.io.IOException;
import java.nio.file.Files;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Prepares the operations on the application and its volumes.
final class Actions {
    private static final String DEPLOY = " stack deploy --prune -c compose.yaml app";

    private final Cluster cluster;
    private final Shell shell;
    private int revision;

    Actions(Cluster cluster) {
        this.cluster = cluster;
        shell = cluster.shell;
    }

    /// Runs an action that nothing disturbs.
    void complete(Action action) throws Exception {
        action.before().run();
        shell.run(action.command());
        cluster.awaitApplication();
        action.verify().run();
        action.cleanUp().run();
    }

    /// @param client `belt` or `docker`
    Action deploy(String client, DataSet data, String order) throws Exception {
        String next = Integer.toString(++revision);
        shell.export(data.name(), next);
        shell.export("ORDER", order);
        Map<String, String> before = cluster.settings();
        return new Action(
                client + DEPLOY,
                () -> {
                    Map<String, String> after = cluster.settings();
                    List<String> lost =
                            before.entrySet().stream()
                                    .filter(each ->
                                            !each.getValue().equals(after.get(each.getKey())))
                                    .map(Map.Entry::getKey)
                                    .toList();
                    Checks.require(
                            lost.isEmpty(),
                            client + " stack deploy changed or removed the settings " + lost);
                    for (Client each : cluster.workloads.clients(data)) {
                        shell.checks.await(
                                each.workload + " runs revision " + next,
                                () -> each.container().hasVariable("REVISION=" + next));
                    }
                    cluster.awaitRoute();
                });
    }

    /// Scales to 0 and back, without waiting for the task to stop.
    Action scale(DataSet data) throws Exception {
        Action.Work replaced = expectNewContainer(data);
        shell.run("docker service scale -d " + data.service() + "=0");
        return new Action("belt service scale " + data.service() + "=1", replaced);
    }

    Action rollback(DataSet data, String order) throws Exception {
        Client client = cluster.workloads.clients(data).getFirst();
        shell.run(
                "docker service update -d --env-add MISTAKE=1 --update-order %1$s --rollback-order %1$s %2$s"
                        .formatted(order, data.service()));
        shell.checks.await("the update runs", () -> client.container().hasVariable("MISTAKE=1"));
        return new Action(
                "belt service update --rollback " + data.service(),
                () ->
                        Checks.require(
                                !client.container().hasVariable("MISTAKE=1"),
                                "the update was not rolled back"));
    }

    Action redeploy(DataSet data) throws Exception {
        Action.Work replaced = expectNewContainer(data);
        shell.run("belt stack rm -y app");
        return new Action("belt" + DEPLOY, replaced);
    }

    Action.Work expectNewContainer(DataSet data) throws IOException {
        Container old = cluster.workloads.clients(data).getFirst().container();
        return () -> Checks.require(!old.isRunning(), old.workload() + " was not restarted");
    }

    /// Kills a container's processes. The service must come back by itself.
    Action crash(DataSet data) throws IOException {
        return new Action(
                "kill -KILL "
                        + cluster.workloads
                                .clients(data)
                                .getFirst()
                                .container()
                                .process()
                                .getFileName(),
                expectNewContainer(data));
    }

    Action drain(DataSet data, String node) {
        return new Action(
                "belt node drain -y --move-volumes " + node,
                Action.Work.NONE,
                () -> requireOn(data, cluster.otherWorker(node)),
                () -> shell.run("docker node update --availability active " + node));
    }

    /// Crowds the stateless tasks on a node with data first, so that there is something to even out.
    Action rebalance(String crowded) throws Exception {
        String empty = cluster.otherWorker(crowded);
        shell.run("docker node update --availability pause " + empty);
        shell.run("belt service update --force --update-parallelism 2 app_web");
        shell.run("docker node update --availability active " + empty);
        return new Action(
                "belt rebalance -y",
                () ->
                        Checks.require(
                                shell.run(
                                                "docker service ps -f desired-state=running --format {{.Node}} app_web")
                                        .contains(empty),
                                "no task moved to " + empty));
    }

    Action move(DataSet data, String target) {
        return new Action(
                "belt volume move -y " + data.volume + " " + target, () -> requireOn(data, target));
    }

    /// Checks the claim, and the directory that the containers really use.
    void requireOn(DataSet data, String node) throws Exception {
        Checks.require(
                cluster.nodeOf(data).equals(node), data.volume + " is not claimed on " + node);
        for (Client client : cluster.workloads.clients(data)) {
            shell.checks.await(
                    client.workload + " uses the volume on " + node,
                    () ->
                            Files.isSameFile(
                                    client.container().file("data"),
                                    cluster.machines.data(node, data)));
        }
    }

    Action backup(DataSet data) {
        var rows = new HashMap<Ledger, BitSet>();
        return new Action(
                "belt volume backup " + data.volume,
                () -> ledgers(data).forEach(ledger -> rows.put(ledger, ledger.rows())),
                () -> rows.forEach(Ledger::backedUp),
                Action.Work.NONE);
    }

    /// @param alone false if a concurrent backup may have captured the very last row, so that the restore removes none
    Action restore(DataSet data, String target, boolean alone) {
        var restores = new HashMap<Ledger, Integer>();
        return new Action(
                "belt volume restore -y --accept-risk data-loss " + data.volume + " " + target,
                () ->
                        ledgers(data)
                                .forEach(ledger -> {
                                    restores.put(ledger, ledger.restores());
                                    ledger.permitRestore(true);
                                }),
                () -> {
                    requireOn(data, target);
                    restores.forEach((ledger, before) ->
                            Checks.require(
                                    !alone || ledger.restores() > before,
                                    "the restore did not replace the data of " + data.volume));
                },
                () -> ledgers(data).forEach(ledger -> ledger.permitRestore(false)));
    }

    private List<Ledger> ledgers(DataSet data) {
        return cluster.workloads.clients(data).stream().map(client -> client.ledger).toList();
    }
}
