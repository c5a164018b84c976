package belt.provider.local;

import belt.core.BeltException;
import belt.core.RandomId;
import belt.linux.BootId;
import belt.linux.FileLock;
import belt.provider.Machine;
import belt.provider.MachineState;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/// Creates machines: first all of them are recorded with an id and an address, under the host's lock; then each gets
/// its disks and is started. If killed at any point, the next create continues where this one stopped, and delete and
/// list see every started machine.
///
/// @param host this host
/// @param wanted the request
/// @param onState receives every change of state
/// @param sshWait how long a start may take
/// @param outbound connects machines to the host's networks
record MachineCreation(
        LocalHost host,
        LocalRequest wanted,
        Consumer<Machine> onState,
        SshWait sshWait,
        Outbound outbound) {
    /// Ensures that the segment and a base exist, and records the machines that are not recorded yet.
    ///
    /// @return the digest of their base
    String register(Instant now) throws InterruptedException {
        try (FileLock _ = host.shared().lock()) {
            host.forgetGhosts();
            Fabric fabric =
                    Fabric.ensure(host.shared().fabricFile(), !host.shared().entries().isEmpty());
            String base =
                    host.bases()
                            .ensure(
                                    host.images().source(wanted.batch().spec().image()),
                                    wanted.init());
            host.removeUnusedBases(Set.of(base));
            var taken = new HashSet<String>();
            host.shared().entries().forEach(entry -> taken.add(entry.address()));
            for (String name : wanted.batch().names()) {
                if (wanted.folder().find(name).isEmpty()) {
                    String address = fabric.freeAddress(taken);
                    taken.add(address);
                    write(record(name, address, base, now));
                }
            }
            return base;
        }
    }

    /// Creates one machine, completes an interrupted creation, or returns the existing machine.
    Machine make(String name, String base) throws InterruptedException {
        try (FileLock _ = host.lockMachine(wanted.folder(), name)) {
            MachineRecord record =
                    wanted.folder()
                            .find(name)
                            .orElseThrow(() ->
                                    new BeltException.Conflict(
                                            LocalProblem.BUSY,
                                            name + " was removed while it was being created"));
            return switch (record.phase()) {
                case MADE -> new MachineListing(host, wanted.folder()).describe(record);
                case MAKING -> make(record, base);
                case DELETING ->
                        throw new BeltException.Conflict(
                                        LocalProblem.BUSY, name + " is being removed")
                                .withRemedy("belt rm " + name);
            };
        }
    }

    private Machine make(MachineRecord record, String base) throws InterruptedException {
        onState.accept(record.toMachine(MachineState.NEW, null));
        // a machine that was late would be late again if it began anew
        MachineRecord made =
                host.processes(record, wanted.folder()).hasBooted() ? record : start(record, base);
        host.processes(made, wanted.folder()).awaitSsh(sshWait);
        MachineRecord done = made.with(MachineRecord.Phase.MADE);
        wanted.folder().write(done);
        Machine machine = done.toMachine(MachineState.ACTIVE, null);
        onState.accept(machine);
        return machine;
    }

    private MachineRecord start(MachineRecord record, String base) throws InterruptedException {
        var disk = new MachineDisk(wanted.folder().disk(record.name()));
        host.removeFromKernel(record.id());
        String hostKey =
                disk.make(
                        record,
                        wanted.batch().spec().sshPublicKey(),
                        wanted.batch().spec().userData());
        if (wanted.layer().isPresent()) {
            new LayerCache(wanted.folder()).link(wanted.layer().get(), disk.imageLayer());
        }
        MachineRecord made = record.withDisk(base, hostKey).started(BootId.current());
        wanted.folder().write(made);
        Fabric fabric = host.readyFor(made, wanted.folder());
        host.processes(made, wanted.folder()).start(fabric, host.bases(), outbound);
        return made;
    }

    /// The host's entry comes first: an entry without a record is removed by the next create or delete.
    private void write(MachineRecord record) {
        host.shared().write(HostFolder.Entry.of(record, wanted.folder()));
        wanted.folder().write(record);
    }

    private MachineRecord record(String name, String address, String base, Instant now) {
        String id = RandomId.next().substring(0, 8);
        return new MachineRecord(
                new MachineRecord.Identity(id, name, wanted.cluster(), wanted.batch().id()),
                wanted.size(),
                wanted.batch().spec().image(),
                wanted.init(),
                base,
                address,
                "",
                wanted.batch().spec().labels(),
                now,
                MachineRecord.Phase.MAKING,
                "",
                false);
    }
}
