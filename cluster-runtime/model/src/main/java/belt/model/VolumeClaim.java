package belt.model;

/// Which node has a volume's data. Tasks that claim the volume run there or wait. It outlives their service, as the data does.
///
/// @param volume its name at the engine
/// @param hostname the node's, for when it has left the cluster
/// @param moving while the last of the data is copied to another node: no task may use it
public record VolumeClaim(String volume, Meta meta, NodeId node, String hostname, boolean moving) {
    public static VolumeClaim of(String volume, Node node) {
        return new VolumeClaim(volume, Meta.NEW, node.id(), node.description().hostname(), false);
    }

    public VolumeClaim withMeta(Meta other) {
        return new VolumeClaim(volume, other, node, hostname, moving);
    }

    public VolumeClaim withMoving(boolean other) {
        return new VolumeClaim(volume, meta, node, hostname, other);
    }
}
