package belt.cluster.data;

import belt.linux.Command;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// Injects faults into the machines. Each method returns after the fault is repaired.
record FaultInjector(Cluster cluster) {
    void powerLoss(String node) throws Exception {
        cluster.machines.cutPower(node);
        cluster.machines.powerOn(node);
    }

    /// Its supervisor starts it again.
    void killDaemon(String node) throws Exception {
        cluster.machines.ssh(node, "read pid rest </run/belt/beltd.child && kill -9 $pid");
    }

    /// Cuts a worker off from the other nodes until the leader has declared it down. The operator and the clients still reach it.
    void partition(String node) throws Exception {
        Machines machines = cluster.machines;
        String others =
                machines.address(Cluster.MANAGER)
                        + ","
                        + machines.address(cluster.otherWorker(node));
        String rules =
                "iptables -t raw %1$s PREROUTING -s %2$s -j DROP && iptables -t raw %1$s OUTPUT -d %2$s -j DROP";
        machines.ssh(node, rules.formatted("-I", others));
        cluster.awaitNode(node, "down");
        machines.ssh(node, rules.formatted("-D", others));
    }

    /// Keeps a disk full until a command ends, or for a limited time, since the command may be waiting for a task that needs space.
    void fullDisk(Path disk, Shell.Job job) throws Exception {
        Path filler = disk.resolve("filler");
        // ext4 keeps what it could allocate before it ran out of space
        Command.of(
                        "fallocate",
                        "-l",
                        Long.toString(Files.getFileStore(disk).getTotalSpace()),
                        filler.toString())
                .run();
        Checks.require(Files.size(filler) > 0, disk + " could not be filled");
        job.process().waitFor(Duration.ofSeconds(15));
        Files.delete(filler);
    }

    /// Makes reads of a file fail while the work runs.
    ///
    /// @return whether a read has failed
    boolean readError(Path file, boolean once, Action.Work work) throws Exception {
        Shell.Job job =
                cluster.shell.start(
                        "python3 \"$RESOURCES/read-error.py\" "
                                + file
                                + (once ? " once" : " always"));
        cluster.shell.checks.await("reads are intercepted", () -> !job.output().isEmpty());
        Checks.require(job.output().startsWith("ready"), job.output());
        work.run();
        job.process().destroyForcibly().waitFor();
        return job.output().contains("failed");
    }
}
