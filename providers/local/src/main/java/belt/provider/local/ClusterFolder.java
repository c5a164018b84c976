package belt.provider.local;

import belt.core.BeltException;
import belt.provider.Machine;
import belt.provider.ProviderProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// `<stateDir>/local`: one cluster's local machines, `machines/NAME` each one's record, `disks/NAME/` its disks. All
/// paths in it are relative, so that the folder may be moved while the machines are stopped.
///
/// @param folder the folder itself
record ClusterFolder(Path folder) {
    /// A folder without machines of its own may name another operator's on this host in its file `local-folder`: all machines of a cluster are
    /// kept in one place.
    static ClusterFolder of(Path stateDir) {
        Path own = stateDir.toAbsolutePath().normalize().resolve(LocalType.NAME);
        Path pointer = stateDir.resolve("local-folder");
        if (Files.isDirectory(own) || !Files.exists(pointer)) {
            return new ClusterFolder(own);
        }
        try {
            Path named = Path.of(Files.readString(pointer).strip());
            // the folder is removed with its last machine, so it must be one of this kind
            boolean fits =
                    named.isAbsolute()
                            && named.endsWith(
                                    own.subpath(own.getNameCount() - 2, own.getNameCount()))
                            && Files.isDirectory(named.resolve("machines"));
            return new ClusterFolder(fits ? named : own);
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    ProviderProblem.RECORD, pointer + " cannot be read", e);
        }
    }

    Path recordFile(String name) {
        return folder.resolve("machines").resolve(name);
    }

    Path lockFile(String name) {
        return folder.resolve("locks").resolve(name);
    }

    Path disk(String name) {
        return folder.resolve("disks").resolve(name);
    }

    Optional<MachineRecord> find(String name) {
        return MachineRecord.find(recordFile(name));
    }

    /// Whether exactly this machine, and not another of its name, is kept here.
    boolean holds(Machine machine) {
        return find(machine.name())
                .filter(record -> record.id().equals(machine.id()))
                .filter(record -> record.identity().cluster().equals(machine.cluster()))
                .isPresent();
    }

    void write(MachineRecord record) {
        record.write(recordFile(record.name()));
    }

    List<MachineRecord> list() {
        Path machines = folder.resolve("machines");
        if (!Files.isDirectory(machines)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(machines)) {
            return files.filter(file -> !file.getFileName().toString().startsWith("."))
                    .sorted()
                    .flatMap(file -> MachineRecord.find(file).stream())
                    .toList();
        } catch (IOException e) {
            throw new BeltException.OperationFailed(
                    ProviderProblem.RECORD, machines + " cannot be read", e);
        }
    }
}
