package belt.cluster.data;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Prepares the slow operations, which add, lose or change whole nodes.
final class NodeActions {
    private final Cluster cluster;
    private final Actions actions;
    private final Shell shell;
    private final Machines machines;

    /// The machine that is outside the cluster. After the first replacement it has old copies of volumes.
    private String spare = "node3";

    NodeActions(Cluster cluster, Actions actions) {
        this.cluster = cluster;
        this.actions = actions;
        shell = cluster.shell;
        machines = cluster.machines;
    }

    /// Replaces the worker that has the current engine, so that the engines stay mixed.
    Action replace(DataSet data) throws Exception {
        String old = cluster.workers.getFirst();
        String next = spare;
        if (!cluster.nodeOf(data).equals(old)) {
            actions.complete(actions.move(data, old));
        }
        if (!machines.names().contains(next)) {
            machines.create(next, true);
            shell.run("belt repair -y " + next);
        }
        spare = old;
        cluster.workers.set(0, next);
        return new Action(
                "belt node replace -y --move-volumes " + old + " " + next,
                Action.Work.NONE,
                () -> actions.requireOn(data, next),
                machines::sync);
    }

    /// Makes the installed bundles look like another build, so that belt installs its own and restarts beltd.
    Action upgrade(String worker) throws Exception {
        for (String node : List.of(Cluster.MANAGER, worker)) {
            machines.ssh(
                    node, "printf %064d 0 | tee /opt/belt/current/.sha256 >/etc/belt/.applied");
        }
        // A worker tells the leader which build it has found at its start.
        machines.ssh(worker, "/etc/belt/supervise restart beltd");
        shell.checks.await(
                "the leader knows the other build",
                () -> shell.run("belt node upgrade --plan " + worker).contains("another build"));
        String before = machines.ssh(worker, "cat /run/belt/beltd.child");
        return new Action(
                "belt upgrade -y " + Cluster.MANAGER + " " + worker,
                () ->
                        Checks.require(
                                !machines.ssh(worker, "cat /run/belt/beltd.child").equals(before),
                                "beltd on " + worker + " was not restarted"));
    }

    /// The manager loses its state and is restored from a backup.
    ///
    /// @param outdated whether the data moves after that backup, so that the restored claim names the wrong node
    Action restoreCluster(DataSet data, boolean outdated) throws Exception {
        Files.deleteIfExists(shell.directory.resolve("cluster.backup"));
        shell.run("belt cluster backup cluster.backup");
        if (outdated) {
            actions.complete(actions.move(data, cluster.otherWorker(cluster.nodeOf(data))));
        }
        String node = cluster.nodeOf(data);
        shell.run("docker swarm leave --force");
        String restore = "belt cluster restore -y cluster.backup " + Cluster.MANAGER;
        if (!outdated) {
            return new Action(restore, () -> actions.requireOn(data, node));
        }
        shell.run(restore);
        cluster.awaitRecovery();
        String remedy = "belt volume move --no-copy ";
        shell.checks.await(
                "a task names the remedy for its outdated claim",
                () ->
                        cluster.list("/tasks").stream()
                                .anyMatch(task -> task.text("Status", "Err").contains(remedy)));
        return new Action(
                remedy + "-y --accept-risk data-loss " + data.volume + " " + node,
                () -> actions.requireOn(data, node));
    }

    /// The group adds a machine, which gets an unclaimed volume and becomes idle. It must stay until the volume is deleted.
    Action autoscale() throws Exception {
        Shell.Job controller = shell.start("belt cluster autoscale");
        shell.run(
                "docker service create -d --no-resolve-image --name uploads --stop-signal KILL --constraint node.labels.tier==pool --mount source=uploads,target=/data hello");
        Path volume = machines.volume("pool1", "uploads");
        shell.checks.await("pool1 is added and gets a task", () -> Files.isDirectory(volume));
        Path upload = Files.writeString(volume.resolve("upload"), "the only copy");
        return new Action(
                "belt service rm -y uploads",
                () -> {
                    shell.checks.await(
                            "the autoscaler decides to keep pool1",
                            () -> {
                                Checks.require(
                                        !controller.process().waitFor(Duration.ofSeconds(2)),
                                        "the autoscaler has exited");
                                Checks.require(
                                        Files.exists(upload),
                                        "the autoscaler removed pool1 with its data");
                                return shell.run("belt why pool").contains("was kept: it holds");
                            });
                    machines.ssh("pool1", "until docker volume rm uploads; do sleep 1; done");
                    shell.checks.await(
                            "the empty machine is removed",
                            () -> !machines.names().contains("pool1"));
                    controller.process().destroy();
                    shell.await(controller);
                });
    }

    /// Unlike an upgrade of beltd, this drains the node.
    Action upgradeWithReboot(DataSet data, String worker) throws Exception {
        Path root = machines.root(worker);
        return new Action(
                "belt upgrade -y --reboot " + worker,
                () -> {
                    Checks.require(
                            !machines.root(worker).equals(root), worker + " was not rebooted");
                    machines.mountBackups(worker);
                    actions.requireOn(data, worker);
                });
    }

    /// The data is restored while its node is down, and moves back once that has returned with its stale copy.
    Action returningNode(DataSet data, String lost) throws Exception {
        machines.cutPower(lost);
        cluster.awaitNode(lost, "down");
        Action restore = actions.restore(data, cluster.otherWorker(lost), true);
        restore.before().run();
        shell.run(restore.command());
        machines.powerOn(lost);
        cluster.awaitRecovery();
        cluster.awaitApplication();
        restore.verify().run();
        restore.cleanUp().run();
        return actions.move(data, lost);
    }
}
