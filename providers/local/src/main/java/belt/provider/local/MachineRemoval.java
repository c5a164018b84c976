package belt.provider.local;

import belt.core.BeltException;
import belt.linux.FileLock;
import belt.provider.Answers;
import belt.provider.Machine;
import belt.provider.ProviderProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.Set;

/// Removes machines and their resources. Each step may be repeated, and the record that leads to the rest is removed
/// last: if killed at any point, the next delete completes the removal.
///
/// @param host this host
record MachineRemoval(LocalHost host) {
    Machine remove(Machine machine, ClusterFolder folder) throws InterruptedException {
        try (FileLock lock = host.lockMachine(folder, machine.name())) {
            Optional<MachineRecord> record =
                    folder.find(machine.name()).filter(each -> each.id().equals(machine.id()));
            if (record.isPresent()) {
                folder.write(record.get().with(MachineRecord.Phase.DELETING));
            }
            host.removeFromKernel(machine.id());
            if (record.isPresent()) {
                Tree.remove(folder.disk(machine.name()));
                delete(folder, machine.name());
            }
            lock.remove();
        }
        if (host.shared().find(machine.id()).isPresent()) {
            try (FileLock _ = host.shared().lock()) {
                Optional<HostFolder.Entry> entry = host.shared().find(machine.id());
                if (entry.isPresent()) {
                    host.forget(entry.get());
                }
            }
        }
        return machine;
    }

    /// Removes the segment after the last machine of this host was removed.
    void forgetUnused() throws InterruptedException {
        if (!Files.isDirectory(host.shared().folder())) {
            return;
        }
        try (FileLock lock = host.shared().lock()) {
            host.forgetGhosts();
            removeWhatNobodyUses(lock);
        }
    }

    /// Runs for clusters of every provider, so the user may have no access to the host's directory.
    void forgetCluster(String cluster, ClusterFolder folder) throws InterruptedException {
        if (!Files.isWritable(host.shared().folder())) {
            refuseIfMachinesAreLeft(cluster, folder);
            Tree.remove(folder.folder());
            return;
        }
        try (FileLock lock = host.shared().lock()) {
            refuseIfMachinesAreLeft(cluster, folder);
            Tree.remove(folder.folder());
            host.forgetGhosts();
            host.removeUnusedBases(Set.of());
            removeWhatNobodyUses(lock);
        }
    }

    private static void refuseIfMachinesAreLeft(String cluster, ClusterFolder folder) {
        Answers.requireNone(
                cluster, folder.list().stream().map(MachineRecord::name).toList(), "on this host");
    }

    private void removeWhatNobodyUses(FileLock lock) throws InterruptedException {
        Optional<Fabric> fabric = host.fabric();
        boolean noMachines = host.shared().entries().isEmpty();
        if (noMachines && fabric.isPresent()) {
            host.uplink(fabric.get()).remove();
            fabric.get().remove(host.shared().fabricFile());
        }
        if (noMachines && host.bases().isEmpty()) {
            host.shared().remove(lock);
        }
    }

    private static void delete(ClusterFolder folder, String name) {
        try {
            Files.deleteIfExists(folder.recordFile(name));
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    ProviderProblem.RECORD, folder.recordFile(name) + " cannot be removed", e);
        }
    }
}
