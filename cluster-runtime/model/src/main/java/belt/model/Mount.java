package belt.model;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A mount of a container.
///
/// @param type `bind`, `volume`, `tmpfs`, `npipe`, `cluster`
/// @param source host path or volume name; empty for anonymous volumes
/// @param target path in the container
/// @param readOnly whether it is read-only
/// @param consistency kept as given
/// @param propagation of a bind; empty = default
/// @param nonRecursive of a bind
/// @param createMountpoint of a bind: make the source folder
/// @param volume options of a volume; null if none
/// @param tmpfs options of a tmpfs; null if none
public record Mount(
        String type,
        String source,
        String target,
        boolean readOnly,
        String consistency,
        String propagation,
        boolean nonRecursive,
        boolean createMountpoint,
        @Nullable VolumeOptions volume,
        @Nullable TmpfsOptions tmpfs) {
    /// File systems of the driver `local` that are on another machine or in memory.
    private static final Pattern NOT_ON_DISK =
            Pattern.compile("nfs4?|cifs|smb3|ceph|(fuse\\.)?glusterfs|lustre|tmpfs");

    private static final Pattern SYSTEM_PATH =
            Pattern.compile(
                    "/|.*\\.sock|/etc/(localtime|timezone|hostname)|/var/lib/docker(/volumes|/containers)?/?|/var/log/?|/(dev|proc|sys|run|var/run|lib/modules)(/.*)?");

    /// A mount without options.
    public static Mount of(String type, String source, String target, boolean readOnly) {
        return new Mount(type, source, target, readOnly, "", "", false, false, null, null);
    }

    /// Whether containers bind this path to access their node rather than to store data.
    public static boolean isSystemPath(String path) {
        return SYSTEM_PATH.matcher(path).matches();
    }

    public static boolean isNetworkFileSystem(String type) {
        return !type.equals("tmpfs") && NOT_ON_DISK.matcher(type).matches();
    }

    /// Whether a container can leave data on its node through this mount.
    public boolean mayHoldData() {
        return isNamedVolume() || (type.equals("bind") && !readOnly && !isSystemPath(source));
    }

    /// Whether its content is on the disk of one node, and outlives the task.
    public boolean holdsLocalData() {
        return isNamedVolume() ? isLocalVolume() : mayHoldData();
    }

    public boolean isNamedVolume() {
        return type.equals("volume") && !source.isEmpty();
    }

    /// Whether this is a named volume whose data is on the node's own disk, judging by its options.
    public boolean isLocalVolume() {
        return isNamedVolume()
                && (volume == null
                        || ((volume.driver().isEmpty() || volume.driver().contains("local"))
                                && !NOT_ON_DISK
                                        .matcher(volume.driverOptions().getOrDefault("type", ""))
                                        .matches()));
    }

    /// @param noCopy do not copy the image's content
    /// @param labels labels
    /// @param driver driver's name; empty = local
    /// @param driverOptions its options
    /// @param subpath path within the volume
    public record VolumeOptions(
            boolean noCopy,
            Map<String, String> labels,
            String driver,
            Map<String, String> driverOptions,
            String subpath) {
        public VolumeOptions {
            labels = Map.copyOf(labels);
            driverOptions = Map.copyOf(driverOptions);
        }
    }

    /// @param sizeBytes 0 = unlimited
    /// @param mode permission bits; 0 = default
    /// @param flags further mount options, such as `noexec` and `uid=1000`
    public record TmpfsOptions(long sizeBytes, long mode, List<String> flags) {
        public TmpfsOptions {
            flags = List.copyOf(flags);
        }
    }

    public Mount withSource(String other) {
        return new Mount(
                type,
                other,
                target,
                readOnly,
                consistency,
                propagation,
                nonRecursive,
                createMountpoint,
                volume,
                tmpfs);
    }

    public Mount withVolume(@Nullable VolumeOptions other) {
        return new Mount(
                type,
                source,
                target,
                readOnly,
                consistency,
                propagation,
                nonRecursive,
                createMountpoint,
                other,
                tmpfs);
    }

    public Mount withTmpfs(@Nullable TmpfsOptions other) {
        return new Mount(
                type,
                source,
                target,
                readOnly,
                consistency,
                propagation,
                nonRecursive,
                createMountpoint,
                volume,
                other);
    }
}
