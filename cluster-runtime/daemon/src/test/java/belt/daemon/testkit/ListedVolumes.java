package belt.daemon.testkit;

import belt.agent.volume.LocalVolumes;
import belt.model.DiskOrder;
import belt.model.NodeVolumes;
import belt.model.VolumeIdentity;
import belt.model.VolumeWriters;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/// A disk whose content a test supplies. It has no staged copies and stores no identities.
record ListedVolumes(Supplier<NodeVolumes> content, Set<VolumeIdentity> superseded)
        implements LocalVolumes {
    @Override
    public NodeVolumes list() {
        NodeVolumes held = content.get();
        return new NodeVolumes(held.volumes(), held.retained(), held.paths());
    }

    @Override
    public VolumeWriters writers() {
        return Objects.requireNonNullElse(content.get().writers(), VolumeWriters.NONE);
    }

    @Override
    public void identify(String volume, VolumeIdentity identity) {}

    @Override
    public void markSuperseded(String volume, VolumeIdentity identity) {
        superseded.add(identity);
    }

    @Override
    public boolean carryOut(DiskOrder order) {
        return true;
    }

    @Override
    public boolean activate(String volume, VolumeIdentity identity) {
        return false;
    }
}
