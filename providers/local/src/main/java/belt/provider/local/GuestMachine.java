package belt.provider.local;

import belt.core.RandomId;
import belt.linux.NetNamespace;
import belt.provider.MachineSize;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A local machine with systemd that belongs to no cluster: its caller keeps it, and gives it its root and its network.
/// The fake clouds of the cluster tests boot these.
public final class GuestMachine {
    private final MachineProcesses processes;

    private GuestMachine(MachineProcesses processes) {
        this.processes = processes;
    }

    /// Finds or creates the usual root of such machines in a folder, and removes older ones there.
    public static Path base(Path folder) throws InterruptedException {
        var bases = new Bases(folder);
        String digest =
                bases.ensure(BaseSource.of(LocalHost.usual().root()), MachineRecord.Init.SYSTEMD);
        bases.keepOnly(Set.of(digest));
        return bases.root(digest);
    }

    /// Creates its disks, with no key that could log in.
    ///
    /// @param address what its name resolves to
    public static GuestMachine create(Path folder, String name, String address, MachineSize size)
            throws InterruptedException {
        var record =
                new MachineRecord(
                        new MachineRecord.Identity(RandomId.next().substring(0, 8), name, "", ""),
                        size,
                        "",
                        MachineRecord.Init.SYSTEMD,
                        "",
                        address,
                        "",
                        Map.of(),
                        Instant.EPOCH,
                        MachineRecord.Phase.MADE,
                        "",
                        false);
        var disk = new MachineDisk(folder);
        disk.make(record, "", "");
        return new GuestMachine(
                new MachineProcesses(record, disk, LocalHost.usual().cgroups().get()));
    }

    /// The machine's own layer over its root; to be written only while it is off.
    public Path layer() {
        return processes.disk().folder().resolve("upper");
    }

    /// The process id of its systemd; empty while it is off.
    public Optional<Long> findInit() {
        return processes.init().map(init -> init.pid());
    }

    /// Returns when its first process was started.
    public void start(Path root, NetNamespace network) throws InterruptedException {
        processes.start(network, root);
    }

    /// Shuts it down cleanly.
    public void stop() throws InterruptedException {
        processes.stop(Optional.empty());
    }

    /// Ends all of its processes at once.
    public void kill() throws InterruptedException {
        processes.kill(Optional.empty());
    }

    /// Kills it, and removes its disks.
    public void remove() throws InterruptedException {
        kill();
        Tree.remove(processes.disk().folder());
    }
}
