package belt.provider.local;

import belt.core.BeltException;
import belt.linux.CgroupLayout;
import belt.linux.FileLock;
import belt.linux.MountTable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// This host: the state shared by all clusters, and the source of the machines' bases.
///
/// Lock order: a machine's own lock first, then the host's. The host's lock is held while a base is created, never
/// while a machine is started or stopped.
///
/// @param shared the host's folder, usually `/var/lib/belt-local`
/// @param root the root folder whose packages machines are made of, usually `/`
/// @param cgroups the layout of the host's control groups, read on first use
record LocalHost(HostFolder shared, Path root, Supplier<CgroupLayout> cgroups) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    static LocalHost usual() {
        return new LocalHost(
                new HostFolder(Path.of("/var/lib/belt-local")),
                Path.of("/"),
                () -> CgroupLayout.detect(MountTable.own()));
    }

    Preflight preflight() {
        return new Preflight(root);
    }

    Bases bases() {
        return new Bases(shared.bases());
    }

    LocalImages images() {
        return new LocalImages(new HostSystem(root));
    }

    Optional<Fabric> fabric() {
        return Fabric.find(shared.fabricFile());
    }

    /// Ensures that a machine's prerequisites exist: its base, and the shared segment. Takes the host's lock.
    Fabric readyFor(MachineRecord record, ClusterFolder folder) throws InterruptedException {
        try (var _ = shared.lock()) {
            bases().require(record.base(), () -> images().source(record.image()), record.init());
            shared.write(HostFolder.Entry.of(record, folder));
            return Fabric.ensure(shared.fabricFile(), !shared.entries().isEmpty());
        }
    }

    Uplink uplink(Fabric fabric) {
        return new Uplink(fabric, shared.folder().resolve("uplink"), cgroups.get());
    }

    /// The exclusive lock of a machine.
    FileLock lockMachine(ClusterFolder folder, String name) throws InterruptedException {
        try {
            return FileLock.take(folder.lockFile(name), HostFolder.holder(), TIMEOUT);
        } catch (BeltException.Conflict e) {
            throw new BeltException.Conflict(
                            LocalProblem.BUSY,
                            name + ": another belt process is changing this machine",
                            e)
                    .withDetail(String.valueOf(e.getMessage()));
        }
    }

    /// Removes entries of machines that have no record: a create was killed between the two. Under the host's lock.
    void forgetGhosts() throws InterruptedException {
        for (HostFolder.Entry entry : shared.entries()) {
            if (entry.isGhost()
                    && MachineProcesses.group(cgroups.get(), entry.id()).processes().isEmpty()) {
                removeFromKernel(entry.id());
                forget(entry);
            }
        }
    }

    /// Removes what the host's folder holds about a machine. Under the host's lock.
    void forget(HostFolder.Entry entry) throws InterruptedException {
        Optional<Fabric> fabric = fabric();
        if (fabric.isPresent()) {
            uplink(fabric.get()).forget(entry.address());
        }
        shared.remove(entry.id());
    }

    /// The machine's state in the kernel.
    MachineProcesses processes(MachineRecord record, ClusterFolder folder) {
        return new MachineProcesses(
                record, new MachineDisk(folder.disk(record.name())), cgroups.get());
    }

    /// Kills a machine, and removes its kernel objects. Does nothing if there are none.
    void removeFromKernel(String id) throws InterruptedException {
        MachineProcesses.removeFromKernel(id, cgroups.get(), fabric());
    }

    /// Removes the bases that no machine uses, except those named here.
    void removeUnusedBases(Set<String> keep) throws InterruptedException {
        var used = new HashSet<String>(keep);
        shared.entries().forEach(entry -> used.add(entry.base()));
        if (!used.contains(HostFolder.UNKNOWN_BASE)) {
            bases().keepOnly(used);
        }
    }
}
