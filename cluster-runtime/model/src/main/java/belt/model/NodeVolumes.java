package belt.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The data that a node has on its own disk, as the node last reported it.
///
/// @param volumes sorted by name
/// @param retained the names of the volumes of which the node keeps a complete copy, sorted
/// @param paths other data that containers have written: writable bind mounts, and anonymous volumes that belong to no task; sorted
/// @param writers only in the answer to a survey. They change with every task, so they are not stored
/// @param snapshots the complete copies that deployments have ordered, sorted by id
public record NodeVolumes(
        List<LocalVolume> volumes,
        List<String> retained,
        List<String> paths,
        @Nullable VolumeWriters writers,
        List<SnapshotCopy> snapshots) {
    /// Stored under the node's id.
    public static final ResourceType<NodeVolumes> KIND =
            new ResourceType<>("node-volumes", NodeVolumes.class, ResourceAccess.INTERNAL);

    public static final NodeVolumes NONE = new NodeVolumes(List.of(), List.of());

    public NodeVolumes {
        volumes = List.copyOf(volumes);
        retained = List.copyOf(retained);
        paths = List.copyOf(paths);
        snapshots = List.copyOf(snapshots);
    }

    public NodeVolumes(
            List<LocalVolume> volumes,
            List<String> retained,
            List<String> paths,
            @Nullable VolumeWriters writers) {
        this(volumes, retained, paths, writers, List.of());
    }

    public NodeVolumes(List<LocalVolume> volumes, List<String> retained) {
        this(volumes, retained, List.of());
    }

    public NodeVolumes(List<LocalVolume> volumes, List<String> retained, List<String> paths) {
        this(volumes, retained, paths, null);
    }

    public NodeVolumes withWriters(VolumeWriters current) {
        return new NodeVolumes(volumes, retained, paths, current, snapshots);
    }

    public Optional<SnapshotCopy> findSnapshot(String id) {
        return snapshots.stream().filter(each -> each.id().equals(id)).findFirst();
    }

    /// Describes each piece of data that would be lost with the node.
    public List<String> describeData() {
        var data = new ArrayList<String>();
        volumes.stream()
                .filter(each -> !each.empty())
                .forEach(each -> data.add("volume " + each.name()));
        retained.forEach(name -> data.add("a retained copy of volume " + name));
        paths.forEach(path -> data.add("data in " + path));
        return data;
    }

    /// The generation of this node's copy of a volume; 0 if it has none, or one that was superseded or never claimed.
    public long generationOf(String name) {
        return find(name)
                .filter(copy -> !copy.superseded())
                .map(LocalVolume::identity)
                .map(VolumeIdentity::generation)
                .orElse(0L);
    }

    public Optional<LocalVolume> find(String name) {
        return volumes.stream().filter(each -> each.name().equals(name)).findFirst();
    }
}
