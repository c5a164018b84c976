package belt.agent.volume;

import belt.engine.VolumeCatalog;
import belt.model.DiskOrder;
import belt.model.NodeVolumes;
import belt.model.ServiceSpec;
import belt.model.SnapshotCopy;
import belt.model.VolumeClaim;
import belt.model.VolumeIdentity;
import belt.model.VolumeWriters;
import java.util.Collection;
import java.util.Set;

/// The volumes on this node's disk. Every change is durable when its method returns, and can be repeated after a crash.
public interface LocalVolumes {
    /// Leaves out anonymous volumes and those whose data is elsewhere: plugins, network file systems, tmpfs.
    NodeVolumes list() throws InterruptedException;

    /// Whether a container has written to a volume that was last listed as replaceable. It does not query the engine.
    default boolean hasNewWrites() {
        return false;
    }

    /// The containers that write to data on this node now.
    default VolumeWriters writers() throws InterruptedException {
        return VolumeWriters.NONE;
    }

    /// As {@link belt.agent.task.VolumeCheck#verifyDirectories}.
    default void verifyDirectories(ServiceSpec spec) throws InterruptedException {}

    /// Gives the present content of a listed volume an identity, and clears its superseded mark.
    void identify(String volume, VolumeIdentity identity) throws InterruptedException;

    /// Records that another copy has replaced this one. The data stays where it is. Does nothing if the volume no longer has the identity.
    void markSuperseded(String volume, VolumeIdentity identity) throws InterruptedException;

    /// Makes a staged copy the volume's content, and retains the content that it replaces.
    ///
    /// @return whether the volume now has the identity; false if no complete staged copy has it
    /// @throws belt.core.BeltException.Conflict while a running container mounts the volume
    boolean activate(String volume, VolumeIdentity identity) throws InterruptedException;

    /// @param order of any kind except `CHECK_ACTIVE`
    /// @return false if the order has to wait for a container to stop, or for work in the background
    /// @throws belt.core.BeltException if it fails
    boolean carryOut(DiskOrder order) throws InterruptedException;

    /// Sets the listener that is told when an order has finished in the background.
    default void whenOrderFinishes(Runnable listener) {}

    /// Sets the listener that is told before a stopped container is removed because its volume is replaced or deleted.
    default void beforeContainerRemoval(VolumeCatalog.RemovalListener listener) {}

    /// Abandons and deletes all other snapshots. Call it before the orders of the same reply.
    ///
    /// @return whether one was deleted
    default boolean keepSnapshots(SnapshotCopy.Wanted wanted) throws InterruptedException {
        return false;
    }

    /// Lets staged and retained copies age, and deletes the expired ones in the background. Call it periodically.
    ///
    /// @param claims just received from the leader; they include all claims that name this node or a retained volume
    /// @param endangered the volumes whose claimed copy is unavailable or in doubt; their copies are kept
    default void expire(Collection<VolumeClaim> claims, Set<String> endangered) {}

    /// Whether there are copies, and it is time to call {@link #expire}.
    default boolean isExpiryDue() throws InterruptedException {
        return false;
    }

    /// The writers, together with the containers of Docker Compose.
    default VolumeWriters survey() throws InterruptedException {
        return writers();
    }
}
