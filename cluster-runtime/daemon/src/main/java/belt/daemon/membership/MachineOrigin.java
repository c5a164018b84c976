package belt.daemon.membership;

import belt.api.SessionMessage.Origin;
import belt.core.Deadline;
import belt.daemon.config.OwnAddresses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What this machine knows about its right to the node's identity. A clone remembers the leader's verdict on its disk, so that it cannot
/// take over with stale data when the original reboots or the leader changes. Thread-safe.
final class MachineOrigin {
    private static final Logger LOG = LoggerFactory.getLogger(MachineOrigin.class);

    /// How long a disk on other hardware leaves the original to return.
    private static final Duration ORIGINAL_GRACE = Duration.ofMinutes(5);

    private final OwnAddresses addresses;
    private final Path marker;
    private final Deadline grace = Deadline.in(ORIGINAL_GRACE);
    private volatile boolean clone;

    /// @param directory is deleted when the node leaves the cluster
    MachineOrigin(OwnAddresses addresses, Path directory) {
        this.addresses = addresses;
        this.marker = directory.resolve("clone");
        this.clone = Files.exists(marker);
        if (current() != Origin.ORIGINAL) {
            LOG.warn("{}", problem());
        }
    }

    Origin current() {
        if (clone) {
            return Origin.CLONE;
        }
        return addresses.isOnOtherHardware() && !grace.passed() ? Origin.MOVED : Origin.ORIGINAL;
    }

    boolean isOriginal() {
        return current() == Origin.ORIGINAL;
    }

    /// Why the machine is kept out of the cluster; empty if it is not.
    String problem() {
        return switch (current()) {
            case ORIGINAL -> "";
            case MOVED ->
                    "this node has another network card and address, and waits "
                            + ORIGINAL_GRACE.toMinutes()
                            + " minutes for its original machine; see belt help node-identity";
            case CLONE ->
                    "this machine is a clone of another node and runs no tasks; see belt help node-identity";
        };
    }

    /// @return whether this was not known yet
    synchronized boolean markClone() {
        if (clone) {
            return false;
        }
        clone = true;
        LOG.error("{}", problem());
        try {
            Files.writeString(marker, problem() + "\n");
        } catch (IOException e) {
            LOG.error("cannot write {}: {}", marker, e.toString());
        }
        return true;
    }
}
