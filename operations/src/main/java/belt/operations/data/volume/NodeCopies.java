package belt.operations.data.volume;

import belt.client.DiskClient;
import belt.model.StagedCopy;
import belt.model.VolumeIdentity;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The steps of a move on one node's disk, for one volume. {@link DiskClient} describes them.
interface NodeCopies {
    StagedCopy stage(VolumeIdentity identity) throws InterruptedException;

    void seal(VolumeIdentity identity);

    void activate(VolumeIdentity identity) throws InterruptedException;

    void discard(VolumeIdentity identity) throws InterruptedException;

    void retire(@Nullable VolumeIdentity identity) throws InterruptedException;

    /// On a node whose beltd manages copies.
    record Managed(DiskClient disk, String volume, Map<String, String> labels)
            implements NodeCopies {
        @Override
        public StagedCopy stage(VolumeIdentity identity) {
            return disk.stage(volume, identity, labels);
        }

        @Override
        public void seal(VolumeIdentity identity) {
            disk.seal(volume, identity);
        }

        @Override
        public void activate(VolumeIdentity identity) {
            disk.activate(volume, identity);
        }

        @Override
        public void discard(VolumeIdentity identity) {
            disk.discard(volume, identity);
        }

        @Override
        public void retire(@Nullable VolumeIdentity identity) {
            disk.retire(volume, identity);
        }
    }
}
