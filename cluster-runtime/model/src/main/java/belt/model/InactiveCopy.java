package belt.model;

/// A copy of a volume that a node keeps and no task uses.
///
/// @param directory where its files are
/// @param sizeBytes the disk space that it uses; -1 if unknown
public record InactiveCopy(String id, CopyMetadata metadata, String directory, long sizeBytes) {}
