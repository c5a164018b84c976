package belt.provider.local;

import belt.core.BeltException;
import belt.linux.BootId;
import belt.linux.FileLock;
import belt.provider.Machine;
import belt.provider.MachineSize;
import belt.provider.MachineState;

/// Starts and stops machines.
///
/// @param host this host
/// @param folder the cluster's folder
/// @param sshWait how long a start may take
/// @param outbound connects machines to the host's networks
record MachinePower(LocalHost host, ClusterFolder folder, SshWait sshWait, Outbound outbound) {
    Machine start(Machine machine) throws InterruptedException {
        try (FileLock _ = host.lockMachine(folder, machine.name())) {
            MachineRecord record = require(machine);
            var processes = host.processes(record, folder);
            if (processes.init().isEmpty()) {
                host.preflight().require(record.init(), record.image());
                Fabric fabric = host.readyFor(record, folder);
                folder.write(record.started(BootId.current()));
                processes.start(fabric, host.bases(), outbound);
                processes.awaitSsh(sshWait);
            } else if (host.fabric().isPresent()) {
                outbound.connect(record, processes.disk(), host.fabric().orElseThrow());
            }
            return record.toMachine(MachineState.ACTIVE, null);
        }
    }

    Machine stop(Machine machine) throws InterruptedException {
        return end(machine, processes -> processes.stop(host.fabric()));
    }

    /// Like a power cut.
    Machine kill(Machine machine) throws InterruptedException {
        return end(machine, processes -> processes.kill(host.fabric()));
    }

    /// A way to end a machine's processes.
    private interface Ending {
        void of(MachineProcesses processes) throws InterruptedException;
    }

    private Machine end(Machine machine, Ending ending) throws InterruptedException {
        try (FileLock _ = host.lockMachine(folder, machine.name())) {
            MachineRecord record = require(machine);
            MachineRecord stopped = record.stoppedOnRequest();
            folder.write(stopped);
            ending.of(host.processes(record, folder));
            return new MachineListing(host, folder).describe(stopped);
        }
    }

    Machine restart(Machine machine) throws InterruptedException {
        stop(machine);
        return start(machine);
    }

    /// Changes the limits at once, while processes continue. Memory below the current use makes the kernel reclaim, and
    /// kill processes if that is not enough, as on a real host.
    Machine resize(Machine machine, MachineSize size) throws InterruptedException {
        try (FileLock _ = host.lockMachine(folder, machine.name())) {
            MachineRecord before = require(machine);
            MachineRecord resized = before.withSize(size);
            try {
                host.processes(resized, folder).limit();
            } catch (BeltException e) {
                host.processes(before, folder).limit(); // one of the limits may be set already
                throw e.withDetail(
                                "it keeps its size: the kernel refuses a limit below the memory that a running machine uses")
                        .withRemedy("belt stop " + machine.name());
            }
            folder.write(resized);
            return new MachineListing(host, folder).describe(resized);
        }
    }

    private MachineRecord require(Machine machine) {
        return folder.find(machine.name())
                .filter(record -> record.id().equals(machine.id()))
                .filter(record -> record.phase() == MachineRecord.Phase.MADE)
                .orElseThrow(() -> unknown(machine));
    }

    private static BeltException unknown(Machine machine) {
        return new BeltException.NotFound(
                        LocalProblem.UNKNOWN_MACHINE,
                        machine.name()
                                + " ("
                                + machine.id()
                                + ") is not a fully created local machine")
                .withRemedy("belt create " + machine.size() + " " + machine.name());
    }
}
