package belt.model;

/// A file that both the project and a container had changed when its volume was last updated.
///
/// @param path within the volume
/// @param copy where in the volume the container's version was moved; empty if it stayed in place
public record FileConflict(String path, String copy) {
    /// The most that a node reports for a volume, for each of the two outcomes.
    public static final int MAX_REPORTED = 10;

    /// The directory of a volume that receives the files that were deleted in the project.
    public static final String REMOVED = "removed";

    public boolean kept() {
        return copy.isEmpty();
    }

    /// Whether this reports that many files below the path were removed.
    public boolean isRemoval() {
        return copy.startsWith(REMOVED + "/");
    }
}
