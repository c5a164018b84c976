package belt.http.swarm.node;

import belt.model.InactiveCopy;
import belt.model.NodeVolumes;
import belt.model.StagedCopy;
import belt.model.VolumeIdentity;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The volumes on this node and their copies. The agent's `VolumeStaging` documents the operations.
public interface NodeDisk {
    NodeVolumes list() throws InterruptedException;

    List<InactiveCopy> copies() throws InterruptedException;

    StagedCopy stage(String volume, VolumeIdentity identity, Map<String, String> labels)
            throws InterruptedException;

    void seal(String volume, VolumeIdentity identity) throws InterruptedException;

    void restage(String volume, String id, VolumeIdentity identity) throws InterruptedException;

    void discard(String volume, VolumeIdentity identity) throws InterruptedException;

    boolean activate(String volume, VolumeIdentity identity) throws InterruptedException;

    void retire(String volume, @Nullable VolumeIdentity identity) throws InterruptedException;

    void remove(String volume, String id) throws InterruptedException;

    void replacePath(String claim, VolumeIdentity identity) throws InterruptedException;
}
