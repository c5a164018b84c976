package belt.model;

/// An empty directory on a node that is to be filled with a copy of a volume.
///
/// @param directory its absolute path. Its parent is private to this copy
/// @param freeBytes the free space of its file system
public record StagedCopy(String directory, long freeBytes) {}
