package belt.model;

import java.util.List;
import java.util.Optional;

/// The data that a node has on its own disk, as the node last reported it.
///
/// @param volumes sorted by name
/// @param retained the names of the volumes of which the node keeps a copy that a move or restore
/// has replaced, sorted
public record NodeVolumes(List<LocalVolume> volumes, List<String> retained) {
    /// Stored under the node's id.
    public static final ResourceType<NodeVolumes> KIND =
            new ResourceType<>("node-volumes", NodeVolumes.class);

    public static final NodeVolumes NONE = new NodeVolumes(List.of(), List.of());

    public NodeVolumes {
        volumes = List.copyOf(volumes);
        retained = List.copyOf(retained);
    }

    public Optional<LocalVolume> find(String name) {
        return volumes.stream().filter(each -> each.name().equals(name)).findFirst();
    }
}
