package belt.daemon.membership;

import belt.api.SessionMessage.Origin;
import belt.core.AtomicFile;
import belt.daemon.config.OwnAddresses;
import belt.linux.HardwareId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What this machine knows about its right to the node's identity. A clone remembers the leader's verdict on its disk, so that it cannot
/// take over with stale data when the original reboots or the leader changes. Thread-safe.
final class MachineOrigin {
    private static final Logger LOG = LoggerFactory.getLogger(MachineOrigin.class);

    /// In place of the recorded hardware ID, for hypervisors that assign a new one at each start.
    private static final String ANY_HARDWARE = "any";

    private final OwnAddresses addresses;
    private final String hardware;

    /// Contains the hardware ID of the machine that is the node.
    private final Path hardwareFile;

    /// The content of that file; empty if no ID was recorded.
    private volatile String recorded = "";

    private final Path marker;

    /// Contains the name under which the disk first started on other hardware.
    private final Path moved;

    private volatile boolean clone;

    /// A new address in the configuration says that this machine is the node, unless it comes with another name.
    private volatile boolean renamed;

    /// @param hardware this machine's {@link HardwareId}; empty if it has none
    /// @param directory is deleted when the node leaves the cluster
    /// @param name the host name in the configuration
    MachineOrigin(OwnAddresses addresses, String hardware, Path directory, String name) {
        this.addresses = addresses;
        this.hardware = hardware;
        this.hardwareFile = directory.resolve("hardware");
        this.marker = directory.resolve("clone");
        this.moved = directory.resolve("moved");
        Path order = directory.resolve("take-over");
        try {
            if (Files.exists(hardwareFile)) {
                recorded = Files.readString(hardwareFile).strip();
            }
            if (Files.deleteIfExists(order)) {
                LOG.warn("this machine takes over the node, as requested by {}", order);
                Files.deleteIfExists(marker);
                admitted();
            } else if (Files.exists(moved)) {
                renamed = !Files.readString(moved).equals(name);
            } else if (addresses.isOnOtherHardware()) {
                AtomicFile.of(moved).write(name);
            }
        } catch (IOException e) {
            LOG.error("cannot update {}: {}", directory, e.toString());
        }
        this.clone = Files.exists(marker);
        if (isOriginal()) {
            recordHardware();
        } else {
            LOG.warn("{}", problem());
        }
    }

    /// Time never changes the result: an original that is silent may only be cut off, and still accept writes.
    Origin current() {
        if (clone) {
            return Origin.CLONE;
        }
        return hasOtherHardwareId() || renamed || addresses.isOnOtherHardware()
                ? Origin.MOVED
                : Origin.ORIGINAL;
    }

    /// A different ID outranks matching addresses. An equal one proves nothing, because a hypervisor can copy it too.
    private boolean hasOtherHardwareId() {
        return !recorded.isEmpty()
                && isHardwareUnrecorded()
                && !HardwareId.same(recorded, hardware);
    }

    private boolean isHardwareUnrecorded() {
        return !hardware.isEmpty() && !recorded.equals(ANY_HARDWARE) && !recorded.equals(hardware);
    }

    private synchronized void recordHardware() {
        if (isHardwareUnrecorded()) {
            recorded = hardware;
            try {
                AtomicFile.of(hardwareFile).write(hardware + "\n");
            } catch (IOException e) {
                LOG.error("cannot write {}: {}", hardwareFile, e.toString());
            }
        }
    }

    /// Makes the present hardware the node's own.
    void admitted() {
        recordHardware();
        addresses.acceptHardware();
        renamed = false;
        try {
            Files.deleteIfExists(moved);
        } catch (IOException e) {
            LOG.error("cannot remove {}: {}", moved, e.toString());
        }
    }

    boolean isOriginal() {
        return current() == Origin.ORIGINAL;
    }

    /// Why the machine is kept out of the cluster; empty if it is not.
    String problem() {
        return switch (current()) {
            case ORIGINAL -> "";
            case MOVED ->
                    "this machine has "
                            + difference()
                            + ", so it may be a clone and runs no tasks; see belt help node-identity";
            case CLONE ->
                    "this machine is a clone, or was replaced by one, and runs no tasks; see belt help node-identity";
        };
    }

    private String difference() {
        return hasOtherHardwareId()
                ? "the hardware ID " + hardware + " instead of " + recorded
                : "neither the node's network card nor its address";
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
