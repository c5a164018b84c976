package belt.daemon.membership;

import belt.core.BeltException;
import belt.daemon.config.DaemonProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The operators' certificates that this node's API refuses, as the leader sent them last. They are kept in a file: after
/// a restart, the API answers before the node has reached a manager or read its log.
final class RevokedOperators {
    private final Path file;
    private volatile Set<String> serials;

    /// @param tlsDir has the list from provisioning, for a machine that has not joined yet
    RevokedOperators(Path stateDir, Path tlsDir) {
        this.file = stateDir.resolve("revoked-operators");
        var all = new HashSet<>(read(file));
        all.addAll(read(tlsDir.resolve("revoked-operators")));
        serials = Set.copyOf(all);
    }

    private List<String> read(Path list) {
        try {
            return Files.isRegularFile(list) ? Files.readAllLines(list) : List.of();
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    synchronized void add(List<String> more) {
        replace(Stream.concat(serials.stream(), more.stream()).distinct().toList());
    }

    boolean contains(String serial) {
        return serials.contains(serial);
    }

    /// Replaces the list. It is in force even if the file cannot be written.
    synchronized void replace(List<String> others) {
        Set<String> before = serials;
        serials = Set.copyOf(others);
        if (serials.equals(before)) {
            return;
        }
        try {
            Path fresh = file.resolveSibling(file.getFileName() + ".new");
            Files.createDirectories(file.getParent());
            Files.write(fresh, others);
            Files.move(
                    fresh,
                    file,
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private BeltException unusable(IOException e) {
        return new BeltException.OperationFailed(
                DaemonProblem.STATE,
                "list of revoked operators " + file + " cannot be used: " + e.getMessage(),
                e);
    }
}
