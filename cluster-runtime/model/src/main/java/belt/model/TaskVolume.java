package belt.model;

/// How a task uses a named volume.
///
/// @param name with its templates expanded
/// @param requestsClaim whether the service asks for a claim. A stored claim binds the task either way
/// @param local whether the data is on the node's own disk, judging by the spec
/// @param writable false if every mount of it is read-only
/// @param allowsOverlap whether the task and its replacement may have it open at the same time
public record TaskVolume(
        String name,
        boolean requestsClaim,
        boolean local,
        boolean writable,
        boolean allowsOverlap) {
    /// Whether a replacement has to wait until this task has ended.
    public boolean isExclusive() {
        return writable && !allowsOverlap;
    }
}
