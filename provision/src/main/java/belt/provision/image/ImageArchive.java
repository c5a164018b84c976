package belt.provision.image;

import java.nio.file.Path;

/// An image archive for the node's engine.
///
/// @param archive in the format of `docker save`
/// @param reference its name, with a tag
/// @param identity its id or its label `belt.content`
public record ImageArchive(Path archive, String reference, String identity) {}
