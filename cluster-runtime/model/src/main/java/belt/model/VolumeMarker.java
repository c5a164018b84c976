package belt.model;

import java.util.List;

/// A hidden mount that shows the engine which volume a bind mount belongs to, because moves, backups and pruning ask it for a volume's
/// containers. The marker is always read-only: a container must not change the entries from which the node derives a bind's source.
public final class VolumeMarker {
    private static final String DIRECTORY = "/dev/.belt";

    private VolumeMarker() {}

    /// The mounts that replace a volume mount with a bind of this source.
    public static List<Mount> bind(Mount volume, String source) {
        return List.of(
                Mount.of("bind", source, volume.target(), volume.readOnly()),
                Mount.of("tmpfs", "", DIRECTORY, false)
                        .withTmpfs(new Mount.TmpfsOptions(0, 0700, List.of())),
                Mount.of(
                        "volume",
                        volume.source(),
                        DIRECTORY + "/" + volume.source() + (volume.readOnly() ? ".ro" : ".rw"),
                        true));
    }

    /// Whether the mount at this path in a container stands for a writable bind.
    public static boolean marksWriter(String target) {
        return target.startsWith(DIRECTORY + "/") && target.endsWith(".rw");
    }
}
