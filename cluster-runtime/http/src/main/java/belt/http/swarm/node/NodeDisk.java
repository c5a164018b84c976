package belt.http.swarm.node;

import belt.core.tar.TarOutput;
import belt.model.InactiveCopy;
import belt.model.NodeVolumes;
import belt.model.SnapshotCost;
import belt.model.StagedCopy;
import belt.model.TaskId;
import belt.model.VolumeIdentity;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The volumes on this node and their copies. The agent's `VolumeStaging` documents the operations.
public interface NodeDisk {
    NodeVolumes list() throws InterruptedException;

    List<InactiveCopy> copies() throws InterruptedException;

    SnapshotCost snapshotCost(String volume) throws InterruptedException;

    StagedCopy stage(String volume, VolumeIdentity identity, Map<String, String> labels)
            throws InterruptedException;

    void seal(String volume, VolumeIdentity identity) throws InterruptedException;

    void discard(String volume, VolumeIdentity identity) throws InterruptedException;

    boolean activate(String volume, VolumeIdentity identity) throws InterruptedException;

    void remove(String volume, String id) throws InterruptedException;

    /// Takes the tar archive that a task of an export offers; empty if it offers none now.
    Optional<TarOutput.Content> takeExport(TaskId task);
}
