package belt.model;

/// What a snapshot of a volume would take on its node.
///
/// @param obstacle why the node cannot take one with a short pause; empty if it can
/// @param hasData false if the volume is empty, or has only files of the project
/// @param bytes the space that a copy needs
/// @param freeBytes on the disk that would hold the copy
public record SnapshotCost(
        String volume, String obstacle, boolean hasData, long bytes, long freeBytes) {

    public static SnapshotCost impossible(String volume, String obstacle) {
        return new SnapshotCost(volume, obstacle, true, 0, 0);
    }

    /// Where a node's API serves it.
    public static String target(String volume) {
        return "/belt/v1/volumes/" + volume + "/snapshot-cost";
    }
}
